package egoist.sim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.sim.report.Summary;
import egoist.sim.report.results.ResultFolder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One scenario compares policies on several measured networks. */
class SeveralNetworksTest {
    @TempDir
    private Path folder;

    @Test
    void aDataFileIsAnAxis() throws IOException {
        matrix("small.csv", 6);
        matrix("large.csv", 9);
        Path scenario = Files.writeString(folder.resolve("networks.yaml"), """
                k: 2
                policies: [k-closest, best-response]
                seeds: 2
                network: {latency: matrix}
                sweep:
                  data: {key: network.latency.file, values: [small.csv, large.csv]}
                """);
        Path results = folder.resolve("results");
        StringWriter told = new StringWriter();
        int code = Run.parserFor("run")
                .setOut(new PrintWriter(told))
                .setErr(new PrintWriter(told))
                .execute("run", scenario.toString(), "--out", results.toString());
        assertEquals(0, code, told.toString());

        ResultFolder run = ResultFolder.open(results);
        Set<String> networks = new LinkedHashSet<>();
        for (Summary.Row row : run.summary()) {
            networks.add(row.point() + ": " + row.peers());
        }
        assertEquals(Set.of("data = small.csv: 6", "data = large.csv: 9"), networks, "all nodes of each network");
        List<String> files = new ArrayList<>();
        run.manifest()
                .path("data")
                .forEach(file -> files.add(Path.of(file.path("file").asString(""))
                                .getFileName() + " " + file.path("nodes").asInt()));
        assertEquals(List.of("small.csv 6", "large.csv 9"), files, "the manifest tells what was read of each");
    }

    private void matrix(String name, int nodes) throws IOException {
        StringBuilder text = new StringBuilder();
        for (int from = 0; from < nodes; from++) {
            for (int to = 0; to < nodes; to++) {
                int apart = Math.abs(from - to);
                text.append(to == 0 ? "" : ",").append(apart * 17 + (apart == 0 ? 0 : 3));
            }
            text.append('\n');
        }
        Files.writeString(folder.resolve(name), text);
    }
}
