package egoist.node.stream.udp;

import egoist.node.identity.Credentials;
import egoist.node.identity.GlobalId;
import egoist.node.stream.route.RouteRanking;
import egoist.node.view.CarriedFlows;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Holds the objects that all parts of a node's UDP forwarding share: access to the network, the node's credentials,
 * buffers and traffic counters. This object's monitor is the single lock that guards the state of all those parts.
 */
final class FlowContext {
    /** The size of a buffer that holds any message. The DTLS engine also demands room for its largest record. */
    static final int BUFFER_BYTES = 17 * 1024;

    final FlowNetwork network;
    final Credentials credentials;
    final String overlay;
    final GlobalId self;
    final RouteRanking ranking;
    final SecureRandom random = new SecureRandom();

    /** The message that is being sent. */
    final ByteBuffer outgoing = ByteBuffer.allocate(BUFFER_BYTES);
    /** The datagram that is being sent. */
    final byte[] datagram = new byte[BUFFER_BYTES];
    /** The decrypted message that is being handled. */
    final ByteBuffer incoming = ByteBuffer.allocate(BUFFER_BYTES);

    final Counts entered = new Counts();
    final Counts relayed = new Counts();
    final Counts exited = new Counts();
    private final Map<String, Long> dropped = new HashMap<>();

    FlowContext(FlowNetwork network, Credentials credentials, String overlay) {
        this.network = network;
        this.credentials = credentials;
        this.overlay = overlay;
        this.ranking = network.ranking();
        this.self = credentials.identity().id();
    }

    /** Counts datagrams towards services and from them. */
    static final class Counts {
        private long sentDatagrams;
        private long sentBytes;
        private long receivedDatagrams;
        private long receivedBytes;

        void add(boolean toService, int bytes) {
            if (toService) {
                sentDatagrams++;
                sentBytes += bytes;
            } else {
                receivedDatagrams++;
                receivedBytes += bytes;
            }
        }

        CarriedFlows.Counts snapshot() {
            return new CarriedFlows.Counts(sentDatagrams, sentBytes, receivedDatagrams, receivedBytes);
        }
    }

    boolean denies(GlobalId member) {
        return credentials.denyList().denies(member) || network.isRevoked(member);
    }

    /** Counts a datagram of an application that this node could not pass on. */
    void drop(String reason) {
        dropped.merge(reason, 1L, Long::sum);
    }

    Map<String, Long> dropped() {
        return new TreeMap<>(dropped);
    }
}
