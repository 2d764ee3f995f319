package egoist.sim.engine;

import egoist.protocol.Timer;

/**
 * Defines how many bits a peer's id takes in the simulator's timer events, which limits the number of peers. Such an
 * event has a 32-bit argument ({@link Events}). The upper bits hold the id of the peer. The remaining bits hold a count
 * of the peer's joins, so that a timer is ignored if the peer has restarted since setting it.
 *
 * <p>The highest id is reserved for the bootstrap server, which the code calls the <em>roster</em>.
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

    /** Returns the id of the bootstrap server in events, which is also the maximum number of peers. */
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
