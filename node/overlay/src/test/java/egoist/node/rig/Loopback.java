package egoist.node.rig;

import egoist.node.Endpoint;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

/**
 * Allocates ports on 127.0.0.1, the only loopback address that every system has.
 *
 * <p>A test often needs a node's address before the node starts, or while it is down, so it cannot bind port 0. Each test
 * process therefore reserves a block of ports below the ephemeral ranges of Linux, macOS and Windows, where no outgoing
 * connection takes a port by chance.
 *
 * <p>Allocate ports for each test, not for its class. On Linux a closed socket keeps its port until a thread that was
 * blocked on it has run again, so the next test might fail to bind it.
 */
public final class Loopback {
    public static final String HOST = "127.0.0.1";

    private static final int FIRST_PORT = 12_000;
    private static final int LAST_PORT = 32_000;
    private static final int BLOCK_SIZE = 1000;

    /** Reserves the block against other test processes by holding its first port until this process ends. */
    private static final ServerSocket RESERVATION = reserveBlock();

    private static int allocated;

    /** The port of nodes that each have an address of their own, in tests tagged {@code live}. */
    public static final int PORT = freePort();

    /** The HTTP API port of nodes that each have an address of their own, in tests tagged {@code live}. */
    public static final int PAGES = freePort();

    private Loopback() {}

    /** Returns an endpoint on which nothing listens and that no other test uses. */
    public static Endpoint freeEndpoint() {
        return new Endpoint(HOST, freePort());
    }

    /** Returns a port that is free for both TCP and UDP and that no other test uses. */
    public static synchronized int freePort() {
        for (int attempt = 1; attempt < BLOCK_SIZE; attempt++) {
            int port = RESERVATION.getLocalPort() + 1 + allocated++ % (BLOCK_SIZE - 1);
            if (isFree(port)) {
                return port;
            }
        }
        throw new IllegalStateException("all ports of the block at " + RESERVATION.getLocalPort() + " are in use");
    }

    /** Returns whether a port can be bound for both TCP and UDP. */
    public static boolean isFree(int port) {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        try (ServerSocket tcp = new ServerSocket(port, 1, address.getAddress());
                DatagramSocket udp = new DatagramSocket(address)) {
            return tcp.isBound() && udp.isBound();
        } catch (IOException e) {
            return false;
        }
    }

    private static ServerSocket reserveBlock() {
        for (int port = FIRST_PORT; port < LAST_PORT; port += BLOCK_SIZE) {
            try {
                return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
            } catch (IOException e) {
                // Another process has reserved this block.
            }
        }
        throw new IllegalStateException("no block of ports from " + FIRST_PORT + " to " + LAST_PORT + " is free");
    }
}
