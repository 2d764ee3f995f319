package egoist.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.stream.rule.StreamRules;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A relay that carries as much as it may: applications do not notice, since their streams go another way. */
@Timeout(120)
class FullRelayTest {
    private static final int SERVICE = 80;
    private static final int STREAMS = 6;
    /** One entry gets a quarter of them. */
    private static final int PLACES = 8;

    private static final int FAR = 30_000;
    private static final int NEAR = 1_000;
    private static final int[][] DETOUR = {{0, 0, 0, 0}, {0, 0, FAR, NEAR}, {0, FAR, 0, NEAR}, {0, NEAR, NEAR, 0}};

    @TempDir
    private Path directory;

    @Test
    void whatItHasNoRoomForGoesStraight() throws Exception {
        List<Socket> sockets = new ArrayList<>();
        try (StreamOverlay streams = new StreamOverlay(directory, 3, DETOUR);
                TestService echo = new TestService(TestService.Work::echo)) {
            streams.expose(2, SERVICE, echo.port());
            streams.follow(3, StreamRules.of("", "", "", "all", new StreamRules.Limits(100, PLACES, 100_000)));
            int port = streams.forward("n2:" + SERVICE);
            sockets.add(StreamOverlay.connect(port));
            StreamOverlay.echoMillis(sockets.get(0));
            streams.awaitRelay();
            for (int i = 0; i < STREAMS; i++) {
                Socket socket = StreamOverlay.connect(port);
                sockets.add(socket);
                StreamOverlay.echoMillis(socket);
            }
            int straight = 0;
            for (Socket socket : sockets.subList(1, sockets.size())) {
                straight += StreamOverlay.echoMillis(socket) >= 2 * FAR / 1000 ? 1 : 0;
            }
            assertTrue(straight < STREAMS, "the relay has room for some");
            assertTrue(straight >= STREAMS - PLACES / 4, "it carries no more than it may: " + straight);
            assertEquals(List.of(), streams.node(1).streams().failures());
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }
}
