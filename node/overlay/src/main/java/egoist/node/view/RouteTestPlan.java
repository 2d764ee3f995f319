package egoist.node.view;

import org.jspecify.annotations.Nullable;

/**
 * The parameters of a test that measures the delay, loss and throughput from this node to another member. The test
 * always measures the direct connection. The parameters say which routes through relaying members it measures as well,
 * and for how long.
 *
 * @param relays the number of relays to test, those with the shortest round trips
 * @param via the name or id prefix of a relay to test instead of those, {@link egoist.node.stream.rule.Forward#OVERLAY}
 *     for the shortest path over the links, or null
 * @param seconds how long each route is loaded in each direction; 0 to measure only round trip and loss
 */
public record RouteTestPlan(int relays, @Nullable String via, int seconds) {
    public static final int MAX_RELAYS = 3;
    public static final int MAX_SECONDS = 8;
    public static final RouteTestPlan DEFAULT = new RouteTestPlan(2, null, 4);

    /** Checks the limits, and throws {@link IllegalArgumentException} beyond them. */
    public RouteTestPlan {
        if (relays < 0 || relays > MAX_RELAYS) {
            throw new IllegalArgumentException("relays must be from 0 to " + MAX_RELAYS);
        }
        if (seconds < 0 || seconds > MAX_SECONDS) {
            throw new IllegalArgumentException("seconds must be from 0 to " + MAX_SECONDS);
        }
    }
}
