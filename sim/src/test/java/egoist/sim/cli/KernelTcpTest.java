package egoist.sim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.cli.ExitCodes;
import egoist.sim.report.results.ResultFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the model of sending with times that {@code node/src/test/spread/tcp.py} measured on the kernel's TCP. If the
 * overlay or the trees change, run that script and copy its {@code tcp.csv}.
 */
class KernelTcpTest {
    private static final Path MEASURED = Path.of("src/test/resources/kernel-tcp");

    @Test
    void theModelIsWithin15PercentOfTheKernel(@TempDir Path folder) throws IOException {
        // The times of a group are measures for every application but the first.
        StringBuilder scenario = new StringBuilder(Files.readString(MEASURED.resolve("scenario.yaml")))
                .append("applications:\n  - propagation\n");
        Map<String, Double> kernel = new LinkedHashMap<>();
        List<String> rows = Files.readAllLines(MEASURED.resolve("tcp.csv"));
        for (String row : rows.subList(1, rows.size())) {
            String[] fields = row.split(",", 4);
            if (fields[2].equals("true")) {
                kernel.put(fields[0], Double.valueOf(fields[1]));
                scenario.append("  - ").append(fields[3].replace("\"", "")).append('\n');
            }
        }
        Path file = Files.writeString(folder.resolve("scenario.yaml"), scenario);
        Run.egoist("run", file.toString(), "--out", folder.resolve("results").toString())
                .expect(ExitCodes.OK);
        Map<String, Double> model = ResultFolder.open(folder.resolve("results")).measureMeans().stream()
                .filter(mean -> mean.at().equals("group-sources"))
                .collect(Collectors.toMap(
                        mean -> mean.measure(), mean -> mean.value().mean()));
        assertTrue(kernel.size() > 20, kernel.toString());
        kernel.forEach(
                (name, millis) -> assertEquals(millis, model.get(name + "/propagation-p90-ms"), 0.15 * millis, name));
        List<String> drawn = Files.readAllLines(Path.of("../scenarios/figures/validation.csv"));
        kernel.forEach((name, millis) -> {
            String row = "tcp," + name + "," + Math.round(millis) + ","
                    + Math.round(model.get(name + "/propagation-p90-ms"));
            assertTrue(drawn.contains(row), "validation.csv lacks " + row);
        });
    }
}
