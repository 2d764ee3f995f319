package egoist.node.stream.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Route;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RouteAttemptsTest {
    private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);
    private static final Route RELAYED = Route.via(new GlobalId(1, 2));

    /** Returns which route is tried at which time during the given seconds, if no route answers. */
    private static List<String> silent(RouteAttempts tries, int seconds) {
        List<String> tried = new ArrayList<>();
        for (long millis = 0; millis <= 1000L * seconds; millis += 50) {
            Route route = tries.next(millis * MILLI, millis == 0);
            if (route != null) {
                tried.add(millis + (route.isDirect() ? " direct" : " relayed"));
            }
        }
        return tried;
    }

    @Test
    void aSilentPathIsTriedAgainWithGrowingPauses() {
        RouteAttempts tries = new RouteAttempts(List.of(new RouteAttempts.Try(Route.DIRECT, 300 * MILLI)), 0);
        assertEquals(
                List.of("0 direct", "1000 direct", "2000 direct", "4000 direct", "8000 direct"), silent(tries, 15));
    }

    @Test
    void othersAreTriedFirst() {
        RouteAttempts tries = new RouteAttempts(
                List.of(new RouteAttempts.Try(RELAYED, 300 * MILLI), new RouteAttempts.Try(Route.DIRECT, 500 * MILLI)),
                0);
        assertEquals(List.of("0 relayed", "300 direct", "1300 relayed", "2300 direct"), silent(tries, 3));
    }

    @Test
    void afterAFailureTheNextIsTriedAtOnce() {
        RouteAttempts tries = new RouteAttempts(
                List.of(new RouteAttempts.Try(RELAYED, 300 * MILLI), new RouteAttempts.Try(Route.DIRECT, 300 * MILLI)),
                0);
        assertEquals(RELAYED, tries.next(0, true));
        tries.exclude(RELAYED);
        assertEquals(Route.DIRECT, tries.next(1, true));
        assertNull(tries.next(2, true), "the same path again only after a pause");
        tries.atOnce(Route.DIRECT);
        assertEquals(Route.DIRECT, tries.next(3, true));
        tries.exclude(Route.DIRECT);
        assertTrue(tries.isEmpty());
    }
}
