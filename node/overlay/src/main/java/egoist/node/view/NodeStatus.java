package egoist.node.view;

import egoist.protocol.PeerStatus;
import java.util.List;

/**
 * A summary of a running node's state, as {@code egoist node status} shows it. It includes the node's id and addresses,
 * its main settings, and whether it is ready to carry traffic.
 *
 * @param id the global id, as 32 hexadecimal digits
 * @param name the human-readable name, which need not be unique
 * @param role {@code node} or {@code bootstrap}
 * @param overlay the name of the overlay
 * @param listen the listening address, as {@code host:port}
 * @param advertise the primary advertised address
 * @param policy the name of the configured policy
 * @param metric the name of the configured metric
 * @param degree k, the maximum number of outgoing links
 * @param epochMicros the time between two choices of links
 * @param startedMillis the start time, in milliseconds since 1970
 * @param tickedMillis the milliseconds since the last loop iteration of the peer's thread
 * @param notReady the reason why the node is not ready, or empty if it is ready
 * @param insecure whether the node admits any other node
 * @param certificateExpiryMillis the expiry of the node's certificate, in milliseconds since 1970; 0 without one
 * @param peer the status of the peer, in terms of local ids
 * @param addresses all advertised addresses, {@code advertise} first
 * @param refusals the refused connections between this node and others
 */
public record NodeStatus(
        String id,
        String name,
        String role,
        String overlay,
        String listen,
        String advertise,
        String policy,
        String metric,
        int degree,
        long epochMicros,
        long startedMillis,
        long tickedMillis,
        String notReady,
        boolean insecure,
        long certificateExpiryMillis,
        PeerStatus peer,
        List<String> addresses,
        List<Refusal> refusals) {

    /** Creates a status with one advertised address and no refusals. */
    public NodeStatus(
            String id,
            String name,
            String role,
            String overlay,
            String listen,
            String advertise,
            String policy,
            String metric,
            int degree,
            long epochMicros,
            long startedMillis,
            long tickedMillis,
            String notReady,
            boolean insecure,
            long certificateExpiryMillis,
            PeerStatus peer) {
        this(
                id,
                name,
                role,
                overlay,
                listen,
                advertise,
                policy,
                metric,
                degree,
                epochMicros,
                startedMillis,
                tickedMillis,
                notReady,
                insecure,
                certificateExpiryMillis,
                peer,
                List.of(advertise),
                List.of());
    }

    /** Returns whether the node is ready, that is, whether {@link #notReady} is empty. */
    public boolean ready() {
        return notReady.isEmpty();
    }
}
