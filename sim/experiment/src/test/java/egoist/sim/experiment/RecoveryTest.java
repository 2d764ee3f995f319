package egoist.sim.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.Effort;
import egoist.sim.measure.Measured;
import egoist.sim.measure.RecoveryMeasures;
import egoist.sim.result.ResultColumn;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the missing paths and the times to recover with values that follow from the scenario alone. */
@Tag("slow")
class RecoveryTest {
    /** Ten peers have all 90 links, and take far longer than a fault of 20 s to notice anything. */
    private static final String MESH = """
            mode: protocol
            peers: 10
            k: 9
            seeds: 1
            policies: [full-mesh]
            join-over: 1s
            warmup: 200s
            duration: 400s
            protocol: {keep-alive: 60s, ping-timeout: 30s}
            """;

    /** Faults that need not cut a path. The first {@link #SLIGHT} cannot. */
    private static final List<String> HARMLESS = List.of(
            "slow, by: 1ms",
            "reorder, by: 100ms",
            "duplicate",
            "drift",
            "loss, probability: 0.01",
            "crash, peers: 0%",
            "pause, peers: 0 peers",
            "slow, by: 1s",
            "loss, probability: 0.1",
            "cut, peers: 4, to: 5",
            "hidden, peers: 4-5",
            "crash, peers: 9");

    private static final int SLIGHT = 7;

    @TempDir
    Path folder;

    private static void assertMeasures(double worst, double seconds, int unrecovered, List<Measured> measures) {
        assertEquals(worst, OneSimulation.value(measures, RecoveryMeasures.WORST), 1e-9);
        assertEquals(seconds, OneSimulation.value(measures, RecoveryMeasures.RECOVERY), 1e-9);
        assertEquals(unrecovered, OneSimulation.value(measures, RecoveryMeasures.UNRECOVERED));
    }

    /** Three peers have 6 pairs among themselves, and 21 to and 21 from the others. With {@code direct}, no peer relays. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            partition              | 42 | 42
            cut                    | 27 | 27
            cut, to: 3-9           | 21 | 21
            cut, to: 3-4           |  0 |  6
            pause                  | 48 | 48
            loss, probability: 1   | 27 | 27
            loss, probability: 0.1 |  0 |  0
            hidden                 |  0 |  6
            slow                   |  0 |  0
            reorder                |  0 |  0
            duplicate              |  0 |  0
            drift                  |  0 |  0
            """)
    void anOutageCountsFromItsStartAlthoughNobodyNoticesIt(String fault, int relayed, int direct) {
        Map.of(
                        "protocol.view=full",
                        relayed,
                        "protocol.view=partial; policies=k-closest",
                        relayed,
                        "policies=direct",
                        direct)
                .forEach((variant, pairs) -> {
                    SimulationResult run = OneSimulation.of(
                                    folder,
                                    MESH,
                                    "faults={from: 250s, until: 270s, peers: 0-2, fault: " + fault + "}; " + variant)
                            .run();
                    assertEquals(pairs / 90.0 * 20 / 200, run.value(ResultColumn.UNREACHABLE_SHARE), 1e-12, variant);
                    assertMeasures(pairs / 90.0, 0, 0, run.measures());
                });
    }

    /** In the last case, the only open peer crashes, and the hidden ones have no path left. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {fault: pause, peers: 30%, from: 150s, until: 170s}                 | 48 |   0 | 0
            {fault: pause, peers: 30%, from: 250s, until: 250001ms}             | 48 |   0 | 0
            {fault: partition, peers: 30%, from: 250s}                          | 42 | 150 | 1
            {fault: crash, peers: 30%, from: 250s}                              |  0 |   0 | 0
            {fault: crash, from: 250s}                                          | 90 | 150 | 1
            {fault: hidden, peers: 1-9}, {fault: crash, peers: busiest 10%, from: 300s} | 90 | 100 | 1
            """)
    void everyFaultIsSeenWheneverItHappens(String faults, int pairs, int seconds, int unrecovered) {
        assertMeasures(
                pairs / 90.0,
                seconds,
                unrecovered,
                OneSimulation.of(folder, MESH, "faults=[" + faults + "]").run().measures());
    }

    /** A series lists seconds and shares. A share that rose to 0.1 before the fault has the level 0.12. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            from a crash          | crash, until: 300s     | 100=0 200=.5 212=.1 230=0 300=.6 320=0 | .6 |  30 | 0
            from the end of a cut | cut, until: 220s       | 100=0 200=.5 230=0                     | .5 |  10 | 0
            links close late      | cut, until: 220s       | 100=0 200=.5 220=0 224=.1 226=0        | .5 |   6 | 0
            a brief later outage  | crash                  | 100=0 200=.5 210=0 300=.1 303=0        | .5 |  10 | 0
            a relapse             | crash                  | 100=0 200=.5 210=0 240=.1 270=0        | .5 |  70 | 0
            a late split          | crash                  | 100=0 240=.1                           | .1 | 200 | 1
            split before          | crash                  | 100=.9 150=.2 200=.5 210=.3 215=.2     | .5 |  15 | 0
            the longest of two    | crash}, {fault: crash, from: 300s | 100=0 200=.5 240=0 300=.2 325=0 | .5 | 40 | 0
            within the tolerance  | crash                  | 100=0 180=.1 200=.5 220=.09 300=.2 340=0 | .5 | 20 | 0
            beyond the tolerance  | crash                  | 100=0 180=.1 200=.5 220=0 240=.13      | .5 | 200 | 1
            healed before         | crash                  | 100=.7 120=.8 180=0 200=.85 215=.74    | .85 | 200 | 1
            partly healed before  | crash                  | 100=.7 120=.8 150=.45 200=.85 215=.6   | .85 | 200 | 1
            a brief outage before | crash                  | 100=0 197=.5 200=.5 215=.4 230=0       | .5 |  30 | 0
            an open relapse       | crash}, {fault: crash, from: 380s | 100=0 380=.5 383=0 396=.7   | .7 |  20 | 1
            a dip at the end      | crash                  | 100=0 180=.1 200=.5 399=.09            | .5 | 200 | 1
            a slow return         | crash, until: 300s     | 100=0 200=.1 205=0 370=.6 385=0        | .6 |  85 | 0
            a failed return       | crash, until: 300s     | 100=0 200=.1 205=0 370=.6              | .6 | 100 | 1
            a much later outage   | crash                  | 100=0 200=.5 210=0 350=.6 380=0        | .5 |  10 | 0
            a second wave         | crash}, {fault: crash, from: 210s | 100=0 200=.2 210=.5 240=0   | .5 |  30 | 0
            a wave without a cut  | crash}, {fault: crash, from: 210s | 100=0 200=.5 240=0          | .5 |  40 | 0
            a cut within a cut    | cut, until: 300s}, {fault: cut, from: 220s, until: 230s | 100=0 200=.5 318=0 | .5 | 18 | 0
            a cut that takes over | cut, until: 250s}, {fault: cut, from: 220s, until: 300s | 100=0 200=.5 318=0 | .5 | 18 | 0
            healed before its end | hidden, until: 380s    | 100=0 200=.5 230=0                     | .5 |  30 | 0
            from the end of a loss | loss, until: 300s     | 100=0 208=.2 250=.4 312=0              | .4 |  12 | 0
            a lasting loss        | loss                   | 100=0 380=.2                           | .2 |  20 | 1
            a rolling restart     | crash, until: 300s}, {fault: crash, from: 302s | 100=0 302=.3 304=0 | .3 | 2 | 0
            """)
    void aRecoveryMustLast(String name, String fault, String shares, double worst, int seconds, int unrecovered) {
        assertMeasures(worst, seconds, unrecovered, measures("from: 200s, fault: " + fault, shares));
    }

    /** Before the fault, churn cuts most paths for a tenth of the time, or the overlay heals. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            crash | 100=0 150=.8 155=0 190=.8 195=0 200=.5 210=.4 | .5 | 200 | 1
            crash | 100=0 150=.8 155=0 190=.8 195=0 200=.5 210=0  | .5 |  10 | 0
            crash | 100=.8 160=0 200=.5 210=.4                    | .5 | 200 | 1
            loss  | 100=0 150=.8 155=0 190=.8 195=0 220=.4        | .4 | 180 | 1
            """)
    void underChurnALastingOutageIsNoRecovery(String fault, String shares, double worst, int seconds, int unrecovered) {
        assertMeasures(worst, seconds, unrecovered, measures("from: 200s, fault: " + fault, shares, 400, true));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            crash                           | 0=1 3=0 270=.2 277=0           | .2 | 77
            cut                             | 0=1 3=.5 210=0                 | .5 | 10
            crash}, {fault: crash, from: 50s | 0=1 3=0 50=.4 70=0 210=.2 217=0 | .4 | 20
            """)
    void theStartOfTheOverlayIsNoOutage(String fault, String shares, double worst, int seconds) {
        assertMeasures(worst, seconds, 0, measures("until: 200s, fault: " + fault, shares));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1ms", "1s", "10s", "59s"})
    void aLastingPartitionOfAFormingOverlayNeverRecovers(String from) {
        SimulationResult run = OneSimulation.of(
                        folder, MESH, "join-over=1m; faults={fault: partition, peers: 50%, from: " + from + "}")
                .run();
        assertEquals(1, OneSimulation.value(run.measures(), RecoveryMeasures.UNRECOVERED));
    }

    @Test
    void aStudyOfAFewSecondsSeesItsFault() {
        String study =
                "protocol.epoch=1s; warmup=4s; duration=9s; sample=1s; faults={fault: partition, peers: 0-2, from: 6s, until: 7s}";
        assertMeasures(
                42 / 90.0, 0, 0, OneSimulation.of(folder, MESH, study).run().measures());
    }

    @ParameterizedTest
    @ValueSource(strings = {"300s", "301s", "302s", "303s", "304s"})
    void theInstantOfAReturnDoesNotDecideTheWorstShare(String until) {
        SimulationResult run = OneSimulation.of(
                        folder, MESH, "faults={fault: crash, peers: 30%, from: 250s, until: " + until + "}")
                .run();
        assertMeasures(0, 0, 0, run.measures());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFaultThatCutsNoPathChangesNothing(boolean churn) {
        Random random = new Random(1);
        for (int round = 0; round < Effort.cases(60, 2000); round++) {
            String real =
                    "fault: " + (round % 2 == 0 ? "crash" : "partition, until: 240s") + ", peers: 0-2, from: 200s";
            String shares = outage(random, churn);
            // Under churn, a fault that could cut paths cannot be distinguished from the departures that do.
            String kind = HARMLESS.get(random.nextInt(churn ? SLIGHT : HARMLESS.size()));
            int from = random.nextInt(churn ? 0 : 100, 390);
            String both = real + "}, {fault: " + kind + ", from: " + from + "s, until: "
                    + (from + random.nextInt(1, 200)) + "s";
            assertEquals(measures(real, shares, 400, churn), measures(both, shares, 400, churn), both + ", " + shares);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void runningLongerChangesNothing(boolean churn) {
        Random random = new Random(2);
        for (int round = 0; round < Effort.cases(30, 1000); round++) {
            String fault = "fault: "
                    + List.of("crash", "pause, until: 240s", "hidden, until: 500s")
                            .get(round % 3) + ", peers: 0-2, from: 200s";
            String shares = outage(random, churn);
            int later = random.nextInt(530, 800);
            assertEquals(
                    measures(fault, shares, 450, churn).subList(0, 4),
                    measures(fault, shares + " " + later + "=.9 " + (later + 30) + "=0", 900, churn)
                            .subList(0, 4),
                    fault + ", " + shares);
        }
    }

    /** Returns an outage that starts at 200 s and ends between 245 s and 280 s. Churn adds brief ones before and after it. */
    private static String outage(Random random, boolean churn) {
        int end = random.nextInt(245, 280);
        StringBuilder shares = new StringBuilder("100=0");
        for (int second = 101; second < 400; second++) {
            if (second == 200) {
                shares.append(" 200=.5 " + (end - 4) + "=.3 " + end + "=0");
            } else if (churn && (second < 195 || second > end) && random.nextInt(25) == 0) {
                shares.append(" " + second + "=.1 " + (second + 2) + "=0");
                second += 2;
            }
        }
        return shares.toString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"churn=none", "churn={model: exponential, session: 3m, absence: 30s}"})
    void aSimulationKeepsItsFiguresWithALongerRunAndALaterDelay(String churn) {
        String study = churn
                + "; peers=16; k=2; policies=k-random; protocol={}; faults=[{fault: crash, peers: 40%, from: 200s}";
        List<Measured> brief = OneSimulation.of(folder, MESH, study + "]").run().measures();
        List<Measured> longer = OneSimulation.of(
                        folder, MESH, study + ", {fault: slow, by: 1ms, from: 500s}]; duration=900s")
                .run()
                .measures();
        assertTrue(OneSimulation.value(brief, RecoveryMeasures.RECOVERY) > 0);
        assertMeasures(
                OneSimulation.value(brief, RecoveryMeasures.WORST),
                OneSimulation.value(brief, RecoveryMeasures.RECOVERY),
                0,
                longer);
    }

    /** The common draw gives the smaller share only peers that have crashed. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "partition, peers: 20%, from: 202s, until: 300s",
                "pause, peers: 2 peers, from: 201s, until: 203s",
                "pause, peers: 2 peers, from: 200s, until: 203s",
                "cut, to: 20%, from: 202s"
            })
    void aFaultOnCrashedPeersChangesNothing(String fault) {
        assertChangesNothingAfterACrash("40%", fault);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0-6", "7-15"})
    void aPartitionBetweenTheCrashedPeersAndTheOthersChangesNothing(String side) {
        assertChangesNothingAfterACrash("0-6", "partition, peers: " + side + ", from: 202s, until: 300s");
    }

    private void assertChangesNothingAfterACrash(String crashed, String fault) {
        String study = "peers=16; k=2; policies=k-random; protocol={}; faults=[{fault: crash, peers: " + crashed
                + ", from: 200s}";
        List<Measured> alone = OneSimulation.of(folder, MESH, study + "]").run().measures();
        assertTrue(
                OneSimulation.value(alone, RecoveryMeasures.RECOVERY) > 3,
                "the second fault must start before the recovery");
        assertMeasures(
                OneSimulation.value(alone, RecoveryMeasures.WORST),
                OneSimulation.value(alone, RecoveryMeasures.RECOVERY),
                0,
                OneSimulation.of(folder, MESH, study + ", {fault: " + fault + "}]")
                        .run()
                        .measures());
    }

    @ParameterizedTest
    @ValueSource(strings = {"crashes: 0}", "crashes: 1}", "crashes: 0.5}; path-check=200ms; protocol={defaults: node}"})
    void aFullMeshLosesNoPathHoweverItsPeersComeAndGo(String variant) {
        for (int seed = 0; seed < Effort.cases(2, 30); seed++) {
            SimulationResult run = OneSimulation.of(
                            folder,
                            MESH,
                            "seed=" + seed
                                    + "; protocol={}; faults=[{fault: crash, peers: 30%, from: 250s, until: 251s},"
                                    + " {fault: crash, peers: 2 peers, from: 251s, until: 300s}];"
                                    + " churn={model: exponential, session: 60s, absence: 10s, " + variant)
                    .run();
            assertTrue(run.value(ResultColumn.UNREACHABLE_SHARE) > 0, "newcomers still count in the means");
            assertEquals(
                    List.of(),
                    run.measures().stream()
                            .filter(each -> each.name().equals(RecoveryMeasures.SERIES) && each.value() > 0)
                            .toList(),
                    "seed " + seed);
            assertMeasures(0, 0, 0, run.measures());
        }
    }

    @ParameterizedTest
    @CsvSource({"0s, 1s, false", "30s, 1s, false", "100s, 1s, true", "300s, 30s, false", "300s, 10s, true"})
    void underChurnTheFiguresNeedABaseline(String from, String check, boolean given) {
        OneSimulation study = OneSimulation.of(
                folder,
                MESH,
                "churn=exponential; path-check=" + check + "; faults={fault: slow, by: 1ms, until: 350s, from: " + from
                        + "}");
        assertEquals(
                given, study.run().measures().stream().anyMatch(each -> RecoveryMeasures.ALL.contains(each.name())));
    }

    private List<Measured> measures(String fault, String shares) {
        return measures(fault, shares, 400, false);
    }

    private List<Measured> measures(String fault, String shares, int seconds, boolean churn) {
        OneSimulation study = OneSimulation.of(folder, MESH, "faults=[{" + fault + "}]; duration=" + seconds + "s");
        OutageSeries series = new OutageSeries();
        for (String check : shares.split(" ", -1)) {
            String[] parts = check.split("=", -1);
            series.add(Long.parseLong(parts[0]) * 1_000_000 + 1, Double.parseDouble(parts[1]), 10);
        }
        return Recovery.of(study.grid().scenario(study.simulation()), series, churn);
    }
}
