package egoist.sim.measure;

import egoist.protocol.PeerConfig;
import egoist.protocol.message.Announcement;
import egoist.protocol.message.MessageCodec;
import egoist.protocol.message.Ping;
import egoist.protocol.message.Pong;
import java.util.Arrays;
import java.util.List;

/**
 * Calculates from formulas how much control traffic two full-mesh routing systems would cause, in bits sent per peer
 * and second, for comparison with Egoist. In both systems, each of the n peers probes all others, and a route has at
 * most one intermediate peer.
 *
 * <p>In RON (Andersen, Balakrishnan, Kaashoek, Morris, SOSP 2001), each peer sends its n - 1 link costs to all others,
 * which makes about n^2 values per peer. In the quorum system of Sontag et al. (CoNEXT 2009), the peers form a square
 * grid, and each peer sends its costs only to the peers in its row and column. Each peer thus learns the costs of all
 * peers in its row and column. For every pair of those peers, it computes the best intermediate peer, and sends the
 * results back in replies. Costs and replies together make about 4 n^1.5 values per peer.
 *
 * <p>Both formulas use Egoist's intervals for probes and announcements. Each is evaluated twice: with the message sizes
 * of the EGOIST papers ({@code paper-bits-per-s}), and with the sizes that this implementation encodes
 * ({@code message-bits-per-s}). An entry in a reply is assumed to be as large as an entry in a list of link costs.
 */
public final class MeshOverhead {
    private static final double PING_BITS = 320;
    private static final double HEADER_BITS = 192;
    private static final double LINK_BITS = 32;
    /** A link cost in microseconds whose encoding has the typical length. */
    private static final int USUAL_COST = 60_000;

    private MeshOverhead() {}

    /**
     * Returns the control traffic of RON (Resilient Overlay Networks), in which each peer sends the costs of all its
     * links to every other peer.
     */
    public static List<Measured> relay(int peers, PeerConfig config) {
        double paper = (peers - 1) * (HEADER_BITS + LINK_BITS * (peers - 1));
        double encoded = 8.0 * (peers - 1) * announcementBytes(peers, peers - 1);
        return measured(peers, paper, encoded, config);
    }

    /**
     * Returns the control traffic of the quorum system. Peers form a square grid, and each sends its link costs to the
     * peers in its row and column, which reply with the best relays.
     */
    public static List<Measured> quorum(int peers, PeerConfig config) {
        int side = (int) Math.ceil(Math.sqrt(peers));
        int others = Math.min(peers - 1, 2 * (side - 1));
        double paper = others * (HEADER_BITS + LINK_BITS * (peers - 1) + HEADER_BITS + LINK_BITS * others);
        double encoded = 8.0 * others * (announcementBytes(peers, peers - 1) + announcementBytes(peers, others));
        return measured(peers, paper, encoded, config);
    }

    private static List<Measured> measured(int peers, double paperBits, double encodedBits, PeerConfig config) {
        double pingSeconds = config.probing().periodMicros() / 1e6;
        double announceSeconds = config.announcing().periodMicros() / 1e6;
        double probes = pingSeconds == 0 ? 0 : (peers - 1) / pingSeconds;
        int probeBytes = MessageCodec.wireBytes(new Ping(0)) + MessageCodec.wireBytes(new Pong(0, 0));
        return List.of(
                new Measured("paper-bits-per-s", "ping", probes * PING_BITS),
                new Measured("paper-bits-per-s", "routing", paperBits / announceSeconds),
                new Measured("message-bits-per-s", "ping", probes * 8 * probeBytes),
                new Measured("message-bits-per-s", "routing", encodedBits / announceSeconds));
    }

    /** Returns the encoded size of an announcement with the given number of links. */
    private static int announcementBytes(int peers, int links) {
        int[] neighbours = new int[links];
        Arrays.setAll(neighbours, i -> i + peers - links);
        int[] costs = new int[links];
        Arrays.fill(costs, USUAL_COST);
        return MessageCodec.wireBytes(new Announcement(0, 1, 1, false, neighbours, costs, new boolean[links]));
    }
}
