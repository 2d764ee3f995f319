package egoist.node.stream.udp;

import java.util.concurrent.TimeUnit;

/**
 * Limits the extra pings (<em>probes</em>) with which a node measures packet loss in order to choose the best route to
 * a member. Probes may amount to 2 % of the UDP traffic that the node forwards to and from that member, so this class
 * also measures that traffic. The budget for the next ten minutes may be spent in advance. The node can therefore
 * compare routes as soon as traffic begins, for example at the start of a voice call.
 */
final class ProbeBudget {
    /** The bytes that the node, DTLS, UDP and IPv4 add to an application's datagram. */
    private static final int DATA_OVERHEAD = 100;
    /** The bytes of a short ping and its pong, with the same headers. */
    private static final int PROBE_BYTES = 245;

    private static final double SHARE = 0.02;
    private static final int ADVANCE_SECONDS = 600;
    private static final int MAX_SAVED_BYTES = 3000 * PROBE_BYTES;
    private static final double SECOND = (double) TimeUnit.SECONDS.toNanos(1);

    private double balance;
    private long measuredNanos;

    // The traffic since the latest measurement.
    private long payload;
    private int sent;
    private int received;

    // The rates of the latest measurement.
    private double payloadPerSecond;
    private double bytesPerSecond;
    private double datagramsPerSecond;

    ProbeBudget(long now) {
        measuredNanos = now;
    }

    /** Counts a datagram of an application. */
    void carried(boolean toExit, int bytes) {
        payload += bytes;
        sent += toExit ? 1 : 0;
        received += toExit ? 0 : 1;
    }

    /** Must be called about once a second. */
    void measure(long now) {
        double seconds = Math.max(1, (now - measuredNanos) / SECOND);
        double bytes = (double) payload + (double) DATA_OVERHEAD * (sent + received);
        balance = Math.min(MAX_SAVED_BYTES, balance + SHARE * bytes);
        payloadPerSecond = payload / seconds;
        bytesPerSecond = bytes / seconds;
        datagramsPerSecond = Math.max(sent, received) / seconds;
        measuredNanos = now;
        payload = 0;
        sent = 0;
        received = 0;
    }

    /** Returns the applications' bytes per second in both directions together. */
    double payloadPerSecond() {
        return payloadPerSecond;
    }

    /** Returns the bytes per second in both directions together, with their headers. */
    double bytesPerSecond() {
        return bytesPerSecond;
    }

    /** Returns the datagrams per second in the busier direction. */
    double datagramsPerSecond() {
        return datagramsPerSecond;
    }

    /** Returns the number of probes that may be sent; none while the flows are idle. */
    int available() {
        double bytes = bytesPerSecond == 0 ? 0 : balance + SHARE * ADVANCE_SECONDS * bytesPerSecond;
        return (int) Math.max(0, bytes / PROBE_BYTES);
    }

    void spend(int probes) {
        balance -= (double) probes * PROBE_BYTES;
    }
}
