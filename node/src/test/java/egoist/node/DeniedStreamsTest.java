package egoist.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Whoever is denied loses its living streams at once, whether its entry, its relay or its exit denies it; so does who may not be relayed. */
@Timeout(180)
class DeniedStreamsTest {
    private static final int SERVICE = 80;
    private static final int RELAY = 2;
    private static final int FAR = 50_000;
    private static final int NEAR = 8_000;
    private static final int[] EXITS = {3, 4, 5, 6};

    @AutoClose
    private final RunningClock clock = new RunningClock();

    @TempDir
    private Path directory;

    /** One way in microseconds: the first member is far from all but the relay, which is near everybody. */
    private static int[][] delays() {
        int[][] delays = new int[7][7];
        for (int i = 1; i < delays.length; i++) {
            for (int j = 1; j < delays.length; j++) {
                boolean far = (i == 1 || j == 1) && i != RELAY && j != RELAY;
                delays[i][j] = i == j ? 0 : far ? FAR : NEAR;
            }
        }
        return delays;
    }

    private static void echo(Socket socket) throws IOException {
        socket.getOutputStream().write(1);
        assertEquals(1, socket.getInputStream().read());
    }

    private void assertEnds(String who, Socket socket, long sinceMillis) {
        assertThrows(SocketException.class, () -> socket.getInputStream().read(), who);
        long millis = clock.millis() - sinceMillis;
        assertTrue(millis < Times.here(1000), who + ": it ended after " + millis + " ms");
    }

    @Test
    void theirStreamsEnd() throws Exception {
        Map<Integer, Socket> living = new HashMap<>();
        try (StreamOverlay streams = new StreamOverlay(directory, 6, delays());
                TestService echo = new TestService(TestService.Work::echo)) {
            streams.follow(RELAY, StreamOverlay.rules("", "", "all"));
            Map<Integer, Integer> ports = new HashMap<>();
            StringBuilder forwards = new StringBuilder();
            for (int exit : EXITS) {
                streams.expose(exit, SERVICE, echo.port());
                ports.put(exit, StreamOverlay.freePort());
                forwards.append(forwards.isEmpty() ? "" : ", ")
                        .append(ports.get(exit))
                        .append(" -> n")
                        .append(exit)
                        .append(":" + SERVICE);
            }
            streams.follow(1, StreamOverlay.rules("", forwards.toString(), "nobody"));
            for (int exit : EXITS) {
                try (Socket first = StreamOverlay.connect(ports.get(exit))) {
                    echo(first);
                }
            }
            for (int exit : EXITS) {
                streams.overlay.await(
                        "a relay to n" + exit,
                        StreamOverlay.LONG,
                        () -> streams.wayTo(exit).equals("by n" + RELAY));
                living.put(exit, StreamOverlay.connect(ports.get(exit)));
                echo(living.get(exit));
            }

            assertEnds("the entry denies the exit", living.get(3), deny(streams, 1, 3));
            assertEnds("the exit denies the entry", living.get(4), deny(streams, 4, 1));
            assertEnds("the relay denies the exit", living.get(5), deny(streams, RELAY, 5));
            echo(living.get(6));
            long told = clock.millis();
            streams.follow(RELAY, StreamOverlay.rules("", "", "n3"));
            assertEnds("the relay relays for others alone", living.get(6), told);
        } finally {
            for (Socket socket : living.values()) {
                socket.close();
            }
        }
    }

    private long deny(StreamOverlay streams, int by, int whom) throws IOException {
        Files.writeString(streams.overlay.denied(by), streams.node(whom).id() + "\n");
        long told = clock.millis();
        assertTrue(streams.node(by).readSecrets().contains("den"), "the list was read");
        return told;
    }
}
