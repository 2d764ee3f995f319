package egoist.sim.game;

import egoist.protocol.policy.DelayedLetter;
import egoist.protocol.policy.Envelope;
import egoist.protocol.policy.runtime.PolicyMessaging;
import egoist.protocol.policy.runtime.Timers;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Holds the pending timers that the peers' policies have set in mode {@code game} ({@link WiringGame}),
 * in which peers choose their links in turn. That mode has no event queue, so the simulation polls this class for due
 * timers between the peers' turns. Timers are returned in the order of their times, and timers with equal times in the
 * order of their peers' ids.
 */
public final class GameTimers {
    private final Map<Integer, Timers> byPeer = new HashMap<>();

    /** The earliest time of each peer that has a timer. */
    private final NavigableSet<Next> order =
            new TreeSet<>(Comparator.comparingLong(Next::micros).thenComparingInt(Next::peer));

    private record Next(long micros, int peer) {}

    /** A timer and the time at which it is due. */
    public record Due(long micros, Envelope envelope) {}

    /** Returns the number of timers that a call of a peer may set now. */
    public int room(int peer, long nowMicros) {
        Timers own = byPeer.isEmpty() ? null : byPeer.get(peer);
        return own == null ? PolicyMessaging.BURST : own.room(nowMicros);
    }

    /** Sets the timers of a call that has succeeded. */
    public void set(int peer, List<DelayedLetter> timers, long nowMicros) {
        if (!timers.isEmpty()) {
            Timers own = byPeer.computeIfAbsent(peer, first -> new Timers());
            order.remove(new Next(own.nextMicros(), peer));
            own.set(timers, nowMicros);
            order.add(new Next(own.nextMicros(), peer));
        }
    }

    /** Removes the earliest timer if it is due; returns null otherwise. */
    public @Nullable Due poll(long nowMicros) {
        if (order.isEmpty() || order.first().micros > nowMicros) {
            return null;
        }
        Next next = order.first();
        order.remove(next);
        Timers own = Objects.requireNonNull(byPeer.get(next.peer));
        Envelope envelope = Objects.requireNonNull(own.poll(nowMicros));
        if (own.nextMicros() != Timers.NEVER) {
            order.add(new Next(own.nextMicros(), next.peer));
        }
        return new Due(next.micros, envelope);
    }
}
