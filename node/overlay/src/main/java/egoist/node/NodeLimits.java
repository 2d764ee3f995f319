package egoist.node;

import java.time.Duration;
import org.immutables.value.Value;

/**
 * The resource limits and timeouts that protect a node from overload and from slow or hostile peers, such as the
 * maximum number of open connections. Whenever the node rejects something because of a limit, it counts the rejection
 * in its metrics. Start from {@link #DEFAULT}, and change single values with the {@code with} methods.
 *
 * @param members the maximum number of other nodes whose addresses and keys are stored
 * @param connections the maximum number of open connections
 * @param handshakes the maximum number of incoming handshakes in progress
 * @param perAddress the maximum number of connections and handshakes from one IP address
 * @param outboxBytes the maximum bytes queued for one connection; a slower receiver is disconnected
 * @param handshakeTime the timeout for the TLS handshake and the first message together
 * @param frameTime the timeout from the first byte of a frame to its last
 * @param silence the idle time after which a connection is closed; raised to at least three keep-alive intervals
 * @param writeTime the timeout for one write
 * @param controlBitsPerSecond the maximum sustained rate of outgoing control traffic
 * @param controlBurstBytes the bytes that may be sent in a burst before that rate applies
 * @param verificationsPerSecond the maximum rate of signature checks for one connected node
 * @param joinsPerSecond the maximum rate at which join requests are served
 * @param clockSkew the maximum accepted difference between a connecting node's clock and this node's
 */
@Value.Builder
public record NodeLimits(
        int members,
        int connections,
        int handshakes,
        int perAddress,
        int outboxBytes,
        Duration handshakeTime,
        Duration frameTime,
        Duration silence,
        Duration writeTime,
        int controlBitsPerSecond,
        int controlBurstBytes,
        int verificationsPerSecond,
        int joinsPerSecond,
        Duration clockSkew) {
    /** The default limits. */
    public static final NodeLimits DEFAULT = new NodeLimits(
            4096,
            1024,
            64,
            16,
            1 << 20,
            Duration.ofSeconds(5),
            Duration.ofSeconds(10),
            Duration.ofSeconds(15),
            Duration.ofSeconds(10),
            512_000,
            1 << 20,
            200,
            10,
            Duration.ofSeconds(300));

    /** Returns a copy with different limits on members and join requests. */
    public NodeLimits withMembers(int maxMembers, int joins) {
        return new NodeLimitsBuilder()
                .from(this)
                .members(maxMembers)
                .joinsPerSecond(joins)
                .build();
    }

    /** Returns a copy with different connection limits, for example to run many nodes on one address. */
    public NodeLimits withConnections(int open, int maxHandshakes, int fromOneAddress) {
        return new NodeLimitsBuilder()
                .from(this)
                .connections(open)
                .handshakes(maxHandshakes)
                .perAddress(fromOneAddress)
                .build();
    }

    /** Returns a copy with a different rate limit for control traffic. */
    public NodeLimits withControl(int bitsPerSecond, int burstBytes) {
        return new NodeLimitsBuilder()
                .from(this)
                .controlBitsPerSecond(bitsPerSecond)
                .controlBurstBytes(burstBytes)
                .build();
    }

    /** Returns a copy with a different rate limit for signature checks. */
    public NodeLimits withVerifications(int perSecond) {
        return new NodeLimitsBuilder()
                .from(this)
                .verificationsPerSecond(perSecond)
                .build();
    }

    /** Returns a copy with different timeouts. */
    public NodeLimits withTimes(Duration handshake, Duration frame, Duration silent, Duration write) {
        return new NodeLimitsBuilder()
                .from(this)
                .handshakeTime(handshake)
                .frameTime(frame)
                .silence(silent)
                .writeTime(write)
                .build();
    }
}
