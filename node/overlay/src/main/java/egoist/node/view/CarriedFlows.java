package egoist.node.view;

import java.util.List;
import java.util.Map;

/**
 * A snapshot of the UDP traffic that a node forwards through the overlay. It lists the open flows, each of which
 * consists of the datagrams between one client address and one service. It also counts the forwarded and the dropped
 * datagrams.
 *
 * @param open the flows that start or end at this node, oldest first
 * @param totals the datagrams since the node started, by this node's role: {@code entry} on the client's side,
 *     {@code relay} in between, or {@code exit} on the service's side
 * @param dropped the datagrams of applications that this node could not pass on, by reason
 */
public record CarriedFlows(List<Flow> open, Map<String, Counts> totals, Map<String, Long> dropped) {
    /** The snapshot of a node that carries no flows. */
    public static final CarriedFlows NONE = new CarriedFlows(List.of(), Map.of(), Map.of());

    /** The reasons for which a datagram is dropped. */
    public static final List<String> DROP_REASONS =
            List.of("too-large", "no-route", "queue-full", "relay-rate", "not-exposed", "service-down", "flow-ended");

    /**
     * The datagrams between one client address and one service. The entry node receives them from the client, and the
     * exit node delivers them to the service.
     *
     * @param number the serial number since the node started, in one sequence with those of streams
     * @param role this node's role: {@code entry} or {@code exit}
     * @param from the address of the local client, or the id of the entry node
     * @param to the id of the exit node
     * @param service the port number under which the exit exposes the service
     * @param relay the id of the relay, or empty for the direct route
     * @param inStream whether the flow travels in a stream, because no route carries datagrams
     * @param sinceMillis the start time, in milliseconds since 1970
     * @param rttMicros the round-trip time measured on the route in use, or -1
     * @param directMicros the round-trip time of datagrams on the direct route, or -1
     * @param pinned whether this node's {@code forward} setting allows the flow no other route
     */
    public record Flow(
            long number,
            String role,
            String from,
            String to,
            int service,
            String relay,
            boolean inStream,
            long sinceMillis,
            Counts counts,
            long rttMicros,
            long directMicros,
            boolean pinned) {
        /** Creates a flow that is not pinned. */
        public Flow(
                long number,
                String role,
                String from,
                String to,
                int service,
                String relay,
                boolean inStream,
                long sinceMillis,
                Counts counts,
                long rttMicros,
                long directMicros) {
            this(number, role, from, to, service, relay, inStream, sinceMillis, counts, rttMicros, directMicros, false);
        }
    }

    /**
     * The datagrams and bytes that were sent towards services and received from them. A relay counts encrypted
     * datagrams, including the ends' pings.
     */
    public record Counts(long sentDatagrams, long sentBytes, long receivedDatagrams, long receivedBytes) {
        public static final Counts NONE = new Counts(0, 0, 0, 0);
    }
}
