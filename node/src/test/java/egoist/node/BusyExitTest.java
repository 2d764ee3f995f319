package egoist.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.Socket;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The first connection to an exit fails or stands still, as on a busy machine, and there is no relay: the stream comes about all the same. */
@Timeout(120)
class BusyExitTest {
    private static final int SERVICE = 80;
    private static final int LONG_MICROS = 8_000_000;

    @TempDir
    private Path directory;

    private StreamOverlay streams;
    private TestService echo;
    private int port;

    @BeforeEach
    void start() throws Exception {
        streams = new StreamOverlay(directory, 2);
        echo = new TestService(TestService.Work::echo);
        streams.expose(2, SERVICE, echo.port());
        port = streams.forward("n2:" + SERVICE);
    }

    @AfterEach
    void stop() throws Exception {
        streams.close();
        echo.close();
    }

    /** An application begins while the trouble lasts, and is served once when it is over. */
    private void beginAndEnd(Trouble trouble) throws Exception {
        try (Socket socket = StreamOverlay.connect(port)) {
            socket.getOutputStream().write(1);
            TimeUnit.MILLISECONDS.sleep(500);
            trouble.end();
            assertEquals(1, socket.getInputStream().read());
        }
        assertEquals(1, echo.served.get());
    }

    private interface Trouble {
        void end();
    }

    @Test
    void aFirstConnectionThatFailsIsMadeAgain() throws Exception {
        streams.overlay.cut(streams.node(1).endpoint(), streams.node(2).endpoint());
        beginAndEnd(streams.overlay::heal);
    }

    @Test
    void besideOneThatStandsStillAnotherIsMade() throws Exception {
        streams.overlay.delaysMicros = new int[][] {{0, 0, 0}, {0, 0, LONG_MICROS}, {0, LONG_MICROS, 0}};
        beginAndEnd(() -> streams.overlay.delaysMicros = new int[0][]);
    }
}
