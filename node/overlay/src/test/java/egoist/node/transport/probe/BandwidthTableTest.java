package egoist.node.transport.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class BandwidthTableTest {
    private static final int HOUR = 3600;

    private long second;
    private final BandwidthTable table = new BandwidthTable(() -> second * 1_000_000_000, new SplittableRandom(1));

    /** The members that were measured, in order. */
    private final List<Integer> readings = new ArrayList<>();

    private int queuePackets = 1000;
    private long busyUntil;

    /** Lets all members answer a ping every 4 s, and returns the bits that are sent to each. */
    private long[] run(int seconds, int members, IntUnaryOperator kbps) {
        long[] bits = new long[members];
        for (long end = second + seconds; second < end; second++) {
            for (int member = (int) (second % 4); member < members; member += 4) {
                table.answered(member);
            }
            table.next().filter(path -> second >= busyUntil).ifPresent(path -> {
                BandwidthSearch search = table.search(path);
                int rate = kbps.applyAsInt(path.member);
                ModelLine line = new ModelLine(rate, second);
                line.queuePackets = queuePackets;
                int packets = line.run(search);
                busyUntil = second + 8L * Math.min(packets, queuePackets) * ModelLine.WIRE_BYTES / 1000 / rate;
                readings.add(path.member);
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

    @ParameterizedTest
    @CsvSource({"1, 128", "1, 64", "3, 128", "8, 64"})
    void aNewcomerDoesNotWaitForTheDebtOfNarrowMembers(int narrow, int kbps) {
        IntUnaryOperator rates = member -> member < narrow ? kbps : 80_000;
        run(30 * narrow, narrow, rates);
        run(15, narrow + 1, rates);
        assertTrue(table.kbps(narrow) > 10 * kbps, table.kbps(narrow) + " kbit/s");
    }

    @Test
    void measuringResumesWhenANewcomerShowsThatTheOwnLineIsWide() {
        IntUnaryOperator rates = member -> member == 0 ? 64 : 80_000;
        run(60, 1, rates);
        run(90, 2, rates);
        assertTrue(readings.stream().filter(member -> member == 1).count() >= 3, readings.toString());
    }

    /** Runs until a member that passes the test has been measured, and returns it. */
    private int runUntilMeasured(int members, IntUnaryOperator kbps, IntPredicate wanted) {
        for (long end = second + HOUR; second < end; ) {
            readings.clear();
            run(1, members, kbps);
            if (!readings.isEmpty() && wanted.test(readings.get(0))) {
                return readings.get(0);
            }
        }
        return fail("no measurement in an hour");
    }

    private void assertEstimates(int members, IntUnaryOperator kbps) {
        for (int member = 0; member < members; member++) {
            int truth = kbps.applyAsInt(member);
            assertEquals(truth, table.kbps(member), 0.15 * truth, "member " + member + " at " + second + " s");
        }
    }

    static Stream<Arguments> changes() {
        return Stream.of(1, 2, 3, 10, 50)
                .flatMap(members -> Stream.of(
                        Arguments.of(members, 80_000, 1000, 1000),
                        Arguments.of(members, 80_000, 1000, 12),
                        Arguments.of(members, 80_000, 5000, 60),
                        Arguments.of(members, 10_000, 5000, 1000)));
    }

    @ParameterizedTest
    @MethodSource("changes")
    @Tag("slow")
    void theEstimateFollowsALineThatChanges(int members, int high, int low, int queue) {
        run(60 + 40 * members, members, member -> high);
        queuePackets = queue;
        runUntilMeasured(members, member -> low, member -> true);
        run(15, members, member -> low);
        assertEstimates(members, member -> low);
        run(HOUR / 2, members, member -> low);
        assertEstimates(members, member -> low);

        queuePackets = 1000;
        int first = runUntilMeasured(members, member -> high, member -> true);
        run(5, members, member -> high);
        assertEquals(high, table.kbps(first), 0.15 * high);
        run(60 + 30 * members, members, member -> high);
        assertEstimates(members, member -> high);
    }

    @ParameterizedTest
    @MethodSource("changes")
    @Tag("slow")
    void theBudgetHoldsInTheHourAfterAFall(int members, int high, int low, int queue) {
        run(60 + 40 * members, members, member -> high);
        queuePackets = queue;
        double share = LongStream.of(run(HOUR, members, member -> low)).sum() / (1000.0 * low * HOUR);
        assertTrue(share < 0.02, "share " + share);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10, 50})
    void readingsThatRarelyAgreeKeepToTheBudget(int members) {
        SplittableRandom noise = new SplittableRandom(members);
        long bits = LongStream.of(run(HOUR, members, member -> noise.nextInt(1000, 5000)))
                .sum();
        assertTrue(bits < 0.02 * 5e6 * HOUR, bits + " bits");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 10, 50})
    void aMemberThatCollapsesNeitherLowersNorDelaysTheOthers(int members) {
        run(60 + 20 * members, members, member -> 80_000);
        IntUnaryOperator kbps = member -> member == 0 ? 400 : 80_000;
        runUntilMeasured(members, kbps, member -> member == 0);
        run(20, members, kbps);
        assertEstimates(members, kbps);
        readings.clear();
        run(30 + 15 * members, members, kbps);
        assertEquals(
                members - 1,
                readings.stream().filter(member -> member > 0).distinct().count());
    }

    @Test
    void aMemberThatHasNotFallenWithTheOthersGetsItsRateBack() {
        run(300, 10, member -> 80_000);
        IntUnaryOperator kbps = member -> member == 0 ? 80_000 : 20_000;
        run(300, 10, kbps);
        assertEstimates(10, kbps);
    }

    @ParameterizedTest
    @CsvSource({"1, 376", "5, 2500", "10, 376", "10, 20000"})
    void aFalseFirstReadingIsCorrectedAtOnce(int members, int reading) {
        runUntilMeasured(members, member -> reading, member -> true);
        run(6 + 3 * members, members, member -> 5000);
        assertEstimates(members, member -> 5000);
    }

    @Test
    void aDisturbedStartIsCorrectedWithinAMinute() {
        run(20, 5, member -> 2500);
        run(60, 5, member -> 5000);
        assertEstimates(5, member -> 5000);
    }

    @Test
    void oneFalseReadingChangesNoEstimateAndDelaysNoMeasurement() {
        run(300, 10, member -> 80_000);
        runUntilMeasured(10, member -> 376, member -> true);
        assertEstimates(10, member -> 80_000);
        run(20, 10, member -> 80_000);
        readings.clear();
        run(180, 10, member -> 80_000);
        assertEquals(10, readings.stream().distinct().count());
    }

    @Test
    void aFailedMeasurementKeepsTheEstimateAndIsPaidFor() {
        run(60, 1, member -> 80_000);
        int before = table.kbps(0);
        int failures = 0;
        for (long end = second + HOUR; second < end; second++) {
            table.answered(0);
            for (BandwidthTable.Path path : table.next().stream().toList()) {
                table.measured(path, table.search(path), 100);
                failures++;
            }
        }
        assertEquals(before, table.kbps(0));
        assertTrue(failures > 0 && failures * 100 * 8000.0 < 0.02 * 5e6 * HOUR, failures + " failures");
    }
}
