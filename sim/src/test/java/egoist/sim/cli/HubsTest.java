package egoist.sim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.cli.PolicyRuns.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import org.jgrapht.Graph;
import org.jgrapht.Graphs;
import org.jgrapht.alg.connectivity.ConnectivityInspector;
import org.jgrapht.graph.DefaultEdge;
import org.jgrapht.graph.SimpleGraph;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Soft limits prevent hubs if peers have a choice, and allow them if they have none. */
@Tag("slow")
class HubsTest {
    private static final String BALANCED = "balanced-best-response";
    private static final String BOUNDED = "bounded-best-response";
    private static final String UNLIMITED = "best-response-both-ways";

    private PolicyRuns runs;

    @BeforeEach
    void prepare(@TempDir Path folder) {
        runs = new PolicyRuns(folder);
    }

    @Test
    void aBalancedOverlaySurvivesItsBusiestTenthForLittleDelay() throws IOException {
        runs.run(
                        Kind.GAME,
                        BALANCED + ", " + UNLIMITED,
                        "peers=300",
                        "k=6",
                        "game.epochs=15",
                        "network.latency=geographic")
                .expect(0);
        assertTrue(cutShare(UNLIMITED, 30) > 0.25);
        assertEquals(0, cutShare(BALANCED, 30), 0.05);
        assertEquals(1, runs.summary(BALANCED, "cost_mean") / runs.summary(UNLIMITED, "cost_mean"), 0.04);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "GAME | groups.home={share: 90%, accepts-links: false}",
                "LARGE_GAME | groups.home={share: 90%, accepts-links: false}",
                "FULL_VIEWS | groups.home={share: 90%, accepts-links: false}",
                "FULL_VIEWS | faults={fault: hidden, peers: 1-23}"
            })
    void fewOpenPeersServeAllOthers(Kind kind, String closed) throws IOException {
        String said = PolicyRuns.text(
                runs.run(kind, BALANCED + ", " + BOUNDED, closed).expect(0));
        assertFalse(said.contains("than their limit") || said.contains("choose each other"), said);
        assertEquals(0, runs.summary(BALANCED, "unreachable_share"));
        assertEquals(0, runs.summary(BOUNDED, "unreachable_share"));
    }

    /** Returns the share of the remaining pairs that have no path without the busiest peers. */
    private double cutShare(String policy, int busiest) throws IOException {
        Graph<Integer, DefaultEdge> links = new SimpleGraph<>(DefaultEdge.class);
        runs.links(policy).forEach(link -> Graphs.addEdgeWithVertices(links, link.get(0), link.get(1)));
        links.removeAllVertices(links.vertexSet().stream()
                .sorted(Comparator.comparing(links::degreeOf).reversed())
                .limit(busiest)
                .toList());
        double peers = links.vertexSet().size();
        int connected = new ConnectivityInspector<>(links)
                .connectedSets().stream()
                        .mapToInt(part -> part.size() * (part.size() - 1))
                        .sum();
        return 1 - connected / (peers * (peers - 1));
    }
}
