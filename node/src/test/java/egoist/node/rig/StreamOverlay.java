package egoist.node.rig;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.node.Node;
import egoist.node.stream.StreamProbes;
import egoist.node.stream.rule.StreamRules;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * An overlay for stream tests, in which the first member forwards local ports to services that other members expose.
 */
public final class StreamOverlay implements AutoCloseable {
    public static final Duration LONG = Await.DEADLINE;

    public final LocalOverlay overlay;

    /**
     * Starts the overlay and waits until all members have joined.
     *
     * @param delaysMicros the one-way delays, indexed by node number; the bootstrap node is number 0
     */
    public StreamOverlay(Path directory, int members, int[]... delaysMicros) throws Exception {
        this(new LocalOverlay(directory, LocalOverlay.fast(2)), members, delaysMicros);
    }

    public StreamOverlay(LocalOverlay empty, int members, int[]... delaysMicros) throws Exception {
        overlay = empty;
        overlay.delaysMicros = delaysMicros;
        boolean whole = false;
        try {
            overlay.bootstrap();
            for (int i = 1; i <= members; i++) {
                overlay.member(i);
            }
            overlay.await("joining", LONG, overlay::whole);
            whole = true;
        } finally {
            if (!whole) {
                overlay.close();
            }
        }
    }

    public Node node(int number) {
        return overlay.nodes.get(number);
    }

    public static StreamRules rules(String expose, String forward, String relay) {
        return StreamRules.of(expose, forward, "", relay, StreamRules.Limits.USUAL);
    }

    /**
     * Makes a member expose a local port to all members under a service number, and waits until the first member has
     * learned of it.
     */
    public void expose(int number, int service, int port) throws InterruptedException {
        follow(number, rules(service + "=" + port + " to all", "", ""));
        awaitCarried(number);
    }

    public void awaitCarried(int number) throws InterruptedException {
        Node first = node(1);
        overlay.await(
                "news of what n" + number + " carries",
                LONG,
                () -> StreamProbes.isCarriedBy(first, node(number).id()));
    }

    public void follow(int number, StreamRules rules) {
        List<String> problems = node(number).streams().follow(rules);
        if (!problems.isEmpty()) {
            throw new AssertionError(problems);
        }
    }

    /** Makes the first member forward a free local port to a target such as {@code n2:80}, and returns the port. */
    public int forward(String to) throws IOException {
        int port = freePort();
        follow(1, rules("", port + " -> " + to, "nobody"));
        return port;
    }

    /** Describes the route of the first member's recent streams to the member with that number. */
    String wayTo(int number) {
        return StreamProbes.routeTo(node(1), node(number).id());
    }

    /**
     * Waits until streams from the first member to the second use a relay. A stream must have been opened before,
     * because routes are measured only to members in use.
     */
    public void awaitRelay() throws InterruptedException {
        overlay.await("a relay", LONG, () -> wayTo(2).startsWith("by "));
    }

    public static int freePort() {
        return Loopback.freePort();
    }

    public static Socket connect(int port) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout((int) LONG.toMillis());
        return socket;
    }

    /** Sends one byte to the echo service and returns the milliseconds until it comes back. */
    public static long echoMillis(Socket socket) throws IOException {
        long began = System.nanoTime();
        socket.getOutputStream().write(1);
        assertEquals(1, socket.getInputStream().read());
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
    }

    /** Returns the fastest of five echoes in milliseconds, which filters out delays caused by load on the machine. */
    static long leastEchoMillis(Socket socket) throws IOException {
        long least = Long.MAX_VALUE;
        for (int echo = 0; echo < 5; echo++) {
            least = Math.min(least, echoMillis(socket));
        }
        return least;
    }

    @Override
    public void close() {
        overlay.close();
    }
}
