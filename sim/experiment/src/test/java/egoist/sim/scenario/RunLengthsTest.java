package egoist.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.fault.Fault;
import egoist.sim.fault.FaultModels;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Default times suit the faults and the sweep, and times that do not suit them or the network get a note. */
class RunLengthsTest {
    @TempDir
    private Path folder;

    private Sweep read(String settings) {
        String text = "{mode: protocol, peers: 4, k: 2, seeds: 1, policies: k-random, " + settings + "}";
        return new ScenarioReader()
                .readSweep(folder.resolve("s.yaml"), text, List.of(), folder)
                .orThrow();
    }

    private static String periods(Sweep sweep) {
        return sweep.scenarios().values().stream()
                .map(scenario -> scenario.setting("warmup") + "-" + scenario.setting("duration"))
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            faults: {fault: crash, peers: 0-1, from: 3m}                               | 3m-1h
            faults: {fault: crash, peers: 0-1, from: 10m}                              | 10m-1h
            faults: {fault: crash, peers: 0-1, from: 59m}                              | 10m-119m
            faults: {fault: loss}                                                      | 10m-1h
            faults: {fault: loss, until: 5m}                                           | 0s-1h
            faults: {fault: loss, from: 30m, until: 2h}                                | 10m-3h
            faults: {fault: loss, from: 30m, until: 100d}                              | 10m-1h
            faults: {fault: loss, from: 30m, until: 1d}                                | 10m-1h
            faults: {fault: loss, from: 23h, until: 1d}                                | 10m-25h
            faults: {fault: loss, from: 1m}, duration: 8m                              | 1m-8m
            faults: {fault: loss, from: 1m}, sample: 55m                               | 1m-2h
            faults: {fault: loss, from: 1m, until: 2h}, warmup: 5m, duration: 8m       | 5m-8m
            faults: {fault: loss}, sweep: {faults.from: [2m, 60m]}                     | 2m-2h 2m-2h
            faults: {fault: loss}, sweep: {duration: [8m, 30m], faults.from: [5m, 6m]} | 4m-8m 4m-8m 5m-30m 5m-30m
            sweep: {sample: [1m, 55m]}                                                 | 10m-2h 10m-2h
            sweep: {sample: [1m, 6m]}, duration: 12m                                   | 6m-12m 6m-12m
            sweep: {warmup: [1m, 2h]}                                                  | 1m-1h 2h-3h
            """)
    void theMeasuredPeriodsAreFitted(String settings, String expected) {
        Sweep sweep = read(settings);
        assertEquals(expected, periods(sweep));
        assertTrue(sweep.notes().stream().noneMatch(note -> note.kind() == NoteKind.DIFFERENT_RUNS));
    }

    @Test
    @Tag("slow")
    void allPointsMeasureEveryKindOfFaultOverOnePeriod() {
        Random random = new Random(1);
        for (String kind : FaultModels.registry().names()) {
            for (int round = 0; !kind.equals("none") && round < 3; round++) {
                String settings = "speed-up: " + (1 + 3 * round) + ", faults: {fault: " + kind + ", peers: 0-1, until: "
                        + random.nextInt(3000, 9000) + "s}, sweep: {faults.from: [" + random.nextInt(1, 700) + "s, "
                        + random.nextInt(700, 3000) + "s]}";
                Sweep sweep = read(settings);
                for (Scenario point : sweep.scenarios().values()) {
                    Fault fault = point.faults().get(0);
                    assertEquals(sweep.base().timing(), point.timing(), settings);
                    assertTrue(point.timing().warmupMicros() <= fault.fromMicros(), settings);
                    assertTrue(point.timing().durationMicros() > fault.untilMicros(), settings);
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            warmup: 10m, faults: {fault: partition, peers: 0-1, from: 3m, until: 6m} | {warmup=3m}
            warmup: 10m, faults: {fault: crash, peers: 0-1, from: 3m}, speed-up: 7   | {warmup=3m}
            warmup: 3m, faults: {fault: crash, peers: 0-1, from: 3m}, speed-up: 7    | ''
            warmup: 10m, faults: {fault: hidden, peers: 0-1}                         | ''
            """)
    void aGivenWarmupThatHidesAFaultGetsANote(String settings, String advice) {
        assertEquals(advice, advice(read(settings), NoteKind.UNSEEN_FAULT));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            490  | ''
            510  | {protocol.boot-delay=9s}
            3100 | {protocol.ping-timeout=9s}{protocol.boot-delay=9s}
            """)
    void theMedianRoundTripDecidesWhichWaitsAreTooShort(String median, String advice) throws IOException {
        Files.writeString(
                folder.resolve("rtt.csv"),
                "from,to,rtt_ms\na,b,400\na,c,M\na,d,M\nb,c,M\nb,d,M\nc,d,4000\n".replace("M", median));
        assertEquals(advice, advice(read("network.latency: {model: matrix, file: rtt.csv}"), NoteKind.SHORT_TIMEOUT));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [{fault: hidden, peers: 80%}, {fault: crash, peers: 50%, from: 20m}]                        | 1
            [{fault: hidden, peers: 3 peers}, {fault: pause, peers: 1 peer, from: 20m}]                 | 1
            [{fault: hidden, peers: 80%}, {fault: crash, peers: 50%/2, from: 20m}]                      | 0
            [{fault: hidden, peers: 80%}, {fault: crash, peers: 50%/0, from: 20m}]                      | 0
            [{fault: hidden, peers: 80%}, {fault: crash, peers: busiest 50%, from: 20m}]                | 0
            [{fault: crash, peers: 25%, from: 10m}, {fault: crash, peers: 25%, from: 20m}]              | 0
            [{fault: crash, peers: 25%, from: 10m, until: 15m}, {fault: crash, peers: 25%, from: 20m}]  | 1
            {fault: cut, peers: 1 peer, to: 1 peer, from: 20m}                                          | 1
            {fault: cut, peers: 1 peer, to: ALL, from: 20m}                                             | 0
            {fault: crash, peers: 2, from: 20m}                                                         | 0
            {fault: crash, from: 20m}, sweep: {faults.peers: [1, 2]}                                    | 1
            {fault: crash, from: 20m}, sweep: {faults.peers: [1 peer, 2 peers]}                         | 0
            """)
    void aFaultThatMayHitOtherPeersThanWereMeantGetsANote(String faults, int notes) {
        assertEquals(
                notes,
                read("faults: " + faults).notes().stream()
                        .filter(note -> note.kind() == NoteKind.FAULT_PEERS)
                        .count());
    }

    @ParameterizedTest
    @CsvSource({"90, {warmup=90s}", "700, ''"})
    void aWarmupThatHidesTheMassFailureOfATraceGetsANote(int second, String advice) throws IOException {
        Files.writeString(
                folder.resolve("t.csv"), "node,up_s,down_s\na,0,T\nb,0,T\nc,0,T\nd,0,9999\n".replace("T", "" + second));
        assertEquals(advice, advice(read("churn: {model: trace, file: t.csv}"), NoteKind.UNSEEN_FAULT));
    }

    @Test
    void aFaultHitsOnlyThePeersThatAreOnline() {
        Sweep sweep = read("faults: [{fault: crash, peers: 0-1, from: 20m, until: 30m},"
                + " {fault: pause, peers: 1-2, from: 25m}, {fault: partition, peers: 0-2, from: 35m}, none]");
        assertEquals(
                List.of(List.of(2), List.of(1), List.of(3)),
                sweep.faultEffects().stream()
                        .map(note -> note.statement().numbers())
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({"0.125", "12.5%", "12.5 %", "'\"0.125\"'", "125e-3"})
    void aTimedLossIsDescribedWithEverySpellingOfItsProbability(String probability) {
        Sweep sweep = read("faults: {fault: loss, from: 20m, probability: " + probability + "}");
        String line = sweep.faultEffects().get(0).summary();
        assertTrue(line.endsWith("lost 12.5 % of their messages"), line);
    }

    @Test
    void aDurationThatCannotBeFittedStaysAndGetsANote() {
        Sweep sweep = read("faults: {fault: loss, from: 239990h, until: 239999.5h}");
        assertEquals("10m-239991h", periods(sweep));
        assertTrue(sweep.notes().stream().map(Note::kind).anyMatch(NoteKind.DIFFERENT_RUNS::equals));
    }

    private static String advice(Sweep sweep, NoteKind kind) {
        return sweep.notes().stream()
                .filter(note -> note.kind() == kind)
                .map(note -> note.remedy().settings().toString())
                .collect(Collectors.joining());
    }
}
