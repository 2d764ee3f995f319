package egoist.node.view;

import java.util.List;
import java.util.Map;

/**
 * A snapshot of the application traffic that a node forwards through the overlay: TCP connections, called streams, and
 * UDP datagrams, which are grouped into flows. It lists the open streams and flows, recent failures and totals, and
 * shows whether the traffic goes directly or through relaying members. Where traffic passes several relays, the
 * snapshot names only the relay next to this node.
 *
 * @param streams the open streams, oldest first
 * @param failures the most recent failures, oldest first
 * @param ways the current route to each member that streams have gone to recently
 * @param sums the totals since the node started
 * @param flows the UDP flows
 * @param measured the routes that streams and flows have measured recently
 */
public record Carried(
        List<Stream> streams,
        List<Failure> failures,
        List<Way> ways,
        Sums sums,
        CarriedFlows flows,
        List<MeasuredRoute> measured) {
    /** The snapshot of a node that carries no streams. */
    public static final Carried NOTHING = new Carried(List.of(), List.of(), List.of(), Sums.NONE);

    /** Creates a snapshot without measured routes. */
    public Carried(List<Stream> streams, List<Failure> failures, List<Way> ways, Sums sums, CarriedFlows flows) {
        this(streams, failures, ways, sums, flows, List.of());
    }

    /** Creates a snapshot without UDP flows. */
    public Carried(List<Stream> streams, List<Failure> failures, List<Way> ways, Sums sums) {
        this(streams, failures, ways, sums, CarriedFlows.NONE);
    }

    /**
     * One forwarded TCP connection. The entry node accepts it from a client, and the exit node connects it to a
     * service. A relay cannot see single streams, and instead lists each encrypted connection (circuit) that it relays.
     *
     * @param number the serial number since the node started
     * @param role this node's role: {@code entry}, {@code relay} or {@code exit}
     * @param from the local application, or the id of the entry node
     * @param to the id of the exit node
     * @param service the port number under which the exit exposes the service; 0 if this node cannot see it
     * @param relay the id of the relay, or empty for the direct route
     * @param sinceMillis the start time, in milliseconds since 1970
     * @param sentBytes the bytes sent towards the service
     * @param receivedBytes the bytes received from the service
     * @param pinned whether this node's {@code forward} setting allows the stream no other route
     */
    public record Stream(
            long number,
            String role,
            String from,
            String to,
            int service,
            String relay,
            long sinceMillis,
            long sentBytes,
            long receivedBytes,
            boolean pinned) {
        /** Creates a stream that is not pinned. */
        public Stream(
                long number,
                String role,
                String from,
                String to,
                int service,
                String relay,
                long sinceMillis,
                long sentBytes,
                long receivedBytes) {
            this(number, role, from, to, service, relay, sinceMillis, sentBytes, receivedBytes, false);
        }
    }

    /**
     * A stream that failed to open or was aborted. {@code reason} is a code from a small fixed set, and {@code text}
     * is a human-readable explanation.
     */
    public record Failure(long atMillis, String from, String to, String reason, String text) {}

    /**
     * The route that new streams to a member take: either direct, or through a relay.
     *
     * @param to the member's id
     * @param relay the id of the relay, or empty for the direct route
     * @param rttMicros the round-trip time measured on this route, or -1
     * @param directMicros the round-trip time measured on the direct route, or -1
     * @param sinceMillis when this route was chosen, in milliseconds since 1970, or -1 if the route has never changed
     * @param beside the round-trip time through each standby relay, by the relay's id
     */
    public record Way(
            String to, String relay, long rttMicros, long directMicros, long sinceMillis, Map<String, Long> beside) {}

    /**
     * Stream totals. The keys of all maps come from small fixed sets. A circuit is an encrypted connection that carries
     * streams from this node to another member.
     *
     * @param opened the streams opened from this node, by kind of route
     * @param failed the failed streams, by reason
     * @param sentBytes the bytes sent towards services, by this node's role
     * @param receivedBytes the bytes received from services, by this node's role
     * @param busyCircuits the number of circuits from this node that carry a stream
     * @param idleCircuits the number of circuits kept open for future streams
     */
    public record Sums(
            Map<String, Long> opened,
            Map<String, Long> failed,
            Map<String, Long> sentBytes,
            Map<String, Long> receivedBytes,
            int busyCircuits,
            int idleCircuits) {
        static final Sums NONE = new Sums(Map.of(), Map.of(), Map.of(), Map.of(), 0, 0);
    }
}
