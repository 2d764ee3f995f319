package egoist.sim.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.Shipped;
import egoist.sim.cli.SimCli;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Reduced versions of the shipped scenarios write the same files whether the simulator processes every event or skips
 * the events that have no effect.
 */
class SameFilesTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "thousand-churn peers=40 duration=3m warmup=1m churn.session=100s churn.absence=20s",
                "thousand-churn peers=30 duration=3m warmup=1m network.jitter=heavy-tailed network.loss=0.01",
                "flood-workload peers=50"
            })
    void bothEnginesWriteTheSame(String run) throws IOException {
        Path plain = results(run, "plain", "simulating every message; results");
        Path quick = results(run, "quick", "; results");
        int files = 0;
        try (DirectoryStream<Path> written = Files.newDirectoryStream(plain, "*.csv")) {
            for (Path file : written) {
                assertEquals(-1, Files.mismatch(file, quick.resolve(file.getFileName())), file.toString());
                files++;
            }
        }
        assertTrue(files > 5, files + " files");
    }

    private Path results(String run, String engine, String lastWords) {
        String[] words = run.split(" ");
        Path out = folder.resolve(engine);
        List<String> command = new ArrayList<>(List.of(
                "run", Shipped.file(words[0]).toString(), "--out", out.toString(), "--set", "engine=" + engine));
        for (int i = 1; i < words.length; i++) {
            command.addAll(List.of("--set", words[i]));
        }
        StringWriter err = new StringWriter();
        int code = SimCli.commandLine(null)
                .setOut(new PrintWriter(new StringWriter()))
                .setErr(new PrintWriter(err))
                .execute(command.toArray(String[]::new));
        assertEquals(0, code, err.toString());
        assertTrue(err.toString().contains(lastWords), err.toString());
        return out;
    }
}
