package egoist.node.view;

import java.time.Duration;

/**
 * One entry of a node's access log, which records how other members use the services that this node exposes to the
 * overlay. An entry describes one forwarded TCP connection, or one client's UDP traffic, after it has ended or was
 * refused.
 *
 * @param id id of the member that opened the stream
 * @param name that member's name, or empty
 * @param service the port number of the service that the member asked for
 * @param relay names of the relays from the member on, separated by commas, or empty for the direct route
 * @param bytesToService bytes that the member sent
 * @param bytesFromService bytes that the service sent
 * @param duration time from the request to the end
 * @param outcome {@code closed} for an orderly end; otherwise the reason, such as {@code reset} or {@code not-exposed}
 * @param udp whether the entry describes a UDP flow
 */
public record StreamAccess(
        String id,
        String name,
        int service,
        String relay,
        long bytesToService,
        long bytesFromService,
        Duration duration,
        String outcome,
        boolean udp) {
    /** Creates the entry of a stream. */
    public StreamAccess(
            String id,
            String name,
            int service,
            String relay,
            long bytesToService,
            long bytesFromService,
            Duration duration,
            String outcome) {
        this(id, name, service, relay, bytesToService, bytesFromService, duration, outcome, false);
    }

    /** Returns {@code direct}, or {@code via} and the relays. */
    public String route() {
        return relay.isEmpty() ? "direct" : "via " + relay;
    }
}
