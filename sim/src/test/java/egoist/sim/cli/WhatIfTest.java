package egoist.sim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.cli.ExitCodes;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.results.ResultRows.PeerPlace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code scenarios/what-if.yaml} on files in the format of {@code egoist node measurements --out}. */
class WhatIfTest {
    @TempDir
    private Path folder;

    /**
     * Four nodes in a line. Direct links that skip a neighbour are slower than the line, so a full mesh costs the same
     * as the line.
     */
    @Test
    void showsTheEffectOfMoreLinks() throws IOException {
        Path file = Files.writeString(folder.resolve("mine.csv"), """
                0.000,10.000,100.000,200.000
                10.000,0.000,20.000,300.000
                100.000,20.000,0.000,30.000
                200.000,300.000,30.000,0.000
                """);
        Files.writeString(folder.resolve("mine.nodes.csv"), "index,name\n0,\"n1\"\n1,\"n2\"\n2,\"n3\"\n3,\"n4\"\n");
        Path out = folder.resolve("out");
        Run.egoist(
                        "run",
                        "../scenarios/what-if.yaml",
                        "--set",
                        "network.latency.file=" + file,
                        "--set",
                        "k=2,3",
                        "--out",
                        out.toString())
                .expect(ExitCodes.OK);
        ResultFolder results = ResultFolder.open(out);
        results.summary().stream()
                .filter(row -> row.policy().equals("full-mesh") || row.policy().equals("best-response"))
                .forEach(row -> assertEquals(
                        (5 + 10 + 15 + 15 + 25 + 30) / 6.0, row.cost().mean(), 1e-6, row.toString()));
        assertEquals(
                Set.of("n1", "n2", "n3", "n4"),
                results.places().stream().map(PeerPlace::name).collect(Collectors.toSet()));
    }
}
