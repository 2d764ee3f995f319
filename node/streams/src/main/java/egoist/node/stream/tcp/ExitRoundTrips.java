package egoist.node.stream.tcp;

import egoist.node.identity.GlobalId;
import egoist.node.runtime.Backoff;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Predicts the round-trip time from this node to a destination node (the <em>exit</em>) through each possible relay. It
 * asks the destination for its round-trip times to the relays, and adds this node's own times to the same relays.
 *
 * <p>Normally it asks only about relays that are nearer to this node than the destination is, because no other relay
 * can shorten the route. It asks about all relays while the node looks for a route with less loss or more throughput.
 */
final class ExitRoundTrips {
    /** The interval between requests. It doubles, because each request may need a new connection. */
    private static final Backoff INTERVAL_NANOS = new Backoff(TimeUnit.MINUTES.toNanos(1), TimeUnit.MINUTES.toNanos(5));

    private static final long ASK_AGAIN_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final int MAX_ASKED = 256;

    private final Overlay overlay;
    private final GlobalId exit;
    private Map<GlobalId, Long> sums = Map.of();
    private boolean answered;
    private boolean askedForAll;
    private long askedNanos;
    private long intervalNanos = INTERVAL_NANOS.first();

    ExitRoundTrips(Overlay overlay, GlobalId exit, long now) {
        this.overlay = overlay;
        this.exit = exit;
        this.askedNanos = now - INTERVAL_NANOS.first();
    }

    /**
     * Sends a request if one is due.
     *
     * @param relays supplies the relays, nearest first
     * @param all whether relays that lengthen the route matter too
     */
    void ask(Supplier<List<GlobalId>> relays, boolean all, long now) {
        boolean due = now - askedNanos >= (answered ? intervalNanos : ASK_AGAIN_NANOS);
        if (!due && (!all || askedForAll)) {
            return;
        }
        if (answered && due) {
            intervalNanos = INTERVAL_NANOS.after(intervalNanos);
        }
        askedNanos = now;
        askedForAll = all;
        List<GlobalId> about = relays.get().stream()
                .filter(relay -> overlay.roundTripMicros(relay) >= 0 && (all || isNearer(relay)))
                .limit(MAX_ASKED)
                .toList();
        overlay.askRoundTrips(exit, about, answer -> {
            answered = true;
            sums = new HashMap<>();
            answer.forEach((relay, micros) -> {
                long own = overlay.roundTripMicros(relay);
                if (own >= 0) {
                    sums.put(relay, TimeUnit.MICROSECONDS.toNanos(own + micros));
                }
            });
        });
    }

    /** Returns whether a relay is nearer to this node than the exit is, or may be. */
    boolean isNearer(GlobalId relay) {
        long direct = overlay.roundTripMicros(exit);
        return direct < 0 || overlay.roundTripMicros(relay) < direct;
    }

    /** Returns the round trip to each relay plus the exit's round trip to it, where both are known. */
    Map<GlobalId, Long> nanos() {
        return sums;
    }
}
