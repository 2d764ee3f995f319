package egoist.sim.messages.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.protocol.random.SplitMix64;
import egoist.sim.group.internal.Membership;
import egoist.sim.measure.Measured;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.commons.math3.stat.descriptive.rank.Percentile;
import org.junit.jupiter.api.Test;

class DeliveryLogTest {
    private static final long MS = 1_000;

    @Test
    void onlyPeersThatStayUntilTheDeadlineCount() {
        DeliveryLog log = new DeliveryLog(6, Membership.NONE, 1_000 * MS, 500 * MS);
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
        Map<String, Double> measures = log.finish(3_000 * MS).stream()
                .collect(Collectors.toMap(each -> each.name() + ":" + each.at(), Measured::value));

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
        Histogram histogram = new Histogram();
        Arrays.stream(times).forEach(time -> histogram.add((int) time));
        Percentile exact = new Percentile().withEstimationType(Percentile.EstimationType.R_1);
        for (int percent = 1; percent <= 100; percent++) {
            double expected = exact.evaluate(times, percent) / MS;
            assertEquals(expected, histogram.millis(percent), expected * 0.002);
        }
    }
}
