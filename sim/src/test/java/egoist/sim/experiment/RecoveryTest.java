package egoist.sim.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.sim.measure.Measured;
import egoist.sim.measure.internal.RecoveryMeasures;
import egoist.sim.result.ResultColumn;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the missing paths and the times to recover with values that follow from the scenario alone. */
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

    @TempDir
    Path folder;

    private static void assertMeasures(double worst, double seconds, int unrecovered, List<Measured> measures) {
        assertEquals(worst, OneCell.value(measures, RecoveryMeasures.WORST), 1e-9);
        assertEquals(seconds, OneCell.value(measures, RecoveryMeasures.RECOVERY), 1e-9);
        assertEquals(unrecovered, OneCell.value(measures, RecoveryMeasures.UNRECOVERED));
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
                    Replication run = OneCell.of(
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
                OneCell.of(folder, MESH, "faults=[" + faults + "]").run().measures());
    }

    /** A series lists seconds and shares. The last baseline has the mean 0.02 and the deviation 0.04, so its level is 0.1. */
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
            beyond the tolerance  | crash                  | 100=0 180=.1 200=.5 220=0 240=.11      | .5 | 200 | 1
            a dip at the end      | crash                  | 100=0 180=.1 200=.5 399=.09            | .5 | 200 | 1
            a quick return        | crash, until: 300s     | 100=0 200=.1 205=0 300=.6 301=0        | .1 |   5 | 0
            a slow return         | crash, until: 300s     | 100=0 200=.1 205=0 300=.6 340=0        | .6 |  40 | 0
            a failed return       | crash, until: 300s     | 100=0 200=.1 205=0 300=.6              | .6 | 100 | 1
            a rolling restart     | crash, until: 300s}, {fault: crash, from: 302s | 100=0 302=.3 304=0 | .3 | 2 | 0
            """)
    void aRecoveryMustLast(String name, String fault, String shares, double worst, int seconds, int unrecovered) {
        assertMeasures(worst, seconds, unrecovered, measures("from: 200s, fault: " + fault, shares));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            crash                           | 0=1 3=0 200=.2 207=0           | .2 |  7
            cut                             | 0=1 3=.5 210=0                 | .5 | 10
            crash}, {fault: crash, from: 50s | 0=1 3=0 50=.4 70=0 200=.2 207=0 | .4 | 20
            """)
    void theStartOfTheOverlayIsNoOutage(String fault, String shares, double worst, int seconds) {
        assertMeasures(worst, seconds, 0, measures("until: 200s, fault: " + fault, shares));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1ms", "1s", "10s", "59s"})
    void aLastingPartitionOfAFormingOverlayNeverRecovers(String from) {
        Replication run = OneCell.of(
                        folder, MESH, "join-over=1m; faults={fault: partition, peers: 50%, from: " + from + "}")
                .run();
        assertEquals(1, OneCell.value(run.measures(), RecoveryMeasures.UNRECOVERED));
    }

    @ParameterizedTest
    @ValueSource(strings = {"300s", "301s", "302s", "303s", "304s"})
    void theInstantOfAReturnDoesNotDecideTheWorstShare(String until) {
        Replication run = OneCell.of(
                        folder, MESH, "faults={fault: crash, peers: 30%, from: 250s, until: " + until + "}")
                .run();
        assertMeasures(0, 0, 0, run.measures());
    }

    private List<Measured> measures(String fault, String shares) {
        OneCell study = OneCell.of(folder, MESH, "faults=[{" + fault + "}]");
        OutageSeries series = new OutageSeries();
        for (String check : shares.split(" ", -1)) {
            String[] parts = check.split("=", -1);
            series.add(Long.parseLong(parts[0]) * 1_000_000 + 1, Double.parseDouble(parts[1]));
        }
        return Recovery.of(study.grid().scenario(study.cell()), series, false);
    }
}
