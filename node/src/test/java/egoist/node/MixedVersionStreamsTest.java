package egoist.node;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests streams in which the first node, the relay or the last node runs the released commit 3876b80, which cannot
 * resume streams, while the other nodes run this version.
 */
@Tag("live")
@Timeout(1200)
class MixedVersionStreamsTest {
    private static final int ABORT = 0xFF;

    @TempDir
    private Path directory;

    /** Echoes the input, but aborts the connection if the input starts with {@link #ABORT}. */
    private static void serve(Socket socket) throws IOException {
        if (socket.getInputStream().read() == ABORT) {
            socket.setSoLinger(true, 0);
        } else {
            TestService.Work.echo(socket);
        }
    }

    @ParameterizedTest
    @EnumSource
    void streamsWork(ForcedRelay.Role released) throws Exception {
        Map<ForcedRelay.Role, String> jars = Map.of(released, ReleasedJar.of("3876b80"));
        try (TestService service = new TestService(MixedVersionStreamsTest::serve);
                ForcedRelay overlay = new ForcedRelay(directory, 131, jars, NodeProcess.OPTIONS, service.port());
                Socket lasting = StreamOverlay.connect(overlay.port(0))) {
            lasting.getOutputStream().write(0);
            // circuits are reused both after a normal close and after an abort
            for (int round = 0; round < 10; round++) {
                assertEchoedToTheEnd(overlay.port(0), round);
                assertEchoedToTheEnd(overlay.direct().port(), round);
                try (Socket socket = StreamOverlay.connect(overlay.port(0))) {
                    socket.getOutputStream().write(ABORT);
                    assertThrows(
                            SocketException.class, () -> socket.getInputStream().read());
                }
            }
            Thread.sleep(20_000); // the released version resets a stream after 15 s without keep-alives
            StreamOverlay.echoMillis(lasting);

            overlay.relay().signal("KILL");
            overlay.relay().awaitEnd(60);
            if (released == ForcedRelay.Role.RELAY) {
                overlay.relay().start();
                StreamOverlay.echoMillis(lasting);
            } else {
                assertThrows(
                        SocketException.class, () -> lasting.getInputStream().read());
            }
        }
    }

    private static void assertEchoedToTheEnd(int port, int seed) throws IOException {
        byte[] data = new byte[seed * seed * 30_000];
        new Random(seed).nextBytes(data);
        try (Socket socket = StreamOverlay.connect(port)) {
            CompletableFuture<Void> sent = CompletableFuture.runAsync(() -> {
                try {
                    socket.getOutputStream().write(0);
                    socket.getOutputStream().write(data);
                    socket.shutdownOutput();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            assertArrayEquals(data, socket.getInputStream().readNBytes(data.length));
            assertEquals(-1, socket.getInputStream().read());
            sent.join();
        }
    }
}
