package egoist.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.runtime.ClockWatch;
import egoist.node.runtime.WallClock;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Tests a node's time when its machine is suspended or its clock is set. */
class WallClockTest {
    private static final long START = Instant.parse("2026-03-01T12:00:00Z").toEpochMilli();

    private long wallMillis = START;
    private long nanos = 77;
    private final WallClock clock = TestClock.of(() -> wallMillis, 0, () -> nanos);
    private final ClockWatch watch = new ClockWatch(clock);

    private void pass(int seconds) {
        wallMillis += seconds * 1000L;
        nanos += seconds * 1_000_000_000L;
    }

    @Test
    void aMachineThatSleptKnowsTheTimeAtOnce() {
        pass(10);
        assertNull(watch.poll(), "a busy machine looks late");
        pass(1);
        wallMillis += 3_600_000;
        assertTrue(String.valueOf(watch.poll()).contains("3600 s"));
        assertEquals(wallMillis, clock.comparedMillis());
        assertEquals((START + 11_000) * 1000, clock.micros(), "its own time neither jumps nor goes back");
        assertEquals(START, clock.bornMillis());
    }

    @Test
    void aWrongClockIsIgnoredIfOtherNodesDisagree() {
        wallMillis -= 3_600_000;
        assertNotNull(watch.poll());
        clock.compare(START + 30);
        assertEquals(START, clock.comparedMillis());
        clock.compare(START - 3_600_000);
        assertEquals(START - 3_600_000, clock.comparedMillis(), "now they are of another opinion");
    }

    @Test
    void aMachineWithoutAClockOfItsOwnGetsTheTimeLater() {
        wallMillis = 5000;
        WallClock early = TestClock.of(() -> wallMillis, 0, () -> nanos);
        pass(60);
        wallMillis = START;
        assertEquals(START, early.comparedMillis());
        assertTrue(early.latestMicros() >= START * 1000, "records of others are not from the future");
        assertTrue(Math.abs(early.bornMillis() - START) <= 60_000, "it did not start in 1970");
    }

    @Test
    void sleepsAddUpAlsoAfterTheClockWasSetBack() {
        pass(10);
        assertEquals(0, clock.sleptMicros());
        for (long jump : new long[] {20_000, -3_600_000, 30_000}) {
            wallMillis += jump;
            assertNotNull(watch.poll());
        }
        assertEquals(50_000_000, clock.sleptMicros());
    }
}
