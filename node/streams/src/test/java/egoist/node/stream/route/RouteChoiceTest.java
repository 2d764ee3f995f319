package egoist.node.stream.route;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.identity.GlobalId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks that a relay is chosen only if it is predicted to save 10% and 5 ms, and three consecutive measurements
 * confirm that.
 */
class RouteChoiceTest {
    private static final GlobalId NEAR = new GlobalId(1, 1);
    private static final GlobalId FAR = new GlobalId(2, 2);
    private static final Route BY_NEAR = Route.via(NEAR);
    private static final Route BY_FAR = Route.via(FAR);

    private final RouteChoice choice = new RouteChoice();
    private long now = TimeUnit.HOURS.toNanos(1);

    private static long ms(double millis) {
        return (long) (millis * 1e6);
    }

    private RouteChoice.Outcome measured(Route route, double millis) {
        now += TimeUnit.SECONDS.toNanos(1);
        return choice.measured(route, ms(millis), now);
    }

    private void promise(double near, double far) {
        choice.promise(Map.of(NEAR, ms(near), FAR, ms(far)));
    }

    @ParameterizedTest
    @CsvSource({"90, 100, true", "91, 100, false", "35, 40, true", "36, 40, false", "4, 8, false", "100, 90, false"})
    void aChangeNeedsTenPercentAndFiveMilliseconds(double shorter, double longer, boolean worth) {
        assertEquals(worth, RouteChoice.isWorthIt(ms(shorter), ms(longer)));
    }

    @Test
    void aRelayIsChosenAfterThreeBetterMeasurements() {
        measured(Route.DIRECT, 100);
        promise(60, 80);
        assertEquals(NEAR, choice.candidate(relay -> true));
        assertTrue(choice.isProving());
        assertEquals(RouteChoice.Outcome.NOTHING, measured(BY_NEAR, 61));
        assertEquals(RouteChoice.Outcome.NOTHING, measured(BY_NEAR, 61));
        assertEquals(RouteChoice.Outcome.NOTHING, measured(BY_NEAR, 97), "once not");
        assertEquals(RouteChoice.Outcome.NOTHING, measured(BY_NEAR, 61));
        assertEquals(RouteChoice.Outcome.NOTHING, measured(BY_NEAR, 61));
        assertEquals(Route.DIRECT, choice.current());
        assertEquals(RouteChoice.Outcome.CHANGED, measured(BY_NEAR, 61));
        assertEquals(BY_NEAR, choice.current());
        assertEquals(List.of(BY_NEAR, Route.DIRECT), choice.inOrder());
    }

    @Test
    void aWrongPredictionIsNoticed() {
        measured(Route.DIRECT, 100);
        promise(60, 80);
        choice.candidate(relay -> true);
        measured(BY_NEAR, 120);
        measured(BY_NEAR, 120);
        assertEquals(RouteChoice.Outcome.BROKEN_PROMISE, measured(BY_NEAR, 120));
        assertEquals(Route.DIRECT, choice.current());
        assertEquals(FAR, choice.candidate(relay -> !relay.equals(NEAR)));
        assertTrue(choice.isProving(), "the next one may");
    }

    /**
     * Load on the machine can lengthen measured round trips but never shorten them, so slow measurements must not
     * cause a route change or a penalty for a relay.
     */
    @Test
    void aBusyMachineNeitherTakesNorBlamesARelay() {
        measured(Route.DIRECT, 100);
        promise(60, 80);
        choice.candidate(relay -> true);
        for (double late : new double[] {150, 61, 120, 170, 130, 61, 61, 140}) {
            assertEquals(RouteChoice.Outcome.NOTHING, measured(BY_NEAR, late));
            assertTrue(choice.isProving());
        }
        for (int i = 0; i < 2; i++) {
            measured(Route.DIRECT, 150);
            assertEquals(RouteChoice.Outcome.NOTHING, measured(BY_NEAR, 95), "the direct way can do 100");
        }
    }

    @Test
    void anUnpromisingRelayIsKeptReadyButMeasuredRarely() {
        measured(Route.DIRECT, 100);
        promise(95, 120);
        assertEquals(NEAR, choice.candidate(relay -> true));
        assertFalse(choice.isProving());
        assertEquals(RouteChoice.Outcome.NOTHING, measured(BY_NEAR, 120));
        measured(BY_NEAR, 120);
        assertEquals(RouteChoice.Outcome.NOTHING, measured(BY_NEAR, 120), "it promised nothing");
        promise(1000, 1000);
        assertNull(choice.candidate(relay -> false));
    }

    @Test
    void theCandidateStaysUnlessAnotherIsClearlyBetter() {
        measured(Route.DIRECT, 100);
        promise(95, 96);
        assertEquals(NEAR, choice.candidate(relay -> true));
        promise(95, 92);
        assertEquals(NEAR, choice.candidate(relay -> true));
        assertEquals(FAR, choice.candidate(relay -> !relay.equals(NEAR)));
        promise(85, 95);
        assertEquals(NEAR, choice.candidate(relay -> true), "a tenth shorter");
        promise(91, 88);
        assertEquals(FAR, choice.candidate(relay -> true), "it may be worth a change of way");
    }

    /** Each new candidate costs a handshake, which takes as many bytes as 15 minutes of pings. */
    @Test
    void aLatePingOnTheRouteInUseKeepsTheCandidate() {
        measured(Route.DIRECT, 100);
        promise(99, 100);
        assertEquals(NEAR, choice.candidate(relay -> true));
        promise(101, 98);
        measured(Route.DIRECT, 111);
        assertEquals(NEAR, choice.candidate(relay -> true));
        measured(Route.DIRECT, 111);
        measured(Route.DIRECT, 111);
        assertEquals(FAR, choice.candidate(relay -> true), "the route has really become longer");
    }

    @Test
    void aLatePingOnTheRouteInUseBlamesNoRelay() {
        measured(Route.DIRECT, 100);
        promise(100, 120);
        choice.candidate(relay -> true);
        measured(BY_NEAR, 100);
        measured(BY_NEAR, 100);
        measured(Route.DIRECT, 130);
        assertTrue(choice.isProving(), "further pings show at once whether the delay lasts");
        assertEquals(RouteChoice.Outcome.NOTHING, measured(BY_NEAR, 100));
    }

    private void takeNear() {
        measured(Route.DIRECT, 100);
        promise(60, 50);
        choice.candidate(relay -> relay.equals(NEAR));
        for (int i = 0; i < 3; i++) {
            measured(BY_NEAR, 60);
        }
        assertEquals(BY_NEAR, choice.current());
    }

    @Test
    void halfAMinutePassesBetweenChanges() {
        takeNear();
        long changed = now;
        choice.candidate(relay -> true);
        while (choice.current().equals(BY_NEAR)) {
            measured(BY_FAR, 50);
        }
        assertEquals(30, TimeUnit.NANOSECONDS.toSeconds(now - changed));
        assertEquals(BY_FAR, choice.current());
    }

    @Test
    void aRelayThatIsNoBetterThanTheDirectRouteIsLeft() {
        takeNear();
        now += TimeUnit.MINUTES.toNanos(1);
        measured(Route.DIRECT, 55);
        measured(BY_NEAR, 60);
        measured(BY_NEAR, 60);
        assertEquals(RouteChoice.Outcome.CHANGED, measured(BY_NEAR, 60));
        assertEquals(Route.DIRECT, choice.current());
    }

    @Test
    void aFailedRouteIsLeftAtOnce() {
        takeNear();
        assertEquals(RouteChoice.Outcome.CHANGED, choice.failed(BY_NEAR, now));
        assertEquals(Route.DIRECT, choice.current());
        measureBoth();
        assertEquals(RouteChoice.Outcome.CHANGED, choice.failed(Route.DIRECT, now));
        assertEquals(BY_FAR, choice.current(), "the direct way may be the one that dies");
        assertEquals(List.of(BY_FAR, Route.DIRECT), choice.inOrder(), "and is tried after it");
    }

    private void measureBoth() {
        measured(Route.DIRECT, 100);
        measured(BY_FAR, 120);
    }
}
