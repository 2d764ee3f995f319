package egoist.sim.engine;

import egoist.protocol.Timer;

/**
 * How the 32 bits of a timer event's value are divided between the peer's id and the low bits of its incarnation
 * number. The highest id stands for the roster.
 */
enum IdWidth {
    /** For peers with full views, whose arrival events hold two ids. */
    NARROW(16),
    /** For peers with partial views. */
    WIDE(20);

    private final int incarnationBits;

    IdWidth(int idBits) {
        this.incarnationBits = Integer.SIZE - idBits;
    }

    /** Returns the id of the roster in events, which is also the maximum number of peers. */
    int roster() {
        return -1 >>> incarnationBits;
    }

    /** Returns the part of an incarnation number that events and decisions keep. */
    int truncated(int incarnation) {
        return incarnation & ((1 << incarnationBits) - 1);
    }

    /** Encodes the firing of a peer's timer as an event. */
    long wakeUp(Timer timer, int peer, int incarnation) {
        return Events.of(timer.ordinal(), peer << incarnationBits | truncated(incarnation));
    }

    /** Returns the peer whose timer fires in an event. */
    int peer(long event) {
        return Events.value(event) >>> incarnationBits;
    }

    /** Returns the truncated incarnation number that the peer had when it set the timer of an event. */
    int incarnation(long event) {
        return truncated(Events.value(event));
    }
}
