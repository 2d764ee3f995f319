package egoist.sim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import egoist.protocol.parameter.Durations;
import egoist.sim.Programs;
import egoist.sim.SimProcess;
import egoist.sim.report.html.HtmlReport;
import egoist.sim.report.results.ResultFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After Ctrl-C, a run ends soon with exit code 130 and loses no finished work. */
@Tag("slow")
class InterruptionTest {
    private static final int SIGINT = 2;
    private static final String LONG_SIMULATION = """
            mode: protocol
            peers: 30
            k: 3
            policies: [best-response]
            seeds: 1
            duration: 3000h
            network: {latency: euclidean}
            """;

    @TempDir
    private Path folder;

    /** A condition on files that another process writes. */
    private interface FileCondition {
        boolean now() throws IOException;
    }

    private Process start(Path out) throws IOException {
        return start(out, """
                peers: 60
                k: 2..8
                policies: [k-random, best-response]
                seeds: 1000
                network: {latency: euclidean}
                """);
    }

    private Process start(Path out, String text, String... options) throws IOException {
        assumeTrue(Files.isExecutable(Path.of("/bin/kill")), "no /bin/kill");
        assumeTrue(!isIgnored(), "whoever started the tests has them ignore Ctrl-C, and every process they start");
        return launch(out, text, options);
    }

    private Process launch(Path out, String text, String... options) throws IOException {
        Path scenario = Files.writeString(folder.resolve("long.yaml"), text);
        List<String> command = SimProcess.command("run", scenario.toString(), "--out", out.toString());
        command.addAll(List.of(options));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
    }

    /** Returns whether SIGINT is ignored, as in a shell's background job. Java then does not handle the signal. */
    private static boolean isIgnored() throws IOException {
        Path status = Path.of("/proc/self/status");
        return Files.exists(status)
                && Files.readAllLines(status).stream()
                        .filter(line -> line.startsWith("SigIgn:"))
                        .anyMatch(line ->
                                (Long.parseUnsignedLong(line.substring(7).strip(), 16) >> (SIGINT - 1) & 1) == 1);
    }

    private static void interrupt(Process process) throws IOException, InterruptedException {
        new ProcessBuilder("/bin/kill", "-INT", Long.toString(process.pid()))
                .start()
                .waitFor();
    }

    @Test
    @Tag("long")
    void keepsWhatWasFinished() throws IOException, InterruptedException {
        Path out = folder.resolve("out");
        Process process = start(out);
        try {
            awaitSimulations(out, process);
            interrupt(process);
            assertTrue(process.waitFor(5, TimeUnit.MINUTES), "still running after Ctrl-C");
            String log = Files.readString(folder.resolve("log"));
            assertEquals(130, process.exitValue(), log);
            assertTrue(log.contains("interrupted; finished results are written"), log);
            List<String> runs = Files.readAllLines(out.resolve("runs.csv"));
            assertTrue(runs.size() > 20 && runs.size() < 14_001, "rows: " + runs.size());
            int columns = runs.get(0).split(",", -1).length;
            assertTrue(runs.stream().allMatch(row -> row.split(",", -1).length == columns), "a torn row");
            assertTrue(Files.readAllLines(out.resolve("summary.csv")).size() > 1);
            assertTrue(Files.readString(out.resolve("manifest.json")).contains("\"status\" : \"interrupted\""));
            assertTrue(
                    Files.readString(out.resolve(HtmlReport.FILE)).equals(HtmlReport.of(ResultFolder.open(out))),
                    "another process writes another report of the same results");
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void aSignalThatAlsoEndsTheScriptFailsNoSimulation() throws IOException, InterruptedException {
        Programs.assumeInstalled("python3");
        Files.writeString(folder.resolve("signals.py"), """
                import os, signal
                def choose(problem):
                    for process in (os.getppid(), os.getpid()):
                        os.kill(process, signal.SIGTERM)
                """);
        Path out = folder.resolve("out");
        Process process = launch(out, "{peers: 4, k: 1, seeds: 1, policies: signals.py}", "--allow-programs");
        try {
            assertTrue(process.waitFor(5, TimeUnit.MINUTES), "still running after SIGTERM");
            String log = Files.readString(folder.resolve("log"));
            assertTrue(log.contains("interrupted; finished results are written"), log);
            assertTrue(log.contains("0 ok, 0 failed, 1 skipped"), log);
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void aTerminatedSimulationSaysOnceThatItIsBeingSaved() throws IOException, InterruptedException {
        Path out = folder.resolve("out");
        Process process = launch(out, LONG_SIMULATION, "--checkpoint-every", "1s");
        try {
            assumeTrue(process.supportsNormalTermination(), "no SIGTERM");
            await(process, () -> newestCheckpointMillis(out) > 0);
            process.destroy();
            assertTrue(process.waitFor(5, TimeUnit.MINUTES), "still running after SIGTERM");
            String log = Files.readString(folder.resolve("log"));
            assertEquals(
                    1,
                    log.lines()
                            .filter("egoist sim: saving the running simulations"::equals)
                            .count(),
                    log);
            assertTrue(log.contains("was saved at"), log);
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    @Tag("live")
    void aSecondInterruptAborts() throws IOException, InterruptedException {
        Path out = folder.resolve("out");
        Process process = start(out);
        try {
            awaitSimulations(out, process);
            interrupt(process);
            while (process.isAlive() && !Files.readString(folder.resolve("log")).contains("Ctrl-C again to abort")) {
                Thread.sleep(5);
            }
            interrupt(process);
            assertTrue(process.waitFor(60, TimeUnit.SECONDS), "still running a minute after Ctrl-C");
            String log = Files.readString(folder.resolve("log"));
            assertEquals(130, process.exitValue(), log);
            assertTrue(log.contains("aborted; finished simulations are kept"), log);
            assertTrue(Files.readString(out.resolve("manifest.json")).contains("\"status\" : \"running\""));
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    @Tag("live")
    void aLongSimulationIsSavedAndResumes() throws IOException, InterruptedException {
        Path out = folder.resolve("out");
        String first = interruptedSimulation(out);
        Matcher kept = Pattern.compile("was saved at (.+)").matcher(first);
        assertTrue(kept.find(), first);
        assertTrue(first.contains("saving the running simulations") && newestCheckpointMillis(out) > 0, first);
        String second = interruptedSimulation(out);
        assertTrue(second.contains("resumes from a checkpoint at " + kept.group(1)), first + second);
        assertFalse(second.contains("replacing the results"), second);
        assertFalse(first.contains("+--"), "an empty table in " + first);
        Matcher later = kept.pattern().matcher(second);
        assertTrue(later.find(), second);
        assertTrue(Durations.micros(later.group(1)) > Durations.micros(kept.group(1)), first + second);
    }

    /** Interrupts a simulation after its first periodic checkpoint, and returns its output. */
    private String interruptedSimulation(Path out) throws IOException, InterruptedException {
        long before = newestCheckpointMillis(out);
        Process process = start(out, LONG_SIMULATION, "--checkpoint-every", "1s");
        try {
            await(process, () -> newestCheckpointMillis(out) > before);
            interrupt(process);
            assertTrue(process.waitFor(60, TimeUnit.SECONDS), "still running a minute after Ctrl-C");
            String log = Files.readString(folder.resolve("log"));
            assertEquals(130, process.exitValue(), log);
            return log;
        } finally {
            process.destroyForcibly();
        }
    }

    /** Returns the modification time in milliseconds of the newest checkpoint in a folder, or 0 if there is none. */
    private static long newestCheckpointMillis(Path out) throws IOException {
        if (!Files.exists(out)) {
            return 0;
        }
        try (Stream<Path> files = Files.walk(out)) {
            return files.filter(file -> file.toString().endsWith(".checkpoint"))
                    .mapToLong(file -> file.toFile().lastModified())
                    .max()
                    .orElse(0);
        } catch (UncheckedIOException e) {
            return 0; // A file was renamed during the walk; the caller polls again.
        }
    }

    private void awaitSimulations(Path out, Process process) throws IOException, InterruptedException {
        Path times = out.resolve("cells/times.txt");
        await(
                process,
                () -> Files.exists(times)
                        && Files.readAllLines(times).stream()
                                        .filter(line -> !line.isEmpty())
                                        .count()
                                > 20);
    }

    private void await(Process process, FileCondition seen) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(5);
        while (!seen.now()) {
            assertTrue(process.isAlive(), "ended by itself: " + Files.readString(folder.resolve("log")));
            assertTrue(System.nanoTime() < deadline, "no results after five minutes");
            Thread.sleep(50);
        }
    }
}
