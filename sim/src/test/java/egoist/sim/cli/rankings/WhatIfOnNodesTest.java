package egoist.sim.cli.rankings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.cli.Run;
import egoist.sim.report.Summary;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.ResultColumn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * Checks that what {@code what-if} promises comes true. Each policy that it may recommend takes over the present links
 * in mode {@code protocol}, with the settings of a node.
 */
@Tag("slow")
class WhatIfOnNodesTest extends WhatIfRuns {
    /** The share by which the paths may be longer than promised. Four seeds of one policy differ by about as much. */
    private static final double TOLERANCE = 0.1;

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 5, 6, 7, 8})
    void everyPolicyThatCanBeRecommendedKeepsItsPromise(int k) throws IOException {
        whatIf(overlay(10, k, false), "--set=seeds=4");
        List<JsonNode> deployable = ResultFolder.open(folder.resolve("out"))
                .manifest()
                .at("/today/rows")
                .valueStream()
                .filter(row -> row.path("obstacle").asString().isEmpty())
                .toList();
        int checked = 0;
        for (Summary.Row promised : rows()) {
            if (!promised.policy().equals("full-mesh") && deployable.stream().anyMatch(row -> names(row, promised))) {
                Summary.Row real = deployed(promised);
                assertTrue(
                        real.cost().mean() < (1 + TOLERANCE) * promised.cost().mean(),
                        promised.treatment() + " promised " + promised.cost() + ", and got " + real.cost());
                assertEquals(0, real.value(ResultColumn.UNREACHABLE_SHARE), promised.policy());
                checked++;
            }
        }
        assertEquals(k < 4 ? 6 : 7, checked);
    }

    private static boolean names(JsonNode fact, Summary.Row row) {
        return fact.path("policy").asString().equals(row.policy())
                && fact.path("k").asInt() == row.degree();
    }

    /** A node has the ring unless its entry turns it off, whereas a scenario omits it for models of other systems. */
    private Summary.Row deployed(Summary.Row row) throws IOException {
        String entry = row.policy().equals("close-random") ? "{policy: close-random, ring: true}" : row.policy();
        Path scenario = Files.writeString(folder.resolve("nodes.yaml"), """
            {mode: protocol, protocol: {defaults: node}, warmup: 12m, duration: 14m, penalty: none, peers: all, seeds: 4,
             network: {latency: {model: matrix, file: mine.csv}}, start: {file: mine.links.csv, links: one-way},
             k: %d, policies: [%s]}
            """.formatted(row.degree(), entry));
        Path out = folder.resolve("nodes");
        Run.egoist("run", scenario.toString(), "--only=policy=" + row.policy(), "--out=" + out)
                .expect(0);
        return ResultFolder.open(out).summary().get(0);
    }
}
