package egoist.node.stream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.rig.Effort;
import egoist.node.rig.Footprint;
import egoist.node.rig.LocalOverlay;
import egoist.node.rig.StreamOverlay;
import egoist.node.rig.TestService;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests many short connections and a large transfer through a relay. */
@Tag("live")
@Timeout(600)
class StreamLoadTest {
    private static final int SERVICE = 80;
    private static final int FAR = 60_000;
    private static final int NEAR = 1_000;
    private static final int[][] DETOUR = {{0, 0, 0, 0}, {0, 0, FAR, NEAR}, {0, FAR, 0, NEAR}, {0, NEAR, NEAR, 0}};
    private static final int CONNECTIONS = Effort.cases(2000, 10_000);
    private static final int AT_ONCE = 8;
    private static final Duration KEPT = Duration.ofMinutes(5);
    /** Each sample of the footprint costs a full garbage collection. */
    private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(3);

    private static final int MEGA = 1 << 20;
    private static final int MEGABYTES = Integer.getInteger("egoist.load.megabytes", Effort.cases(64, 256));

    @TempDir
    private Path directory;

    private static void request(int port) throws IOException {
        try (Socket socket = StreamOverlay.connect(port)) {
            socket.getOutputStream().write(new byte[100]);
            socket.shutdownOutput();
            assertEquals(100, socket.getInputStream().readAllBytes().length);
        }
    }

    private static void requests(int port) throws IOException {
        for (int i = 0; i < CONNECTIONS / AT_ONCE; i++) {
            request(port);
        }
    }

    private static byte[] send(Socket socket, Random random) throws Exception {
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        byte[] block = new byte[MEGA];
        for (int i = 0; i < MEGABYTES; i++) {
            random.nextBytes(block);
            digest.update(block);
            socket.getOutputStream().write(block);
        }
        socket.shutdownOutput();
        return digest.digest();
    }

    private static byte[] receive(Socket socket) throws Exception {
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        byte[] block = new byte[MEGA];
        for (int read = socket.getInputStream().read(block);
                read >= 0;
                read = socket.getInputStream().read(block)) {
            digest.update(block, 0, read);
        }
        return digest.digest();
    }

    @Test
    void shortConnectionsAndALargeTransfer() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
        try (StreamOverlay streams =
                        new StreamOverlay(new LocalOverlay(directory, 129, LocalOverlay.fast(2)), 3, DETOUR);
                TestService echo = new TestService(TestService.Work::echo)) {
            streams.expose(2, SERVICE, echo.port());
            streams.follow(3, StreamOverlay.rules("", "", "all"));
            int port = streams.forward("n2:" + SERVICE);
            request(port);
            streams.awaitRelay();
            Footprint before = Footprint.now();
            long began = System.nanoTime();
            List<Future<?>> all = new ArrayList<>();
            for (int i = 0; i < AT_ONCE; i++) {
                all.add(threads.submit(() -> {
                    requests(port);
                    return null;
                }));
            }
            for (Future<?> one : all) {
                one.get();
            }
            double seconds = (System.nanoTime() - began) / 1e9;
            int circuits = StreamProbes.circuits(streams.node(1));
            System.out.printf(
                    Locale.ROOT,
                    "%d connections in %.1f s, %d circuits, %s%n",
                    CONNECTIONS,
                    seconds,
                    circuits,
                    streams.node(1).carried().sums());
            assertEquals(List.of(), StreamProbes.failures(streams.node(1)));
            assertTrue(circuits <= 64, circuits + " circuits");

            began = System.nanoTime();
            try (Socket socket = StreamOverlay.connect(port)) {
                Future<byte[]> sent = threads.submit(() -> send(socket, new Random(3)));
                assertArrayEquals(receive(socket), sent.get());
            }
            System.out.printf(
                    Locale.ROOT, "%d MiB there and back in %.1f s%n", MEGABYTES, (System.nanoTime() - began) / 1e9);
            long rested = streams.overlay.await("threads, descriptors and memory as before", KEPT, () -> {
                LockSupport.parkNanos(SAMPLE_INTERVAL.toNanos());
                return Footprint.now().isNoMoreThan(before);
            });
            System.out.printf("as before after %d s: %s%n", rested / 1000, Footprint.now());
        } finally {
            threads.shutdownNow();
        }
    }
}
