package egoist.node.transport.internal.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BandwidthTableTest {
    private static final int HOUR = 3600;

    private long second;
    private final BandwidthTable table = new BandwidthTable(() -> second * 1_000_000_000, new SplittableRandom(1));

    /** Lets all members answer a ping every 4 s, and returns the bits that are sent to each. */
    private long[] run(int seconds, int members, IntUnaryOperator kbps) {
        long[] bits = new long[members];
        for (long end = second + seconds; second < end; second++) {
            for (int member = (int) (second % 4); member < members; member += 4) {
                table.answered(member);
            }
            table.next().ifPresent(path -> {
                BandwidthSearch search = path.search();
                int packets = new ModelLine(kbps.applyAsInt(path.member), second).run(search);
                table.measured(path, search, packets);
                bits[path.member] += 8L * packets * ModelLine.WIRE_BYTES;
            });
        }
        return bits;
    }

    @ParameterizedTest
    @CsvSource({"1, 5000", "4, 1000", "4, 80000", "50, 5000", "150, 5000"})
    void allMembersAreMeasuredWithinTwoPercentOfTheLine(int members, int kbps) {
        double share = LongStream.of(run(HOUR, members, member -> kbps)).sum() / (1000.0 * kbps * HOUR);
        assertTrue(share > 0.01 && share < 0.02, "share " + share);
        for (int member = 0; member < members; member++) {
            assertEquals(kbps, table.kbps(member), 0.1 * kbps, "member " + member);
        }
    }

    @Test
    void aNarrowMemberGetsOnlyThisNodesPartOfTwoPercent() {
        long[] bits = run(HOUR, 10, member -> member == 0 ? 5000 : 80_000);
        assertTrue(10 * bits[0] < 0.02 * 5e6 * HOUR, bits[0] + " bits");
    }

    @Test
    void newMembersDoNotRenewTheBudget() {
        long bits = 0;
        while (second < HOUR) {
            table.forget(0);
            bits += run(8, 1, member -> 5000)[0];
        }
        assertTrue(bits < 0.02 * 5e6 * HOUR, bits + " bits");
    }

    @Test
    void theEstimateFollowsALineThatChanges() {
        for (int kbps : new int[] {80_000, 5000, 20_000}) {
            run(120, 1, member -> kbps);
            assertEquals(kbps, table.kbps(0), 0.1 * kbps);
        }
    }

    @Test
    void aFailedMeasurementKeepsTheEstimateAndIsPaidFor() {
        run(60, 1, member -> 80_000);
        int before = table.kbps(0);
        int failures = 0;
        for (long end = second + HOUR; second < end; second++) {
            table.answered(0);
            for (BandwidthTable.Path path : table.next().stream().toList()) {
                table.measured(path, path.search(), 100);
                failures++;
            }
        }
        assertEquals(before, table.kbps(0));
        assertTrue(failures > 0 && failures * 100 * 8000.0 < 0.02 * 5e6 * HOUR, failures + " failures");
    }
}
