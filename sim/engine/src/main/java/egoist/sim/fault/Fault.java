package egoist.sim.fault;

import java.util.function.IntPredicate;

/**
 * A failure injected into a simulation for a period of time. Implementations must be immutable and their methods
 * deterministic, so that any number of faults can be combined and simulations stay reproducible.
 */
public interface Fault {
    /** Returns the virtual time at which the fault starts, in microseconds. */
    long fromMicros();

    /** Returns the virtual time at which the fault ends (exclusive). */
    long untilMicros();

    /** Returns this fault as it affects a simulation of the given number of peers. */
    default Fault among(int peers) {
        return this;
    }

    /** Drops, delays or duplicates a message that is sent while the fault is active. */
    default void onMessage(Transit transit) {}

    /** Returns the mean delay that {@link #onMessage} adds to a message from one peer to another. The true link costs include it. */
    default long meanDelayMicros(int from, int to) {
        return 0;
    }

    /** Returns whether {@link #meanDelayMicros} may be positive. */
    default boolean delays() {
        return false;
    }

    /** Returns whether the fault drops every message from one peer to another while it is active. */
    default boolean blocks(int from, int to) {
        return false;
    }

    /** Returns whether the fault keeps others from opening connections to the peer. */
    default boolean hides(int peer) {
        return false;
    }

    /** Returns how the fault can cut paths. */
    default Harm harm() {
        return Harm.SUDDEN;
    }

    /** Returns whether the fault stops its {@link #victims} without notice, and keeps them offline until it ends. */
    default boolean isCrash() {
        return false;
    }

    /** Returns whether the {@link #victims} depend on the links at the start of the fault. */
    default boolean readsLinks() {
        return false;
    }

    /**
     * Returns the peers that the fault crashes.
     *
     * @param partners for each peer, the number of peers with which it has a link, or -1 if it is offline. Unless the
     *     fault {@link #readsLinks}, it is -1 for the peers that another crash holds, and otherwise 0
     */
    default IntPredicate victims(int[] partners) {
        return peer -> false;
    }

    /** Returns why the fault cannot be injected between real nodes, or an empty string if it can. */
    default String whyNotLive() {
        return "";
    }

    /**
     * Returns whether the fault pauses the peer. A paused peer's messages and timers are postponed until the fault
     * ends.
     */
    default boolean pauses(int peer) {
        return false;
    }

    /**
     * Returns how much faster the peer's clock runs while the fault is active, in parts per million; negative for
     * slower.
     */
    default int driftPpm(int peer) {
        return 0;
    }
}
