package egoist.sim.cli.rankings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.cli.SimCli;
import egoist.sim.report.csv.SampleRun;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompareNamesTest {
    @TempDir
    private Path folder;

    private record Outcome(int code, String out) {}

    private static Outcome compare(Object... arguments) {
        StringWriter out = new StringWriter();
        int code = SimCli.commandLine(null)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .execute(Stream.concat(
                                Stream.of("compare"), Arrays.stream(arguments).map(Object::toString))
                        .toArray(String[]::new));
        return new Outcome(code, out.toString());
    }

    @Test
    void aDifferenceBelowOneHasTheDecimalsOfItsMeans() throws IOException {
        Path run = new SampleRun().sizes(16).degrees(3).seeds(3).write(folder.resolve("before"));
        Path slow = new SampleRun().sizes(16).degrees(3).seeds(3).slow(101).write(folder.resolve("after"));
        String row = compare(run, slow)
                .out
                .lines()
                .filter(line -> line.contains(" best-response "))
                .findFirst()
                .orElseThrow();
        assertTrue(row.split(" +", -1)[6].matches("0\\.[1-9]\\d"), row);
    }

    @Test
    void anErrorNamesTheRunThatLacksAValueInEitherOrder() throws IOException {
        Path whole = new SampleRun().sizes(16).degrees(2, 3).seeds(2).write(folder.resolve("whole"));
        Path part = new SampleRun().sizes(16).degrees(2).seeds(2).write(folder.resolve("part"));
        for (Outcome refused :
                List.of(compare(whole, part, "--where", "k=3"), compare(part, whole, "--where", "k=3"))) {
            assertEquals(2, refused.code, refused.out);
            assertTrue(refused.out.contains(part + ","), refused.out);
        }
    }

    @Test
    void columnsNameThePoliciesAndTheFailingOutcomeIsSelectable() throws IOException {
        Path run = new SampleRun().sizes(16).degrees(2).seeds(6).write(folder.resolve("before"));
        Outcome rivals = compare(run, "--against", "best-response");
        assertEquals(3, rivals.code, "a rival is worse: as ever " + rivals.out);
        for (String header : List.of(" best-response (ms) ", " other (ms) ", " difference (ms) ", " other is\n")) {
            assertTrue(rivals.out.contains(header), header + " in " + rivals.out);
        }
        assertEquals(0, compare(run, "--against", "best-response", "--fail-on", "better").code, "nobody beats it");
        assertEquals(3, compare(run, "--against", "k-random", "--fail-on", "better").code, "best response beats it");

        Path slow = new SampleRun().sizes(16).degrees(2).seeds(6).slow(120).write(folder.resolve("after"));
        Outcome folders = compare(run, slow);
        assertEquals(3, folders.code);
        assertTrue(folders.out.contains(" before (ms) ") && folders.out.contains(" after is\n"), folders.out);
        assertEquals(0, compare(slow, run).code);
    }
}
