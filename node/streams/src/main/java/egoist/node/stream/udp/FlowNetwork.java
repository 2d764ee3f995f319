package egoist.node.stream.udp;

import egoist.node.Endpoint;
import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Route;
import egoist.node.stream.route.RouteRanking;
import egoist.node.stream.rule.Target;
import egoist.node.view.NodeEvent;
import egoist.node.view.StreamAccess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The interface through which the protocol for forwarding UDP datagrams uses the running node. It provides the clock,
 * the sockets, the access settings and information about members. The protocol holds its lock while it calls these
 * methods, so they must not block.
 */
public interface FlowNetwork {
    /** Returns monotonic time in nanoseconds. The protocol's timers use no other clock. */
    long nanos();

    /** Returns the time in milliseconds since 1970, for display. */
    long millis();

    /** Returns the serial number under which a new flow is listed. */
    long serialNumber();

    /** Returns the maximum number of flows that start at this node, and of those that end at it. */
    int maxFlows();

    /** Returns the name of a member or, if it has none, the first digits of its id. */
    String label(GlobalId member);

    /** Returns the members that advertise relaying datagrams. */
    List<GlobalId> relays();

    /** Returns the rate limit that a relay advertises, in bytes per second. */
    long relayRate(GlobalId relay);

    /** Returns the node's ranking of routes, which streams share. */
    RouteRanking ranking();

    /** Returns whether the setting {@code links.exclude} names that member. */
    boolean excludes(GlobalId member);

    /** Returns whether a member's overlay key or authority is no longer accepted. */
    boolean isRevoked(GlobalId member);

    /** Returns the latest round-trip time to a member in microseconds, or -1 if it is unknown. */
    long roundTripMicros(GlobalId member);

    /** Returns the addresses at which a member may receive datagrams, best first. */
    List<InetSocketAddress> addresses(GlobalId member);

    /** Returns the address from which other members receive this node's datagrams, or null if it is unknown. */
    @Nullable
    InetSocketAddress observedAddress();

    /**
     * Sends a datagram from the node's port, or drops it. The first {@link Flows#NODE_HEADER} bytes are overwritten.
     *
     * @param nextHop the member at that address
     * @param toExit whether the datagram travels towards the exit rather than the entry
     */
    void send(GlobalId nextHop, InetSocketAddress address, boolean toExit, byte[] bytes, int length);

    /** Returns the size of the longest datagram that leaves this machine for an address without being fragmented. */
    int maxDatagram(InetSocketAddress address);

    /** Counts and reports input that was rejected. */
    void reject(GlobalId member, String reason, String text);

    void report(NodeEvent event);

    // The entry's needs.

    /** Returns the member that a name or id prefix refers to, provided that the member can be the exit of flows. */
    GlobalId resolve(String member) throws FlowFailure;

    /** Returns the route to an exit over the relay with that name or id prefix, provided that it may be used. */
    Route pin(String relay, GlobalId exit) throws FlowFailure;

    /**
     * Starts opening a stream for a carrier, and later calls {@link Carrier#closed} if that fails.
     *
     * @param pinned the only route that the stream may take, or null
     */
    void open(Carrier carrier, @Nullable Route pinned);

    /** Returns the route that a new stream to that member would try first. */
    Route streamRoute(GlobalId exit);

    /** Records that datagrams from a client do not reach a service. */
    void failed(@Nullable GlobalId exit, String client, Target target, FlowFailure failure);

    // The exit's needs.

    /** Returns whether the rules expose any UDP service to that member, or allow its tests. */
    boolean admits(GlobalId entry);

    /** Returns whether the setting {@code allow-tests} admits that member. */
    boolean allowsTests(GlobalId entry);

    /** Returns the address of the UDP service with that number, or null unless it is exposed to that member. */
    @Nullable
    Endpoint exposed(GlobalId entry, int service);

    /** Returns what a member may learn about why a service is not exposed to it; usually nothing. */
    default String refusalText(GlobalId entry) {
        return "";
    }

    /** Opens a socket that exchanges datagrams with a service. */
    ServiceSocket connect(Endpoint service, ServiceListener listener) throws IOException;

    /** Returns a member's name for the access log, or an empty string. */
    String name(GlobalId member);

    /** Writes a line to the access log. */
    void accessed(StreamAccess access);

    /** The exit's socket of one flow. */
    interface ServiceSocket {
        void send(ByteBuffer data) throws IOException;

        void close();
    }

    /** Receives what arrives at a {@link ServiceSocket}. */
    interface ServiceListener {
        void received(ByteBuffer data);

        /** Called when the service's machine has reported an error, usually that nothing listens on the port. */
        void failed(IOException cause);
    }

    // The relay's needs.

    /** Returns the member that supports flows and whose id starts with these eight bytes, or null. */
    @Nullable
    GlobalId member(long idPrefix);

    /** Returns the addresses from which a member's datagrams may come. */
    List<InetSocketAddress> sources(GlobalId member);

    /** Returns whether the setting {@code relay} admits that member. */
    boolean relaysFor(GlobalId entry);

    /**
     * Charges bytes to an entry's share of the relay's rate limit, and returns false instead if they exceed it.
     *
     * @param flow identifies the group of datagrams; the entry's share is divided equally among its groups
     */
    boolean takeRelayRate(GlobalId entry, Object flow, int bytes);
}
