package egoist.node.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.rig.Await;
import egoist.node.rig.StreamOverlay;
import egoist.node.rig.TestService;
import egoist.node.stream.rule.StreamRules;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two members use one service of a third, whose places for streams are limited. */
@Timeout(600)
@Tag("slow")
class MemberShareTest {
    private static final int LIMIT = 36;

    private final List<Socket> sockets = new ArrayList<>();

    @AfterEach
    void closeSockets() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    /** Opens idle connections from a member until one is refused, and returns their number. */
    private int fillPool(StreamOverlay streams, int member) throws Exception {
        int port = StreamOverlay.freePort();
        streams.follow(member, StreamOverlay.rules("", port + " -> n3:7 direct", "nobody"));
        streams.overlay.await(
                "the service",
                Await.DEADLINE,
                () -> StreamProbes.isCarriedBy(
                        streams.node(member), streams.node(3).id()));
        for (int count = 0; ; count++) {
            try {
                Socket socket = StreamOverlay.connect(port);
                sockets.add(socket);
                socket.getOutputStream().write(1);
                if (socket.getInputStream().read() < 0) {
                    return count;
                }
            } catch (SocketException e) {
                return count;
            }
        }
    }

    @Test
    void oneMembersIdlePoolLeavesRoomForAnother(@TempDir Path directory) throws Exception {
        try (StreamOverlay streams = new StreamOverlay(directory, 3);
                TestService echo = new TestService(TestService.Work::echo)) {
            streams.overlay.await("joining", Await.DEADLINE, streams.overlay::acquainted);
            StreamRules.Limits limits = new StreamRules.Limits(LIMIT, 256, 100_000);
            streams.follow(3, StreamRules.of("7=" + echo.port() + " to all", "", "", "", limits));
            assertEquals(LIMIT * 8 / 9, fillPool(streams, 1));
            assertTrue(fillPool(streams, 2) >= 3);
            Await.until(
                    "the status to name the member",
                    () -> streams.node(3).problemList().current().toString().contains("too many connections from n1"),
                    streams.node(3).problemList()::current);
        }
    }
}
