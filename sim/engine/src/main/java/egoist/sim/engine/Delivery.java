package egoist.sim.engine;

import egoist.protocol.ForeseenPings;
import egoist.protocol.Timer;
import egoist.protocol.message.Message;
import egoist.sim.harness.Traffic;
import org.jspecify.annotations.Nullable;

/**
 * Carries protocol messages, such as pings, between the peers of a {@link Simulator}. It also runs the simulated
 * bootstrap server, from which joining peers get a list of other peers. Method names call that server the
 * <em>roster</em>.
 *
 * <p>{@link MessageDelivery} is the implementation for simulations in which each peer knows all others.
 * {@link DirectDelivery} is used when each peer knows only a sample of the others.
 *
 * <p>{@code MessageDelivery} can save time by skipping messages whose effect is known in advance, such as a duplicate
 * that the receiver would ignore. The code calls this optimization the <em>fast path</em>. Most default methods of this
 * interface exist for that optimization, and do nothing in {@code DirectDelivery}.
 */
sealed interface Delivery permits MessageDelivery, DirectDelivery {
    /** Starts the bootstrap server. */
    void start();

    /** Handles a timer of the bootstrap server. */
    void expire(Timer timer);

    /** Counts a message as traffic, and queues its arrival unless the network loses it. */
    void send(int from, int to, Message message);

    /** Like {@link EventQueue#pop}, but may first process arrivals that need no call to a peer. */
    boolean next(long untilMicros);

    /** Returns the id to which an arrival event is addressed. */
    int receiver(long event);

    /** Handles an arrival event. */
    void arrive(long event);

    /** Reports that a peer has left, or is about to start. */
    void forget(int id);

    Traffic traffic();

    /** Returns the number of messages that arrived, including duplicates and messages to offline peers. */
    long messages();

    /** Returns the number of messages that arrived at an offline peer. */
    long strays();

    /** Returns the number of queued message copies. */
    long pendingMessages();

    /** Returns the number of distinct messages in flight. */
    int liveMessages();

    /** Returns the number of duplicate announcements dropped on arrival. */
    default long repeats() {
        return 0;
    }

    /** Returns the number of events that {@link #next} processed in batches. */
    default long batchedEvents() {
        return 0;
    }

    /** Returns the schedule of upcoming joins and departures that the fast path uses; null if the fast path is off. */
    default @Nullable ChurnSchedule stays() {
        return null;
    }

    /**
     * Declares that the message counts will not be read before the given time, so that messages arriving until then
     * may be counted in advance.
     */
    default void countAheadUntil(long micros) {}

    /**
     * Computes the outcome of a peer's pings in advance where that is possible, so that those pings need not be sent,
     * and returns their number.
     */
    default int foresee(int id, ForeseenPings wanted) {
        return 0;
    }

    /**
     * Records whether peer {@code id} considers {@code member} alive and awaits no reply from it; see
     * {@link RegularPairs}.
     */
    default void setRegular(int id, int member, boolean regular) {}

    default void floodTargetsChanged(int id) {}
}
