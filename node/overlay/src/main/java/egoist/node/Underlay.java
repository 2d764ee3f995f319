package egoist.node;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.concurrent.Semaphore;

/**
 * Lets tests and demonstrations emulate a wide-area network between nodes that run in one process. Before a node sends
 * a UDP datagram or a message on a TCP connection, it asks this interface whether to delay or drop the data. An
 * implementation can also emulate firewalls, DNS and a wrong system clock.
 *
 * <p>Nodes in production use {@link #REAL}, which changes nothing. Implementations must be thread-safe.
 */
public interface Underlay {
    /** The real network, with no added delay or loss. */
    Underlay REAL = new Underlay() {
        @Override
        public long delayMicros(Endpoint from, Endpoint to) {
            return 0;
        }

        @Override
        public boolean passes(Endpoint from, Endpoint to) {
            return true;
        }
    };

    /** Returns the one-way delay to add between two advertised endpoints. */
    long delayMicros(Endpoint from, Endpoint to);

    /**
     * Returns whether the delay between two endpoints never changes. A slower ping then only shows that the machine was
     * busy, so a node takes the fastest of all its pings for the delay.
     */
    default boolean hasConstantDelays() {
        return false;
    }

    /** Returns whether data is delivered rather than dropped. Called for every datagram and frame. */
    boolean passes(Endpoint from, Endpoint to);

    /**
     * Returns the rate at which a node sends published messages to all its neighbours together, or 0 for no limit.
     * Other traffic is not limited.
     */
    default long uplinkBitsPerSecond(Endpoint node) {
        return 0;
    }

    /**
     * Returns the delay of one datagram or frame that {@link #passes}, or a negative number if it is lost by chance. The
     * sender calls this once for each.
     *
     * @param kind the name under which the node's traffic counts it, such as {@code ping} or {@code link_open}
     */
    default long transitMicros(Endpoint from, Endpoint to, String kind) {
        return delayMicros(from, to);
    }

    /**
     * Returns whether a node learns that the other end has closed their connection. Across a network partition, it does
     * not.
     */
    default boolean closePasses(Endpoint from, Endpoint to) {
        return true;
    }

    /** Returns the factor for the limit on probes from one IP address, which the nodes of one process all share. */
    default double probeLimitFactor() {
        return 1;
    }

    /** Returns the wall clock of a node's machine, in milliseconds since 1970. It may jump at any time. */
    default long wallMillis(Endpoint node) {
        return System.currentTimeMillis();
    }

    /** Resolves all addresses of a host. May block for a long time. */
    default InetAddress[] lookUp(String host) throws UnknownHostException {
        return InetAddress.getAllByName(host);
    }

    /**
     * Returns the permits that limit concurrent outgoing handshakes. Nodes in one process share them, so that their
     * handshakes do not all time out competing for the CPU. The default is unlimited.
     */
    default Semaphore handshakeTurns() {
        return new Semaphore(Integer.MAX_VALUE);
    }

    /**
     * Returns whether a node may now open a connection that none of its links needs. Nodes look for members to which
     * they see no path by dialling them. While many nodes start in one process, that is nearly every pair, and those
     * handshakes would keep the links waiting that create the paths.
     */
    default boolean hasSpareTurn() {
        return true;
    }

    /**
     * Creates handshake permits for all nodes of a process to share: eight per processor, because a handshake mostly
     * waits for the other end.
     */
    static Semaphore sharedTurns() {
        return new Semaphore(8 * Runtime.getRuntime().availableProcessors(), true);
    }

    /**
     * Returns whether one node can open a connection to another. A NAT or firewall blocks that in one direction, but
     * passes data in both directions on the connections that it allows.
     */
    default boolean dialsPass(Endpoint from, Endpoint to) {
        return true;
    }

    /** Returns whether UDP datagrams are delivered where TCP works. Some networks block UDP. */
    default boolean datagramsPass(Endpoint from, Endpoint to) {
        return true;
    }
}
