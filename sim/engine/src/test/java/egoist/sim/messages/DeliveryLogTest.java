package egoist.sim.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.protocol.parameter.Parameters;
import egoist.protocol.random.SplitMix64;
import egoist.sim.group.Membership;
import egoist.sim.measure.Measured;
import egoist.sim.random.SeedStreams;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.descriptive.rank.Percentile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeliveryLogTest {
    private static final long MS = 1_000;

    private static MessageLoad load(Map<String, Object> keys) {
        return MessageLoad.of(new Parameters(MessageLoad.PARAMETERS, keys), MessageLoad.NONE.rule(), 1);
    }

    private static Map<String, Double> measures(DeliveryLog log, long endMicros) {
        return log.finish(endMicros).stream()
                .collect(Collectors.toMap(each -> each.name() + ":" + each.at(), Measured::value));
    }

    /** The longest deadline also tests the limit of the times, which are stored as ints. */
    @Test
    void sharesAreByWeightAndRatesCoverTheTimeOfPublishing() {
        MessageLoad load = load(Map.of("deadline", "30m", "from", "2s", "quantiles", "12.5%"));
        DeliveryLog log = new DeliveryLog(
                load,
                new double[] {5, 1, 6, 1},
                new double[] {0.1, 9, 9, 9},
                peer -> true,
                Membership.NONE,
                1_000 * MS,
                1_803_000 * MS,
                null);
        IntStream.range(0, 4).forEach(peer -> log.joined(peer, 0));
        log.published(0, 1, 0, 2_000 * MS);
        log.sent(0, DeliveryLog.Sent.PAYLOAD, 500, 2_000 * MS);
        log.delivered(1, 0, 1, 0, 2_010 * MS);
        log.delivered(2, 0, 1, 0, 1_801_000 * MS);
        Map<String, Double> measures = measures(log, 1_803_000 * MS);
        assertEquals(7 / 8.0, measures.get("messages-delivered-share:"));
        assertEquals(10, measures.get("messages-p12.5-ms:"));
        assertEquals(1_799_000, measures.get("messages-time-ms:20"));
        assertEquals(1_800_000, measures.get("messages-p90-ms:"));
        assertEquals(1_000, measures.get("messages-bits-per-s:payload"));
        assertEquals(0.04, measures.get("messages-busiest-uplink-share:"), 1e-12);
        assertEquals(0, measures.get("messages-complete-share:"));
    }

    /** Of 100 messages that are published, some never arrive and the others take 10 ms. Another 25 are skipped. */
    @ParameterizedTest
    @CsvSource({"0, 10, , ", "5, 10, 0.05, ", "6, 39.4, , 0.06"})
    void aMeanTimeLeavesOutAFewLostMessages(int lost, double millis, Double leftOut, Double cutOff) {
        double[] ones = {1, 1};
        DeliveryLog log = new DeliveryLog(
                load(Map.of("deadline", "500ms")), ones, ones, peer -> true, Membership.NONE, 0, 200_000 * MS, null);
        log.joined(0, 0);
        log.joined(1, 0);
        IntStream.range(0, 25).forEach(skipped -> log.throttled(0));
        for (int number = 0; number < 100; number++) {
            log.published(0, 1, number, number * 1_000 * MS);
            if (number >= lost) {
                log.delivered(1, 0, 1, number, (number * 1_000 + 10) * MS);
            }
        }
        Map<String, Double> measures = measures(log, 200_000 * MS);

        assertEquals(millis, measures.get("messages-p90-ms:"), 1e-9);
        assertEquals(millis, measures.get("messages-time-ms:90"), 1e-9);
        assertEquals(leftOut, measures.get("messages-lost-share:messages-p90-ms"));
        assertEquals(cutOff, measures.get("messages-cut-off-share:messages-p90-ms"));
        assertEquals((100 - lost) / 125.0, measures.get("messages-delivered-share:"), 1e-12);
        assertEquals((100 - lost) / 125.0, measures.get("messages-complete-share:"), 1e-12);
    }

    /** Peer 0 has half of the weight, and the odd peers have none. */
    @ParameterizedTest
    @CsvSource({"22, 4", "22, 100", "20002, 9000"})
    void peersPublishInProportionToTheirWeights(int peers, int sources) {
        double[] weights = new double[peers];
        Arrays.setAll(weights, peer -> peer == 0 ? peers / 2.0 - 1 : 1 - peer % 2);
        MessageSchedule schedule = new MessageSchedule(
                load(Map.of("rate", 1, "sources", sources)), weights, Membership.NONE, new SeedStreams(1), 0);
        int[] drawn = IntStream.generate(() -> schedule.take(peer -> true))
                .limit(1_000)
                .toArray();
        assertEquals(500, (double) IntStream.of(drawn).filter(peer -> peer == 0).count(), 50);
        assertEquals(0, IntStream.of(drawn).filter(peer -> peer % 2 != 0).count());
        assertEquals(MessageSchedule.NO_SOURCE, schedule.take(peer -> false));
    }

    @Test
    void onlyPeersThatStayUntilTheDeadlineCount() {
        DeliveryLog log = new DeliveryLog(
                load(Map.of("deadline", "500ms")),
                new double[] {1, 1, 1, 1, 1, 1},
                new double[] {1, 1, 1, 1, 1, 1},
                peer -> true,
                Membership.NONE,
                1_000 * MS,
                3_000 * MS,
                null);
        for (int peer = 0; peer < 5; peer++) {
            log.joined(peer, 0);
        }
        log.published(0, 1, 0, 900 * MS);
        log.published(0, 1, 1, 1_000 * MS);
        log.joined(5, 1_001 * MS);
        log.delivered(1, 0, 1, 1, 1_010 * MS);
        log.delivered(2, 0, 1, 1, 1_030 * MS);
        log.delivered(4, 0, 1, 1, 1_040 * MS);
        log.delivered(5, 0, 1, 1, 1_050 * MS);
        log.left(4, 1_400 * MS);
        log.delivered(3, 0, 1, 1, 1_501 * MS);

        // The source of the second message crashes, so that it counts for the share but not for the times.
        log.published(1, 1, 0, 2_000 * MS);
        log.left(1, 2_001 * MS);
        log.missed(2, 1, 1, 0, 3, 2_100 * MS);
        Map<String, Double> measures = measures(log, 3_000 * MS);

        assertEquals(2, measures.get("messages-published:all"));
        assertEquals(2 / 7.0, measures.get("messages-delivered-share:"));
        assertEquals(2 / 3.0, measures.get("messages-delivered-share:surviving-sources"));
        assertEquals(1 / 7.0, measures.get("messages-gap-share:all"));
        assertEquals(30, measures.get("messages-p50-ms:"));
        assertEquals(500, measures.get("messages-p90-ms:"));
    }

    @Test
    void theHistogramIsWithinTwoThousandthsOfTheExactPercentiles() {
        SplitMix64 random = new SplitMix64(1);
        double[] times = new double[999];
        Arrays.setAll(times, i -> random.nextInt(1 << random.nextInt(1, 31)));
        TimeHistogram histogram = new TimeHistogram();
        Arrays.stream(times).forEach(time -> histogram.add((int) time));
        Percentile exact = new Percentile().withEstimationType(Percentile.EstimationType.R_1);
        for (int percent = 1; percent <= 100; percent++) {
            double expected = exact.evaluate(times, percent) / MS;
            assertEquals(expected, histogram.millis(percent), expected * 0.002);
        }
    }
}
