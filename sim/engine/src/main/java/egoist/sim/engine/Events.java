package egoist.sim.engine;

import egoist.protocol.Timer;

/**
 * Encodes a simulator event in the 54 bits that {@link EventQueue} stores, so that events need no objects. The upper 22
 * bits, called the <em>slot</em>, identify the type of the event. The lower 32 bits hold an argument, such as the id of
 * a peer.
 *
 * <p>A slot below {@link InFlight#FIRST_SLOT} stands for a fixed type of event, such as a timer or a join. Any other
 * slot means that a message arrives, and the {@link Delivery} that queued the message defines what the bits mean.
 */
final class Events {
    /**
     * Event type code: a peer's rewiring decision is due. The event's value is the number (ticket) of that decision.
     * Lower codes stand for timer events, one for each {@link Timer}; see {@link IdWidth}.
     */
    static final int DECIDED = 32;
    /** Event type code: a peer joins the overlay for the first time. The event's value is the peer's id. */
    static final int FIRST_JOIN = 33;
    /**
     * Event type code: a scheduled join or departure is due. The event's value is its index in the list of churn
     * events.
     */
    static final int CHURN = 34;

    // The codes 35 to 38 belong to MessageDissemination.

    /** Event type code: a fault {@code crash} starts or ends. The event has no value. */
    static final int CRASH = 39;

    private Events() {}

    /** Encodes the arrival of the message that {@link InFlight} stores in a slot. The two ids take 16 bits each. */
    static long arrival(int slot, int from, int to) {
        return (long) slot << 32 | (long) from << 16 | to;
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

    /** Returns the upper 16 bits of an event's value: the sender of a message. */
    static int upper(long event) {
        return (int) event >>> 16;
    }

    /** Returns the lower 16 bits of an event's value: the receiver of a message. */
    static int lower(long event) {
        return (int) event & 0xFFFF;
    }
}
