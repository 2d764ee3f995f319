package egoist.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.node.stream.rule.StreamRules;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** An overlay whose first member leads applications to services that others expose. */
final class StreamOverlay implements AutoCloseable {
    static final Duration LONG = Await.DEADLINE;

    final LocalOverlay overlay;

    /** @param delaysMicros one way, by number; the bootstrap is 0 */
    StreamOverlay(Path directory, int members, int[]... delaysMicros) throws Exception {
        this(new LocalOverlay(directory, LocalOverlay.fast(2)), members, delaysMicros);
    }

    StreamOverlay(LocalOverlay empty, int members, int[]... delaysMicros) throws Exception {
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

    Node node(int number) {
        return overlay.nodes.get(number);
    }

    static StreamRules rules(String expose, String forward, String relay) {
        return StreamRules.of(expose, forward, "", relay, StreamRules.Limits.USUAL);
    }

    /** Exposes that under a number, to everybody, and waits until the first member knows. */
    void expose(int number, int service, int port) throws InterruptedException {
        follow(number, rules(service + "=" + port + " to all", "", ""));
        awaitCarried(number);
    }

    void awaitCarried(int number) throws InterruptedException {
        Node first = node(1);
        overlay.await(
                "news of what n" + number + " carries",
                LONG,
                () -> first.streams().isCarriedBy(node(number).id()));
    }

    void follow(int number, StreamRules rules) {
        List<String> problems = node(number).streams().follow(rules);
        if (!problems.isEmpty()) {
            throw new AssertionError(problems);
        }
    }

    /** A port of the first member that leads there. */
    int forward(String to) throws IOException {
        int port = freePort();
        follow(1, rules("", port + " -> " + to, "nobody"));
        return port;
    }

    /** How the first member's recent streams to another one go. */
    String wayTo(int number) {
        return node(1).streams().wayTo(node(number).id());
    }

    /** Waits until streams from the first member to the second take a relay. One must have gone there. */
    void awaitRelay() throws InterruptedException {
        overlay.await("a relay", LONG, () -> wayTo(2).startsWith("by "));
    }

    static int freePort() {
        return Loopback.freePort();
    }

    static Socket connect(int port) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout((int) LONG.toMillis());
        return socket;
    }

    /** What a byte takes to the service and back. */
    static long echoMillis(Socket socket) throws IOException {
        long began = System.nanoTime();
        socket.getOutputStream().write(1);
        assertEquals(1, socket.getInputStream().read());
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
    }

    /** The same where nothing else held the machine up. */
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
