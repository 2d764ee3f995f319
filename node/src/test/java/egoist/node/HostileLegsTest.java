package egoist.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Strangers reach no service and no relay, and cost a node little, whatever they begin a leg with. */
@Timeout(120)
class HostileLegsTest {
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final byte[] CALL = {(byte) 0xE6, 7, 1, 16};

    @AutoClose
    private final RunningClock clock = new RunningClock();

    @TempDir
    private Path directory;

    private LocalOverlay overlay;
    private TestService service;
    private Node node;

    @BeforeEach
    void start() throws Exception {
        overlay = new LocalOverlay(directory, LocalOverlay.fast(1));
        overlay.bootstrap();
        node = overlay.member(1);
        service = new TestService(TestService.Work::echo);
        node.streams().follow(StreamOverlay.rules("80=" + service.port() + " to all", "", "all"));
    }

    @AfterEach
    void stop() throws IOException {
        overlay.close();
        service.close();
    }

    private Socket call() throws IOException {
        Socket socket = new Socket(node.endpoint().host(), node.endpoint().port());
        socket.setSoTimeout((int) LONG.toMillis());
        return socket;
    }

    private static void assertHungUp(Socket socket) throws IOException {
        try {
            assertEquals(-1, socket.getInputStream().read(), "an answer");
        } catch (SocketException e) {
            // Hung up on in the middle of a word.
        }
    }

    @Test
    void aForgedRecordGetsNoAnswer() throws Exception {
        for (int type = 15; type < 22; type++) {
            byte[] record = Arrays.copyOf(CALL, 64);
            record[3] = (byte) type;
            try (Socket socket = call()) {
                socket.getOutputStream().write(record);
                assertHungUp(socket);
            }
        }
        overlay.await("seven refusals", LONG, () -> node.traffic().rejected().getOrDefault("leg", 0L) == 7);
        assertEquals(0, service.served.get());
    }

    @Test
    void oneThatDoesNotComeInTimeIsNotWaitedFor() throws Exception {
        long began = clock.millis();
        try (Socket silent = call();
                Socket slow = call()) {
            silent.getOutputStream().write(CALL);
            for (int i = 0; i < 64 && !isClosed(slow); i++) {
                slow.getOutputStream().write(i < CALL.length ? CALL[i] : 0);
            }
            assertHungUp(silent);
        }
        long millis = clock.millis() - began;
        assertTrue(millis < Times.here(7_000), millis + " ms, where 5 s are given");
    }

    /** Waits a second for that, or less. */
    private static boolean isClosed(Socket socket) throws IOException {
        socket.setSoTimeout(1000);
        try {
            return socket.getInputStream().read() < 0;
        } catch (SocketTimeoutException e) {
            return false;
        } catch (SocketException e) {
            return true;
        }
    }
}
