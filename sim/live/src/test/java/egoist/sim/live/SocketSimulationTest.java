package egoist.sim.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.run.PolicyComparison;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Mode live with partial views. The tests with the tag {@code live} need an idle machine. */
@Timeout(900)
@Tag("slow")
class SocketSimulationTest {
    private static final String SMALL = """
            mode: [protocol, live]
            protocol: {view: partial, boot-delay: 100ms, epoch: 1s, shuffle: 200ms, keep-alive: 500ms}
            peers: 12
            k: 4
            seeds: 1
            policies: bounded-best-response
            duration: 5s
            warmup: 1s
            sample: 1s
            join-over: 200ms
            history: true
            compare: {by: path-cost}
            messages: {rate: 2, kbytes: 16, sources: 3, forwarding: flood, spacing: even, from: 1200ms, deadline: 1s}
            """;

    @TempDir
    Path folder;

    static double measure(Study study, String mode, String name, String at) throws IOException {
        return study.rows("measures.csv", mode).stream()
                .filter(row ->
                        row.text("measure").equals(name) && row.text("at").equals(at))
                .mapToDouble(row -> row.number("value"))
                .average()
                .orElseThrow();
    }

    @Test
    void misbehavingPeersRunOnSocketsAfterAnHonestRun() throws Exception {
        Study study = Study.in(folder, SMALL + "misbehaviour: {share: 100%, cost-factor: 0.1, relay: false}\n");
        study.run(0);
        for (String mode : List.of("protocol", "live")) {
            // Without relays, a peer reaches only its neighbours, which are at most seven of the eleven others.
            assertTrue(measure(study, mode, "undelivered-share", "") > 0.3, mode);
            assertTrue(measure(study, mode, "liars-cost-to-honest", "") > 0, mode);
        }
    }

    @Test
    void aStudyRunsAsUsualAndItsDatagramsAddUp() throws Exception {
        Study study = Study.in(folder, SMALL);
        String output = study.run(0);
        for (int repeats = 0; repeats < 5 && study.reportStall(); repeats++) {
            output = study.run(0, "--force");
        }
        assertTrue(output.contains("live / protocol"), output);
        double sent = measure(study, "live", "datagrams", "sent");
        assertTrue(sent > 12, "sent " + sent);
        assertEquals(
                sent,
                measure(study, "live", "datagrams", "received")
                        + measure(study, "live", "datagrams", "kernel-dropped"));
        assertTrue(measure(study, "live", "directed-links", "all") > 0);
        assertTrue(measure(study, "live", "messages-published", "all") > 0);
        assertEquals(5, study.rows("timeseries.csv", "live").size());
        assertEquals(List.of(), study.journals());
        String verified = study.verify(0);
        assertTrue(verified.contains("write no journals"), verified);
        Study.awaitNoThreads();
    }

    @Test
    void aDelayThatOutlastsTheSimulationPreventsAllLinks() throws IOException {
        Study study = Study.in(folder, """
                mode: [protocol, live]
                protocol: {view: partial, boot-delay: 100ms, epoch: 1s}
                peers: 6
                k: 2
                seeds: 1
                policies: k-random
                duration: 3s
                warmup: 1s
                sample: 1s
                join-over: 200ms
                faults: {fault: slow, by: 10m}
                """);
        study.run(0);
        assertEquals(0, measure(study, "live", "directed-links", "all"), "no request arrives before the end");
    }

    @Test
    @Tag("live")
    void aCallThatFailsAfterTheEndFailsItsSimulation() throws IOException {
        Files.writeString(folder.resolve("late.py"), """
                import time
                reads = []
                def choose(problem):
                    time.sleep(12)
                    raise ValueError("no data")
                """);
        String output = Study.in(folder, SMALL)
                .run(2, "--allow-programs", "--set", "mode=live", "--set", "policies=" + folder.resolve("late.py"));
        assertTrue(output.contains("ValueError: no data"), output);
    }

    @Test
    void aSimulationBeyondTheLimitsOfTheProcessIsRefusedWithTheRemedy() throws IOException {
        String output = Study.in(
                        folder,
                        "{mode: live, protocol: {view: partial}, peers: 1000000, k: 4, seeds: 1, policies: k-random}")
                .run(2);
        assertTrue(output.contains("E129") && output.contains("real peers") && output.contains("raise"), output);
    }

    @Test
    void aComparisonFromJavaRunsOnlyWhatFitsTheProcess() throws IOException {
        Path scenario = Study.in(folder, SMALL).file();
        assertEquals(2, PolicyComparison.run(scenario).size());
        String refusal = assertThrows(
                        IllegalStateException.class,
                        () -> PolicyComparison.run(scenario, "mode=live", "peers=1000000", "history=false"))
                .getMessage();
        assertTrue(refusal.contains("E129"), refusal);
    }

    @Test
    @Tag("live")
    void aPartitionHealsDespiteLossAndAPause() throws IOException {
        Study study = Study.in(folder, """
                mode: [protocol, live]
                protocol: {view: partial}
                peers: 100
                k: 8
                seeds: 1
                policies: bounded-best-response
                duration: 12m
                warmup: 11m
                sample: 30s
                speed-up: 4
                network: {loss: 0.01}
                faults: [{fault: partition, peers: 0-49, from: 2m, until: 4m}, {fault: pause, peers: 7, from: 5m, until: 6m}]
                """);
        study.run(0);
        double[] apart = study.rows("timeseries.csv", "live").stream()
                .mapToDouble(row -> row.number("unreachable_share"))
                .toArray();
        assertTrue(apart[7] > 0.5, Arrays.toString(apart));
        assertEquals(0, apart[apart.length - 1], Arrays.toString(apart));
    }

    @Test
    @Tag("live")
    void aHopelessSimulationFailsInsteadOfGivingAResult() throws IOException {
        Files.writeString(folder.resolve("slow.py"), """
                import time
                reads = []
                def choose(problem):
                    time.sleep(1)
                    return problem.candidates[:problem.k]
                """);
        String peers = "peers=" + 20 * Runtime.getRuntime().availableProcessors();
        String output = Study.in(folder, SMALL)
                .run(
                        2,
                        "--allow-programs",
                        "--set",
                        "mode=live",
                        "--set",
                        "policies=" + folder.resolve("slow.py"),
                        "--set",
                        peers,
                        "--set",
                        "duration=1m");
        assertTrue(output.contains("cannot keep up") && output.contains("peers would fit"), output);
    }
}
