package egoist.node;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Streams take the detour that is shorter, and go on where it or the direct way dies. */
@Timeout(180)
class RelayedStreamsTest {
    private static final int SERVICE = 80;
    private static final int FAR = 60_000;
    private static final int NEAR = 8_000;
    /** What the system itself may keep at the sockets of a way, up to 32 MiB at each receiver. */
    private static final long SYSTEM_BUFFERS = 160L << 20;

    /** One way in microseconds: n1 and n2 are far from each other, and n3 is near both. */
    private static final int[][] DETOUR = {
        {0, 5_000, 5_000, 5_000}, {5_000, 0, FAR, NEAR}, {5_000, FAR, 0, NEAR}, {5_000, NEAR, NEAR, 0}
    };

    @AutoClose
    private final RunningClock clock = new RunningClock();

    @TempDir
    private Path directory;

    private static void awaitRelay(StreamOverlay streams, int port) throws Exception {
        try (Socket socket = StreamOverlay.connect(port)) {
            assertTrue(StreamOverlay.echoMillis(socket) >= 2 * FAR / 1000, "the first goes straight");
            streams.awaitRelay();
            assertTrue(StreamOverlay.echoMillis(socket) >= 2 * FAR / 1000, "streams that live stay where they are");
        }
    }

    private static boolean isReadyBeside(StreamOverlay streams) {
        return streams.node(1).streams().now().ways().stream()
                .anyMatch(way -> !way.beside().isEmpty());
    }

    @Test
    void newStreamsTakeTheShorterWayAndSurviveItsEnd() throws Exception {
        byte[] said = new byte[1_000_000];
        new Random(2).nextBytes(said);
        try (StreamOverlay streams = new StreamOverlay(directory, 3, DETOUR);
                TestService echo = new TestService(TestService.Work::echo)) {
            streams.expose(2, SERVICE, echo.port());
            streams.follow(3, StreamOverlay.rules("", "", "all"));
            int port = streams.forward("n2:" + SERVICE);
            awaitRelay(streams, port);
            try (Socket socket = StreamOverlay.connect(port)) {
                long relayed = StreamOverlay.leastEchoMillis(socket);
                assertTrue(relayed >= 4 * NEAR / 1000 && relayed < 2 * FAR / 1000, relayed + " ms");
                CompletableFuture<Void> telling = CompletableFuture.runAsync(() -> {
                    try {
                        socket.getOutputStream().write(said);
                    } catch (IOException e) {
                        throw new AssertionError(e);
                    }
                });
                assertArrayEquals(said, socket.getInputStream().readNBytes(said.length));
                telling.join();
                streams.overlay.crash(streams.node(3));
                long killed = clock.millis();
                assertThrows(
                        SocketException.class, () -> socket.getInputStream().read());
                try (Socket next = StreamOverlay.connect(port)) {
                    StreamOverlay.echoMillis(next);
                }
                long millis = clock.millis() - killed;
                assertTrue(millis < Times.here(1000), "a new stream works after " + millis + " ms");
                streams.overlay.await(
                        "counting it",
                        StreamOverlay.LONG,
                        () -> streams.node(1).carried().sums().failed().containsKey("relay-lost"));
                assertTrue(streams.overlay.log.toString().contains("new streams take the way over n3"), "an event");
            }
        }
    }

    @Test
    void aRelayTakesOverWhereTheDirectWayDies() throws Exception {
        int[][] straight = {{0, 0, 0, 0}, {0, 0, 12_000, NEAR}, {0, 12_000, 0, NEAR}, {0, NEAR, NEAR, 0}};
        try (StreamOverlay streams = new StreamOverlay(directory, 3, straight);
                TestService echo = new TestService(TestService.Work::echo)) {
            streams.expose(2, SERVICE, echo.port());
            streams.follow(3, StreamOverlay.rules("", "", "all"));
            int port = streams.forward("n2:" + SERVICE);
            try (Socket socket = StreamOverlay.connect(port)) {
                StreamOverlay.echoMillis(socket);
            }
            streams.overlay.await("a relay ready beside it", StreamOverlay.LONG, () -> isReadyBeside(streams));
            assertEquals("direct", streams.wayTo(2));
            streams.overlay.cut(streams.node(1).endpoint(), streams.node(2).endpoint());
            long cut = clock.millis();
            try (Socket socket = StreamOverlay.connect(port)) {
                StreamOverlay.echoMillis(socket);
            }
            long millis = clock.millis() - cut;
            assertTrue(millis < Times.here(1000), "a new stream works after " + millis + " ms");
            assertEquals(2, echo.served.get(), "the service saw each stream once");
        }
    }

    @Test
    void aSlowReaderHoldsUpNobodyElse() throws Exception {
        CountDownLatch end = new CountDownLatch(1);
        try (StreamOverlay streams = new StreamOverlay(directory, 3, DETOUR);
                TestService echo = new TestService(TestService.Work::echo);
                TestService slow = new TestService(socket -> awaitQuietly(end))) {
            String both = SERVICE + "=" + echo.port() + " to all, 81=" + slow.port() + " to all";
            streams.follow(2, StreamOverlay.rules(both, "", ""));
            streams.awaitCarried(2);
            streams.follow(3, StreamOverlay.rules("", "", "all"));
            int port = StreamOverlay.freePort();
            int slowly = StreamOverlay.freePort();
            String forwards = port + " -> n2:" + SERVICE + ", " + slowly + " -> n2:81";
            streams.follow(1, StreamOverlay.rules("", forwards, "nobody"));
            awaitRelay(streams, port);
            try (Socket flood = StreamOverlay.connect(slowly);
                    Socket socket = StreamOverlay.connect(port)) {
                AtomicLong said = new AtomicLong();
                CompletableFuture<Void> flooding = CompletableFuture.runAsync(() -> flood(flood, said));
                long before = -1;
                while (said.get() != before || before == 0) {
                    before = said.get();
                    Thread.sleep(1000);
                }
                assertTrue(before < SYSTEM_BUFFERS, before + " bytes are on their way");
                long relayed = StreamOverlay.leastEchoMillis(socket);
                assertTrue(relayed < 2 * FAR / 1000, relayed + " ms");
                end.countDown();
                flooding.join(); // reset, as the service has left
            } finally {
                end.countDown();
            }
        }
    }

    private static void awaitQuietly(CountDownLatch end) {
        try {
            end.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void flood(Socket socket, AtomicLong said) {
        byte[] block = new byte[10_000];
        try {
            while (true) {
                socket.getOutputStream().write(block);
                said.addAndGet(block.length);
            }
        } catch (IOException e) {
            // The test has seen enough.
        }
    }
}
