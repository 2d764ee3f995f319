package egoist.sim.dataset;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.config.Checked;
import egoist.sim.data.Quantity;
import egoist.sim.network.Placement;
import egoist.sim.random.SeedStreams;
import egoist.sim.scenario.Scenario;
import egoist.sim.scenario.ScenarioReader;
import egoist.sim.scenario.ScenarioRegistries;
import egoist.sim.scenario.Scenarios;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the scenario key {@code data}, which names a public data set, with small generated data sets in place of the
 * real ones.
 */
class NamedDataTest {
    private static final String DELAYS = ",a,b,c,d\na,0,2,3,4\nb,2,0,3,4\nc,3,3,0,4\nd,4,4,4,0\n";

    /**
     * A bandwidth matrix whose nodes differ from those of the delay matrix: node a is missing, node e is added, and
     * the other nodes are in a different order.
     */
    private static final String WIDTHS = ",e,d,c,b\ne,0,1,1,1\nd,1,0,7,8\nc,1,7,0,9\nb,1,8,9,0\n";

    @TempDir
    private Path folder;

    private LocalMirror server;
    private ScenarioReader reader;

    @BeforeEach
    void publish() throws IOException {
        server = new LocalMirror();
        List<DataSet.RemoteFile> snapshots = IntStream.rangeClosed(1, 3)
                .mapToObj(number -> server.publish("/net_" + number, DELAYS))
                .toList();
        List<DataSet> catalogue = List.of(
                new DataSet(
                        "net", Quantity.LATENCY, "", "MIT", "its authors", Map.of("unit", "s"), List.of(), snapshots),
                new DataSet(
                        "pipes",
                        Quantity.BANDWIDTH,
                        "",
                        "MIT",
                        "others",
                        Map.of("unit", "gbps"),
                        List.of(),
                        List.of(server.publish("/pipes.csv", WIDTHS))));
        reader = new ScenarioReader(ScenarioRegistries.standard(server.sets(catalogue, folder, Map.of())));
        Files.writeString(folder.resolve("delays.csv"), DELAYS);
        Files.writeString(folder.resolve("widths.csv"), WIDTHS);
        Files.writeString(
                folder.resolve("s.yaml"),
                "k: 1\nseeds: 3\npolicies: [k-random]\nnetwork:\n  latency: {model: matrix, data: net}\n");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private Scenario read(String... overrides) {
        Checked<Scenario> checked = Scenarios.read(reader, folder.resolve("s.yaml"), List.of(overrides));
        assertEquals(List.of(), checked.problems());
        return Objects.requireNonNull(checked.value());
    }

    private String problem(String... overrides) {
        return Scenarios.read(reader, folder.resolve("s.yaml"), List.of(overrides))
                .problems()
                .get(0)
                .text();
    }

    @Test
    void aMatrixIsTheFirstSnapshotInTheUnitOfTheCatalogueWithItsCredit() {
        String line = read().data().get(0).line();
        assertTrue(line.contains("2000 to 4000 ms") && line.endsWith("data set 'net': its authors; licence MIT"), line);
        assertEquals(List.of("/net_1"), server.requests);
    }

    @Test
    void theScenarioOverrulesTheCatalogue() {
        assertEquals(
                4,
                read("network.latency.unit=ms")
                        .data()
                        .get(0)
                        .understood()
                        .range()
                        .maximum());
    }

    @Test
    void aFileOverridesTheDataSetWithItsUnitAndCredit() {
        Scenario scenario = read("network.latency.file=" + folder.resolve("delays.csv"));
        assertEquals(4, scenario.data().get(0).understood().range().maximum());
        assertEquals(List.of(), scenario.data().get(0).understood().notes());
        assertEquals(List.of(), server.requests);
    }

    @Test
    void aDataSetNamedAfterAFileIsNotIgnoredSilently() {
        String problem = problem("network.latency.file=" + folder.resolve("delays.csv"), "network.latency.data=net");
        assertTrue(problem.contains("either 'data' or 'file'"), problem);
    }

    @Test
    void snapshotsAreDownloadedUpToTheLast() {
        String model = "network.latency.model=snapshots";
        assertTrue(read(model, "network.latency.last=2").data().get(0).line().contains("first of 2 snapshots"));
        assertEquals(List.of("/net_1", "/net_2"), server.requests);
        assertTrue(read(model).data().get(0).line().contains("first of 3 snapshots"));
        assertTrue(problem(model, "network.latency.last=4").contains("at most 3"));
    }

    @Test
    void aModelWithoutDataSetsCanStillBeChosenOnTheCommandLine() {
        assertEquals(
                List.of(), read("peers=3", "network.latency.model=euclidean").data());
        assertEquals(List.of(), server.requests);
    }

    @Test
    void aMistypedNameGetsTheNearestOne() {
        assertTrue(problem("network.latency.data=nett").contains("did you mean 'net'?"));
    }

    @Test
    void peersSitOnTheNodesThatHaveBothDelaysAndBandwidths() {
        for (String source :
                List.of("data: pipes", "assign: by-name, unit: gbps, file: '" + folder.resolve("widths.csv") + "'")) {
            Scenario scenario = read("network.bandwidth={model: matrix, " + source + "}");
            assertEquals(List.of(3), scenario.peers());
            SeedStreams seeds = new SeedStreams(1);
            Placement placement = scenario.network().latency().place(3, seeds);
            List<String> names = IntStream.range(0, 3)
                    .mapToObj(peer -> placement.place(peer).name())
                    .toList();
            assertFalse(names.contains("a"));
            assertEquals(
                    9_000_000,
                    scenario.network()
                            .bandwidth()
                            .start(placement, seeds)
                            .kbps(names.indexOf("b"), names.indexOf("c"), 0));
        }
    }

    @Test
    void publishedBandwidthsAreNotAttachedToAnotherNetworkByRowNumber() {
        String problem =
                problem("peers=3", "network.latency=euclidean", "network.bandwidth={model: matrix, data: pipes}");
        assertTrue(problem.contains("data set 'pipes' has no bandwidths for"), problem);
    }
}
