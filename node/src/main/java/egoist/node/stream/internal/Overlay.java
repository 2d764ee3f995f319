package egoist.node.stream.internal;

import egoist.node.identity.GlobalId;
import egoist.node.stream.way.RelayPauses;
import egoist.node.stream.way.Way;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The core's view of the node: the clock, the members and the network. No method may block, and callbacks run later, under the
 * core's lock.
 */
public interface Overlay {
    /** Returns monotonic time in nanoseconds. It is the only clock of the core. */
    long nanos();

    /** Returns how long a stream may wait for a route, in nanoseconds. */
    long routeWaitNanos();

    /** Returns the members that advertise relaying. */
    List<GlobalId> relays();

    /** Returns the rate limit that a member advertises, in bytes per second; 0 if it does not relay or is leaving. */
    long relayRate(GlobalId member);

    /** Whether that member is on the deny list. */
    boolean denies(GlobalId member);

    /** Whether {@code links.exclude} names that member. */
    boolean excludes(GlobalId member);

    /** Returns a number that changes when that member restarts. */
    long incarnation(GlobalId member);

    /** Returns the latest round trip to a member, or -1. */
    long roundTripMicros(GlobalId member);

    /** Asks a member for its round trips to others, in microseconds. It may never answer. */
    void askRoundTrips(GlobalId member, List<GlobalId> about, Consumer<Map<GlobalId, Long>> answer);

    /** Reports that new streams to an exit take another route. Unknown round trips are -1. */
    void routeChanged(GlobalId exit, Way route, long roundTripNanos, long directNanos);

    /** Creates a circuit and calls one method of the callback. */
    void dial(GlobalId exit, Way route, Dial callback);

    /** Connects to a member's port, and runs the action if the connection is refused. */
    void probe(GlobalId member, Runnable ifRefused);

    /** Receives the result of {@link #dial}. */
    interface Dial {
        /** @param resumable whether the exit speaks version 2 of the protocol */
        CircuitEnd connected(CircuitEnd.Io io, boolean resumable);

        void failed(DialFailure failure);
    }

    /**
     * Why a circuit could not be created.
     *
     * @param relayPause how long to avoid the route's relay, if it has one
     */
    record DialFailure(Kind kind, RelayPauses.Cause relayPause, String text) {
        /** What another attempt can expect. */
        public enum Kind {
            /** It may succeed, as after a timeout. */
            TRANSIENT,
            /** The next node rejects the circuit. */
            REJECTED,
            /** Nothing listens on the next node's port. */
            NOT_LISTENING
        }
    }
}
