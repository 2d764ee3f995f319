package egoist.sim.engine;

import egoist.protocol.Timer;

/**
 * Packs events into the queue's 54-bit payload, as a 22-bit slot and a 32-bit value. A slot of at least
 * {@link InFlight#FIRST_SLOT} means that the message stored in that slot arrives. Lower slots identify the other event
 * types.
 */
final class Events {
    /**
     * The slot of the event that a rewiring decision is due; the event's value is the decision's ticket number. Lower
     * slots are timer events, one for each {@link Timer}.
     */
    static final int DECIDED = 32;
    /** The slot of the event that a peer joins for the first time; the event's value is the peer's id. */
    static final int FIRST_JOIN = 33;
    /**
     * The slot of the event that a join or departure is due; the event's value is its index in the list of churn
     * events.
     */
    static final int CHURN = 34;

    private Events() {}

    /** Packs the arrival of a message. Each id takes 16 bits. */
    static long arrival(int slot, int from, int to) {
        return (long) slot << 32 | (long) from << 16 | to;
    }

    /** Packs a timer event. Only the low 16 bits of the incarnation number are kept. */
    static long wakeUp(Timer timer, int peer, int incarnation) {
        return of(timer.ordinal(), peer << 16 | (incarnation & 0xFFFF));
    }

    static long of(int slot, int value) {
        return (long) slot << 32 | (value & 0xFFFFFFFFL);
    }

    static int slot(long event) {
        return (int) (event >>> 32);
    }

    static int value(long event) {
        return (int) event;
    }

    /** Returns the upper half of the value: the sender of a message, or the peer whose timer fires. */
    static int upper(long event) {
        return (int) event >>> 16;
    }

    /**
     * Returns the lower 16 bits of an event's value: the receiver of a message or, for a timer, the incarnation number
     * that the peer had when it set the timer.
     */
    static int lower(long event) {
        return (int) event & 0xFFFF;
    }
}
