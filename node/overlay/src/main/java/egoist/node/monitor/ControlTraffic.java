package egoist.node.monitor;

import egoist.protocol.PeerConfig;

/**
 * Estimates the bandwidth that a node needs in each direction to maintain the overlay, for example for pings and
 * link-state announcements. The estimate follows from the protocol's settings and the number of members. The node
 * exports it as a metric, so that operators can compare it with the measured traffic.
 */
public final class ControlTraffic {
    private static final double PROBE_BITS = 736; // a 64-byte datagram with UDP and IP headers: 92 bytes
    private static final double KEEP_ALIVE_BITS = 130 * 8;
    private static final double FIXED_BYTES = 110; // the size of a signed announcement without links
    private static final double LINK_BYTES = 26;
    private static final double OVERHEAD = 1.15; // TLS records and TCP headers add 15 % to the payload
    private static final double PATH_PROBE_BITS =
            216 * 8; // a 90-byte probe, plus TLS, TCP and IP headers and acknowledgements
    private static final double MICROS = 1e6;
    // The mean number of copies of each announcement per link. It exceeds 1 because a link's connection carries
    // announcements in both directions.
    private static final double COPIES = 1.5;

    private ControlTraffic() {}

    /**
     * Returns the expected bits per second in a stable overlay, including UDP and TCP headers. This covers pings and
     * their replies, keep-alives on outgoing and incoming links, flooded refreshes of announcements, loss-detection
     * pings on outgoing links, and path probes. A probed path is assumed to have log n / log k links, and every hop
     * sends an echo.
     *
     * @param n the number of members
     */
    public static double expectedBits(PeerConfig peer, int n) {
        int k = peer.degree();
        double pingSeconds = peer.probing().periodMicros() / MICROS;
        double probes = pingSeconds == 0 ? 0 : 2.0 * Math.max(0, n - 1) * PROBE_BITS / pingSeconds;
        double linkSeconds = peer.watchesLoss() ? peer.probing().linkMicros() / MICROS : 0;
        probes += linkSeconds == 0 ? 0 : 2.0 * k * PROBE_BITS / linkSeconds;
        double keepAliveSeconds = peer.partnership().keepAliveMicros() / MICROS;
        double keepAlives = keepAliveSeconds == 0 ? 0 : 2.0 * k * KEEP_ALIVE_BITS / keepAliveSeconds;
        double announcementBytes = FIXED_BYTES + LINK_BYTES * k;
        double seconds = peer.announcing().refreshMicros() / MICROS;
        double announcements = COPIES * k * n * 8 * announcementBytes / seconds * OVERHEAD;
        double paths = peer.triesPaths() ? pathBits(peer.trying().intervalMicros() / MICROS, n, k) : 0;
        return probes + keepAlives + announcements + paths;
    }

    private static double pathBits(double everySeconds, int n, int k) {
        double hops = k < 2 ? n / 2.0 : Math.max(1, Math.log(n) / Math.log(k));
        return n < 2 ? 0 : hops * (PATH_PROBE_BITS + PROBE_BITS) / everySeconds;
    }
}
