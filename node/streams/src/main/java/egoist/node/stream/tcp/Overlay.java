package egoist.node.stream.tcp;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Choice;
import egoist.node.stream.route.LinkGraph;
import egoist.node.stream.route.Route;
import egoist.node.stream.route.TrafficClass;
import egoist.node.transport.HopRefused;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The interface through which the protocol for forwarding TCP connections uses the running node. It provides the clock
 * and information about members, and opens connections to members. No method may block. An implementation must invoke
 * callbacks after the method has returned, and must hold the protocol's lock while it does so.
 */
public interface Overlay {
    /** Returns monotonic time in nanoseconds. The stream protocol uses no other clock. */
    long nanos();

    /** Returns how long a stream may wait for a route, in nanoseconds. */
    long routeWaitNanos();

    /** Returns the members that advertise relaying. */
    List<GlobalId> relays();

    /**
     * Returns the relay rate limit that a member advertises, in bytes per second; 0 if the member does not relay or is
     * leaving.
     */
    long relayRate(GlobalId member);

    /** Returns the number of circuits that a relay carries at most, for all its clients together. */
    int maxRelayed(GlobalId relay);

    /** Returns the overlay's links, as this node knew them at most about a second ago. */
    default LinkGraph links() {
        return LinkGraph.EMPTY;
    }

    /** Returns whether a member offers to relay on paths over its links, and is not leaving. */
    boolean relaysOnPaths(GlobalId member);

    /** Returns whether the latest attempts to connect to that member directly have failed, whoever dialled. */
    default boolean cannotConnect(GlobalId member) {
        return needsRelay(member);
    }

    /**
     * Returns whether this node and that member are both behind a NAT or firewall, so that only a relay can connect
     * them.
     */
    default boolean needsRelay(GlobalId member) {
        return false;
    }

    /** Returns the reachable members to which a member behind a NAT or firewall keeps connections. */
    default List<GlobalId> vias(GlobalId member) {
        return List.of();
    }

    /** Returns whether that node is not a member now: denied, removed, expired, or without a valid signed record. */
    boolean denies(GlobalId member);

    /** Returns whether the setting {@code links.exclude} names that member. */
    boolean excludes(GlobalId member);

    /** Returns a number that changes when that member restarts. */
    long incarnation(GlobalId member);

    /** Returns the latest round-trip time to a member in microseconds, or -1 if it is unknown. */
    long roundTripMicros(GlobalId member);

    /** Asks a member for its round-trip times to other members, in microseconds. The member may never answer. */
    void askRoundTrips(GlobalId member, List<GlobalId> about, Consumer<Map<GlobalId, Long>> answer);

    /** Reports that interactive streams to the node {@code exit} take another route. Unknown round trips are -1. */
    void routeChanged(GlobalId exit, Choice choice, long roundTripNanos, long directNanos);

    /**
     * Reports that new streams to an exit take a path over the links, or have returned to the direct route or a single
     * relay.
     */
    default void detourChanged(GlobalId exit, Route route, boolean detour) {}

    /** Reports that a class of bulk streams takes a route that carried more in a trial, in bytes per second. */
    default void bulkRouteChanged(GlobalId exit, TrafficClass traffic, Route route, double rate, double previousRate) {}

    /**
     * Opens an encrypted connection (circuit) to a node on a route, and later reports success or failure to the
     * callback.
     */
    void dial(GlobalId exit, Route route, Dial callback);

    /** Reports that a stream gets no place at a relay because of its service's {@link ServiceShare}, and returns the failure. */
    DialFailure refusedForShare(EntryStream.Request request, GlobalId relay);

    /** Connects to a member's port, and runs the action if the connection is refused. */
    void probe(GlobalId member, Runnable ifRefused);

    /** Receives the result of {@link #dial}. */
    interface Dial {
        /** Called when the circuit is established; returns its end. */
        CircuitEnd connected(CircuitEnd.Io io);

        void failed(DialFailure failure);
    }

    /**
     * The reason why a circuit could not be created.
     *
     * @param reason why a relay or the exit has refused; {@code NO_WAY} if none has
     * @param cause the member that refused, could not be reached or is excluded; null if that is not known
     */
    record DialFailure(
            Kind kind,
            HopRefused.Reason reason,
            String text,
            @Nullable GlobalId cause) {
        public DialFailure(Kind kind, HopRefused.Reason reason, String text) {
            this(kind, reason, text, null);
        }
        /** The kind of failure, which indicates whether another attempt can succeed. */
        public enum Kind {
            /** Another attempt may succeed, as after a timeout. */
            TRANSIENT,
            /** The first node on the route rejects the connection. */
            REJECTED,
            /** Nothing listens on the port of the first node on the route. */
            NOT_LISTENING
        }
    }
}
