package egoist.node.view;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A node's measurements of one route over which it can forward application traffic to another member, either directly
 * or through a relay. The node chooses a route separately for each kind of traffic, and this record also shows which
 * kinds use this route, and why. The kinds are {@code interactive}, {@code download}, {@code upload} and {@code duplex}
 * for TCP connections, and {@code udp} for datagrams.
 *
 * @param to the member's id
 * @param relay the id of the relay, or empty for the direct route
 * @param tcp the measurements of forwarded TCP connections
 * @param udp the measurements of forwarded UDP datagrams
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
