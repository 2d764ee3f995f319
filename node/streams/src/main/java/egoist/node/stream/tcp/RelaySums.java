package egoist.node.stream.tcp;

import egoist.node.identity.GlobalId;
import egoist.node.runtime.Backoff;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Predicts the round-trip time through each relay to a destination node (the <em>exit</em>) that this node can reach
 * only through relays. This node cannot ask that destination for its round-trip times. It therefore asks each relay for
 * the relay's time to the destination, and adds its own time to the relay.
 *
 * <p>A relay could report too low a time. This node therefore checks the two best predictions by measuring the round
 * trip to the destination through those relays.
 */
final class RelaySums {
    /**
     * The number of relays nearest to this node that are asked. The relays to which the exit keeps connections are
     * asked too, because they are nearest to the exit.
     */
    private static final int NEAREST = 6;

    private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(2);
    /** The interval between two requests to a relay. It doubles, because a request may need a new connection. */
    private static final Backoff INTERVAL_NANOS = new Backoff(TimeUnit.SECONDS.toNanos(5), TimeUnit.MINUTES.toNanos(5));

    private final Overlay overlay;
    private final GlobalId exit;
    private final Map<GlobalId, Asked> asked = new HashMap<>();

    private static final class Asked {
        private long askedNanos;
        private long intervalNanos;
        private boolean answered;
        /** The relay's round-trip time to the exit, or -1 if it has reported none. */
        private long toExitMicros = -1;
    }

    RelaySums(Overlay overlay, GlobalId exit) {
        this.overlay = overlay;
        this.exit = exit;
    }

    /**
     * Sends the requests that are due.
     *
     * @param relays the usable relays, nearest first
     */
    void ask(List<GlobalId> relays, long now) {
        Set<GlobalId> wanted = new LinkedHashSet<>(relays.subList(0, Math.min(NEAREST, relays.size())));
        overlay.vias(exit).stream().filter(relays::contains).forEach(wanted::add);
        asked.keySet().retainAll(wanted);
        for (GlobalId relay : wanted) {
            Asked state = asked.computeIfAbsent(relay, key -> new Asked());
            if (state.intervalNanos == 0 || now - state.askedNanos >= state.intervalNanos) {
                state.askedNanos = now;
                state.intervalNanos = INTERVAL_NANOS.after(state.intervalNanos);
                overlay.askRoundTrips(relay, List.of(exit), answer -> {
                    state.answered = true;
                    state.toExitMicros = answer.getOrDefault(exit, -1L);
                });
            }
        }
    }

    /** Returns whether a relay has yet to answer its first request, and may still do so soon. */
    boolean isWaiting(long now) {
        return asked.values().stream()
                .anyMatch(one -> !one.answered
                        && one.intervalNanos == INTERVAL_NANOS.first()
                        && now - one.askedNanos < ANSWER_NANOS);
    }

    /** Returns the round trip to each relay plus the relay's round trip to the exit, where both are known. */
    Map<GlobalId, Long> nanos() {
        Map<GlobalId, Long> sums = new HashMap<>();
        asked.forEach((relay, state) -> {
            long toRelayMicros = overlay.roundTripMicros(relay);
            if (toRelayMicros >= 0 && state.toExitMicros >= 0) {
                sums.put(relay, TimeUnit.MICROSECONDS.toNanos(toRelayMicros + state.toExitMicros));
            }
        });
        return sums;
    }
}
