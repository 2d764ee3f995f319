package egoist.sim.cli.rankings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.cli.Run;
import egoist.sim.measure.Measured;
import egoist.sim.report.Summary;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.ResultColumn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/**
 * Checks that what {@code what-if} promises comes true. Each policy that it may recommend takes over the present links
 * in mode {@code protocol}, with the settings of a node.
 */
@Tag("slow")
class WhatIfOnNodesTest extends WhatIfRuns {
    /** The share by which the paths may be longer than promised. Four seeds of one policy differ by about as much. */
    private static final double TOLERANCE = 0.1;

    /** The present links decide whether the policies for two-way links are studied. Nodes round an odd k down for those. */
    @ParameterizedTest
    @CsvSource({
        "2, false, 6",
        "3, false, 6",
        "4, false, 7",
        "5, false, 7",
        "6, false, 7",
        "7, false, 7",
        "8, false, 7",
        "2, true, 2",
        "4, true, 3",
        "6, true, 3",
        "8, true, 3"
    })
    @Tag("long")
    void everyPolicyThatCanBeRecommendedKeepsItsPromise(int k, boolean bothWays, int policies) throws IOException {
        whatIf(overlay(10, bothWays ? k / 2 : k, bothWays), "--set=seeds=4");
        List<JsonNode> deployable = ResultFolder.open(folder.resolve("out"))
                .manifest()
                .at("/today/rows")
                .valueStream()
                .filter(row -> row.path("obstacle").asString().isEmpty())
                .toList();
        int checked = 0;
        for (Summary.Row promised : rows()) {
            if (!promised.policy().equals("full-mesh") && deployable.stream().anyMatch(row -> names(row, promised))) {
                Summary.Row real = deployed(promised, bothWays);
                assertTrue(
                        real.cost().mean() < (1 + TOLERANCE) * promised.cost().mean(),
                        promised.treatment() + " promised " + promised.cost() + ", and got " + real.cost());
                assertEquals(0, real.value(ResultColumn.UNREACHABLE_SHARE), promised.policy());
                checked++;
            }
        }
        assertEquals(policies, checked);
    }

    /** Only a simulation that may build the ring counts its links. */
    @Test
    void aModelOfAnotherSystemHasTheRingOfANode() throws IOException {
        for (boolean today : List.of(true, false)) {
            whatIf(
                    overlay(10, 4, false),
                    "--set=policies=close-random,bitcoin",
                    "--set=k=4",
                    "--set=today=" + today,
                    "--force");
            assertEquals(
                    today ? Set.of("close-random", "bitcoin") : Set.of(),
                    ResultFolder.open(folder.resolve("out")).measureMeans().stream()
                            .filter(mean -> mean.measure().equals(Measured.RING_LINKS))
                            .map(mean -> mean.treatment().policy())
                            .collect(Collectors.toSet()));
        }
    }

    private static boolean names(JsonNode fact, Summary.Row row) {
        return fact.path("policy").asString().equals(row.policy())
                && fact.path("k").asInt() == row.degree();
    }

    /** A node has the ring unless its entry turns it off, whereas a scenario omits it for models of other systems. */
    private Summary.Row deployed(Summary.Row row, boolean bothWays) throws IOException {
        String entry = row.policy().equals("close-random") ? "{policy: close-random, ring: true}" : row.policy();
        Path scenario = Files.writeString(
                folder.resolve("nodes.yaml"), """
            {mode: protocol, protocol: {defaults: node}, warmup: 12m, duration: 14m, penalty: none, peers: all, seeds: 4,
             network: {latency: {model: matrix, file: mine.csv}}, start: {file: mine.links.csv, links: %s},
             k: %d, policies: [%s]}
            """.formatted(bothWays ? "both-ways" : "one-way", row.degree(), entry));
        Path out = folder.resolve("nodes");
        Run.egoist("run", scenario.toString(), "--only=policy=" + row.policy(), "--out=" + out)
                .expect(0);
        return ResultFolder.open(out).summary().get(0);
    }
}
