package egoist.sim.application.propagation;

import egoist.sim.engine.Carriage;
import org.jspecify.annotations.Nullable;

/**
 * One broadcast message while it spreads through a simulated overlay. Subclasses track which peers have the message,
 * and decide what each peer sends next. Through this base class, the event loop ({@link LoadEngine}) and the peers'
 * send queues ({@link PieceQueues}) handle whole messages and messages in pieces alike.
 */
abstract class Flight {
    final Carriage links;
    final Launch launch;

    /** The present time, which the caller sets before it calls a method. */
    long now;
    /** The number of copies of this message that are queued or in transit. */
    int pendingCopies;

    /** Receives what happens to one message. */
    interface Observer {
        Observer NONE = new Observer() {};

        /** A copy of the given size has begun to leave. */
        default void sent(int peer, int bytes, long micros) {}

        /** A peer has sent notices, requests or cancellations. */
        default void signalled(int peer, int count, long micros) {}

        /** @param fresh whether the copy brought its receiver closer to having the message */
        default void received(Transfer copy, int bytes, boolean fresh, long micros) {}

        /** A copy has completed the message, which its receiver can read from the given time. */
        default void delivered(Transfer last, long micros) {}

        /** Signals that the message's next task may be due earlier, or that fewer of its copies are pending. */
        default void changed() {}
    }

    /**
     * The source, times and limits of one message.
     *
     * @param originMicros the simulation time at which the message's own clock shows 0
     * @param beginMicros the time of publication, by the message's clock
     * @param expiryMicros the time after which no copy of the message starts
     */
    record Launch(
            int source, long originMicros, long beginMicros, long expiryMicros, PieceLimits limits, Observer observer) {
        /** Describes a message that has the links to itself. */
        static Launch alone(int source, long startMicros) {
            return new Launch(
                    source, startMicros, 0, PropagationResult.NEVER, PieceLimits.ofOneMessage(), Observer.NONE);
        }
    }

    Flight(Carriage links, Launch launch) {
        this.links = links;
        this.launch = launch;
        this.now = launch.beginMicros;
    }

    /** Lets the source send the message. */
    abstract void publish();

    /** Returns when a peer next acts of its own accord, or {@link PropagationResult#NEVER}. */
    abstract long nextTaskMicros();

    /** Handles one task that is due now. */
    abstract void runTask();

    /** Returns the size of a copy of a piece or a chunk. */
    abstract int bytes(int index);

    /** Returns whether the copies travel outside connections. */
    abstract boolean inDatagrams();

    /** Returns a copy whose turn has come, or null if it is withdrawn. */
    abstract @Nullable Transfer start(int from, long packed);

    abstract void arrive(Transfer copy);

    void lose(Transfer copy) {}

    /**
     * Returns the current delay of a packet, or that it is lost. Loss is a function of the time, so the packet's index
     * is added to the time to let simultaneous packets be lost independently.
     */
    final long delay(int from, int to, int index) {
        return links.delayMicros(from, to, launch.originMicros + now + index);
    }

    final boolean isOnline(int peer) {
        return links.isOnline(peer, launch.originMicros + now);
    }
}
