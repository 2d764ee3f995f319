package egoist.node.stream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import egoist.node.Node;
import egoist.node.rig.LocalOverlay;
import egoist.node.rig.StreamOverlay;
import egoist.node.rig.TestService;
import egoist.node.stream.rule.StreamRules;
import egoist.protocol.Environment;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that applications can reach the services that members expose, and no other ports. */
@Timeout(600)
@Tag("slow")
@ParameterizedClass
@ValueSource(strings = {"full", "partial"})
class StreamsTest {
    private static final int SERVICE = 80;
    private static final int LENGTH = 3_000_000;

    private static StreamOverlay overlay;

    @SuppressWarnings("UnusedVariable") // JUnit passes only a declared parameter on to start
    @Parameter
    private String view;

    @BeforeParameterizedClassInvocation
    static void start(String view, @TempDir Path directory) throws Exception {
        overlay = new StreamOverlay(new LocalOverlay(directory, LocalOverlay.fast(2, view)), 3);
    }

    @AfterParameterizedClassInvocation(injectArguments = false)
    static void stop() {
        overlay.close();
    }

    private static byte[] data(int length) {
        byte[] data = new byte[length];
        new Random(1).nextBytes(data);
        return data;
    }

    @Test
    void bytesArriveBothWaysAndCircuitsAreKept() throws Exception {
        byte[] data = data(LENGTH);
        try (TestService echo = new TestService(TestService.Work::echo)) {
            overlay.expose(2, SERVICE, echo.port());
            int port = overlay.forward("n2:" + SERVICE);
            for (int i = 0; i < 3; i++) {
                try (Socket socket = StreamOverlay.connect(port)) {
                    CompletableFuture<Void> sending = CompletableFuture.runAsync(() -> send(socket, data));
                    assertArrayEquals(data, socket.getInputStream().readAllBytes());
                    sending.join();
                }
                overlay.overlay.await("an idle circuit", StreamOverlay.LONG, StreamsTest::allCircuitsAreIdle);
            }
            assertEquals(3, echo.served.get());
        }
    }

    private static boolean allCircuitsAreIdle() {
        return overlay.node(1).carried().sums().busyCircuits() == 0 && StreamProbes.circuits(overlay.node(1)) > 0;
    }

    /**
     * The name {@code localhost} may resolve to an IPv4 and an IPv6 address in either order. The service listens only
     * on the last address.
     */
    @Test
    void allAddressesOfAServiceAreTried() throws Exception {
        InetAddress[] addresses = InetAddress.getAllByName("localhost");
        InetAddress last = addresses[addresses.length - 1];
        assumeTrue(NetworkInterface.getByInetAddress(last) != null, last + " is not configured");
        try (TestService echo = new TestService(last, TestService.Work::echo)) {
            overlay.follow(2, StreamOverlay.rules(SERVICE + "=localhost:" + echo.port() + " to all", "", ""));
            overlay.awaitCarried(2);
            assertTrue(isServed(overlay.forward("n2:" + SERVICE)));
        }
    }

    private static void send(Socket socket, byte[] data) {
        try {
            socket.getOutputStream().write(data);
            socket.shutdownOutput();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /**
     * As with {@code printf GET | nc -N}, the client closes its output after the request and must still receive the
     * whole response.
     */
    @Test
    void aQuestionMayEndBeforeItsAnswer() throws Exception {
        byte[] answer = data(LENGTH);
        try (TestService server = new TestService(socket -> {
            assertArrayEquals(
                    "GET".getBytes(StandardCharsets.UTF_8),
                    socket.getInputStream().readAllBytes());
            socket.getOutputStream().write(answer);
        })) {
            overlay.expose(2, SERVICE, server.port());
            try (Socket socket = StreamOverlay.connect(overlay.forward("n2:" + SERVICE))) {
                send(socket, "GET".getBytes(StandardCharsets.UTF_8));
                assertArrayEquals(answer, socket.getInputStream().readAllBytes());
            }
        }
    }

    @Test
    void aServerMaySpeakFirst() throws Exception {
        try (TestService server = new TestService(socket -> {
            socket.getOutputStream().write("SSH-2.0".getBytes(StandardCharsets.UTF_8));
            TestService.Work.echo(socket);
        })) {
            overlay.expose(2, SERVICE, server.port());
            try (Socket socket = StreamOverlay.connect(overlay.forward("n2:" + SERVICE))) {
                assertEquals("SSH-2.0", new String(socket.getInputStream().readNBytes(7), StandardCharsets.UTF_8));
                send(socket, new byte[] {1});
                assertEquals(1, socket.getInputStream().read());
                assertEquals(-1, socket.getInputStream().read());
            }
        }
    }

    /** An aborted transfer must not look complete. */
    @Test
    void aServiceThatAbortsResetsTheApplication() throws Exception {
        try (TestService server = new TestService(socket -> {
            socket.getInputStream().read();
            socket.getOutputStream().write(new byte[1000]);
            socket.getOutputStream().flush();
            socket.getInputStream().read();
            socket.setSoLinger(true, 0);
        })) {
            overlay.expose(2, SERVICE, server.port());
            try (Socket socket = StreamOverlay.connect(overlay.forward("n2:" + SERVICE))) {
                socket.getOutputStream().write(1);
                socket.getInputStream().readNBytes(1000);
                socket.getOutputStream().write(1);
                assertThrows(
                        SocketException.class, () -> socket.getInputStream().read());
            }
        }
    }

    @Test
    void aNodeThatDiesResetsTheApplication() throws Exception {
        try (TestService echo = new TestService(TestService.Work::echo)) {
            Node dying = overlay.overlay.member(9);
            overlay.overlay.await("joining", StreamOverlay.LONG, overlay.overlay::whole);
            dying.streams().follow(StreamOverlay.rules(SERVICE + "=" + echo.port() + " to all", "", ""));
            overlay.awaitCarried(overlay.overlay.nodes.indexOf(dying));
            try (Socket socket = StreamOverlay.connect(overlay.forward("n9:" + SERVICE))) {
                socket.getOutputStream().write(1);
                assertEquals(1, socket.getInputStream().read());
                overlay.overlay.crash(dying);
                assertThrows(
                        SocketException.class, () -> socket.getInputStream().read());
                overlay.overlay.await(
                        "a line about it", StreamOverlay.LONG, () -> failures().contains("exit-lost"));
            }
        }
    }

    @Test
    void anExitThatRestartsServesAgain() throws Exception {
        try (TestService echo = new TestService(TestService.Work::echo)) {
            StreamRules rules = StreamOverlay.rules(SERVICE + "=" + echo.port() + " to all", "", "");
            Node exit = overlay.overlay.member(8);
            overlay.overlay.await("joining", StreamOverlay.LONG, overlay.overlay::whole);
            exit.streams().follow(rules);
            overlay.awaitCarried(overlay.overlay.nodes.indexOf(exit));
            int port = overlay.forward("n8:" + SERVICE);
            try (Socket socket = StreamOverlay.connect(port)) {
                StreamOverlay.echoMillis(socket);
                overlay.overlay.nodes.remove(exit);
                exit.leave(Duration.ofSeconds(3), true);
                assertThrows(
                        SocketException.class, () -> socket.getInputStream().read());
            }
            overlay.overlay.start(exit.settings()).streams().follow(rules);
            overlay.overlay.await("a stream to the restarted exit", StreamOverlay.LONG, () -> isServed(port));
        }
    }

    private static boolean isServed(int port) {
        try (Socket socket = StreamOverlay.connect(port)) {
            return StreamOverlay.echoMillis(socket) >= 0;
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Streams must keep working while the protocol thread is blocked, for example by a slow disk, log or API client.
     */
    @Test
    void streamsDoNotWaitForTheirNode() throws Exception {
        ReentrantLock busy = new ReentrantLock();
        try (TestService echo = new TestService(TestService.Work::echo)) {
            Node entry = overlay.overlay.start(overlay.overlay.settings(7), world -> heldUp(world, busy));
            overlay.overlay.await("joining", StreamOverlay.LONG, overlay.overlay::whole);
            overlay.expose(2, SERVICE, echo.port());
            int port = StreamOverlay.freePort();
            entry.streams().follow(StreamOverlay.rules("", port + " -> n2:" + SERVICE, "nobody"));
            overlay.overlay.await(
                    "news of n2",
                    StreamOverlay.LONG,
                    () -> StreamProbes.isCarriedBy(entry, overlay.node(2).id()));
            try (Socket existing = StreamOverlay.connect(port)) {
                StreamOverlay.echoMillis(existing);
                busy.lock();
                try {
                    overlay.overlay.await("a busy thread", StreamOverlay.LONG, busy::hasQueuedThreads);
                    StreamOverlay.echoMillis(existing);
                    try (Socket next = StreamOverlay.connect(port)) {
                        StreamOverlay.echoMillis(next);
                    }
                } finally {
                    busy.unlock();
                }
            }
        }
    }

    /** Returns an environment whose calls block while the lock is held. */
    private static Environment heldUp(Environment world, ReentrantLock busy) {
        return (Environment) Proxy.newProxyInstance(
                Environment.class.getClassLoader(), new Class<?>[] {Environment.class}, (self, method, arguments) -> {
                    busy.lock();
                    try {
                        return method.invoke(world, arguments);
                    } finally {
                        busy.unlock();
                    }
                });
    }

    private static String failures() {
        return String.join("\n", StreamProbes.failures(overlay.node(1)));
    }

    private static void assertReset(String to, String because) throws IOException, InterruptedException {
        int port = overlay.forward(to);
        assertThrows(SocketException.class, () -> {
            try (Socket socket = StreamOverlay.connect(port)) { // the reset may arrive before connect returns
                socket.getOutputStream().write(1);
                assertTrue(socket.getInputStream().read() >= 0, "a clean end");
            }
        });
        overlay.overlay.await(because, StreamOverlay.LONG, () -> failures().contains(because));
    }

    @Test
    void whatWasNotExposedIsNotReachedAndLooksLikeNothing() throws Exception {
        try (TestService echo = new TestService(TestService.Work::echo)) {
            overlay.follow(3, StreamOverlay.rules("81=" + echo.port() + " to n2", "", ""));
            overlay.awaitCarried(3);
            assertReset("n3:81", "n3 does not expose 81 to n1");
            overlay.overlay.await(
                    "news at the exit of who asked",
                    StreamOverlay.LONG,
                    () -> List.copyOf(overlay.overlay.log).stream()
                            .anyMatch(line ->
                                    line.contains(" n3 NodeEvent[kind=REJECTED") && line.contains("n1 asks for 81")));
            assertReset("n3:" + echo.port(), "n3 does not expose " + echo.port() + " to n1");
            assertReset("n4:81", "no member is called n4; did you mean 'n");
            overlay.follow(3, StreamOverlay.rules("81=" + StreamOverlay.freePort() + " to all", "", ""));
            assertReset("n3:81", "n3: connection refused at 127.0.0.1:");
            assertEquals(0, echo.served.get());
            overlay.follow(3, StreamRules.NONE);
            overlay.overlay.await(
                    "news that n3 carries nothing",
                    StreamOverlay.LONG,
                    () -> !StreamProbes.isCarriedBy(
                            overlay.node(1), overlay.node(3).id()));
            assertReset("n3:81", "n3 carries no streams");
        }
    }

    @Test
    void aStreamEndsWithItsForwardAndNoOther() throws Exception {
        try (TestService echo = new TestService(TestService.Work::echo)) {
            overlay.expose(2, SERVICE, echo.port());
            int kept = StreamOverlay.freePort();
            int gone = StreamOverlay.freePort();
            String stays = kept + " -> n2:" + SERVICE;
            overlay.follow(1, StreamOverlay.rules("", stays + ", " + gone + " -> n2:" + SERVICE, "nobody"));
            try (Socket existing = StreamOverlay.connect(kept);
                    Socket ending = StreamOverlay.connect(gone)) {
                for (Socket socket : List.of(existing, ending)) {
                    socket.getOutputStream().write(1);
                    assertEquals(1, socket.getInputStream().read());
                }
                overlay.follow(1, StreamOverlay.rules("", stays, "nobody"));
                assertThrows(
                        SocketException.class, () -> ending.getInputStream().read());
                existing.getOutputStream().write(2);
                assertEquals(2, existing.getInputStream().read());
            }
        }
    }

    @Test
    void aStreamEndsWithItsRule() throws Exception {
        try (TestService echo = new TestService(TestService.Work::echo)) {
            overlay.expose(2, SERVICE, echo.port());
            try (Socket socket = StreamOverlay.connect(overlay.forward("n2:" + SERVICE))) {
                socket.getOutputStream().write(1);
                assertEquals(1, socket.getInputStream().read());
                overlay.follow(2, StreamOverlay.rules("81=" + echo.port() + " to all", "", ""));
                assertThrows(
                        SocketException.class, () -> socket.getInputStream().read());
            }
        }
    }
}
