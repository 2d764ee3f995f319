package egoist.node.view;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a node has measured of one route to a member, and which traffic it has chosen the route for. The kinds of
 * traffic are {@code interactive}, {@code download}, {@code upload}, {@code duplex} and {@code udp}.
 *
 * @param to the member's id
 * @param relay the id of the relay, or empty for the direct route
 * @param tcp the measurements of streams
 * @param udp the measurements of flows
 * @param bytesPerSecond the throughput that each kind of traffic last had on this route
 * @param chosen for each kind of traffic that takes this route, the reason: {@code default}, {@code round-trip},
 *     {@code loss}, {@code throughput}, {@code trial} or {@code failover}
 */
public record MeasuredRoute(
        String to,
        String relay,
        Quality tcp,
        Quality udp,
        Map<String, Long> bytesPerSecond,
        Map<String, String> chosen) {
    /** The kind of traffic that UDP flows are. All other kinds are streams. */
    public static final String UDP = "udp";

    public MeasuredRoute {
        bytesPerSecond = Collections.unmodifiableMap(new TreeMap<>(bytesPerSecond));
        chosen = Collections.unmodifiableMap(new TreeMap<>(chosen));
    }

    /**
     * The delay and loss of a route for one protocol. Unknown values are -1.
     *
     * @param lossOut the share of packets that are lost towards the member, from 0 to 1
     * @param lossIn the share of packets that are lost from the member
     */
    public record Quality(long rttMicros, double lossOut, double lossIn) {
        public static final Quality UNKNOWN = new Quality(-1, -1, -1);
    }
}
