package egoist.sim.cli.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.cli.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class FullHeapTest {
    private static final int PARTIAL = 4;

    @TempDir
    private Path folder;

    @Test
    void aSimulationThatFillsTheHeapGetsTheRemedyAndTheOthersAreKept() throws IOException {
        Files.writeString(folder.resolve("Greedy.java"), """
                import egoist.protocol.overlay.*;
                import egoist.protocol.policy.*;
                public record Greedy() implements WiringPolicy {
                    public Wiring choose(WiringProblem problem) { throw new OutOfMemoryError("Java heap space"); }
                }
                """);
        Path file = Files.writeString(
                folder.resolve("s.yaml"), "{peers: 8, k: 2, seeds: 2, policies: [Greedy.java, k-random]}");
        Path out = folder.resolve("out");

        String err = Run.egoist("run", "" + file, "--allow-programs", "-j", "2", "--out=" + out)
                .expect(PARTIAL)
                .err();

        assertTrue(err.contains("MiB is full; raise its limit") && err.contains("fewer threads (-j)"), err);
        assertTrue(err.contains("1 more failed in the same way") && err.contains("finished simulations are kept"), err);
        assertFalse(err.contains("bug") || err.contains("\tat "), err);
        assertEquals(3, Files.readAllLines(out.resolve("runs.csv")).size());
    }

    /** The matrix has 1,024 squared delays of four bytes. */
    @Test
    void aDryRunCountsTheFilesThatItHasRead() throws IOException {
        Files.write(
                folder.resolve("delays.csv"),
                IntStream.range(0, 1024)
                        .mapToObj(from -> IntStream.range(0, 1024)
                                .mapToObj(to -> from == to ? "0" : "" + (20 + (from + to) % 50))
                                .collect(Collectors.joining(",")))
                        .toList());

        assertEquals(4, mebibytes("network: {latency: delays.csv}") - mebibytes("seed: 1"));
    }

    private int mebibytes(String key) throws IOException {
        Path file = Files.writeString(
                folder.resolve("s.yaml"), "{peers: 10, k: [2, 3], policies: [k-random], " + key + "}");
        String plan =
                Run.egoist("run", "" + file, "--dry-run", "-j", "1").expect(0).out();
        return Pattern.compile("memory +about (\\d+) MiB")
                .matcher(plan)
                .results()
                .mapToInt(match -> Integer.parseInt(match.group(1)))
                .findFirst()
                .orElseThrow();
    }
}
