package egoist.node.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.LinkRules;
import egoist.node.Node;
import egoist.node.rig.LocalOverlay;
import egoist.node.rig.StreamOverlay;
import egoist.node.rig.TestService;
import egoist.node.stream.rule.StreamRules;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that streams between real nodes change their relay without their applications noticing. The direct route from
 * node n1 to node n2 is blocked, so that streams must use a relay whatever round-trip times are measured.
 */
@Timeout(600)
@Tag("slow")
@ParameterizedClass
@ValueSource(strings = {"full", "partial"})
class RelayedStreamsTest {
    private static final int SERVICE = 80;

    @Parameter
    private String view;

    @TempDir
    private Path directory;

    private final List<Socket> sockets = new ArrayList<>();
    private StreamOverlay streams;
    private TestService echo;
    private int port;

    @BeforeEach
    void start() throws Exception {
        streams = new StreamOverlay(new LocalOverlay(directory, LocalOverlay.fast(2, view)), 4);
        echo = new TestService(TestService.Work::echo);
        streams.expose(2, SERVICE, echo.port());
        port = streams.forward("n2:" + SERVICE);
        streams.overlay.cut(streams.node(1).endpoint(), streams.node(2).endpoint());
    }

    @AfterEach
    void stop() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        streams.close();
        echo.close();
    }

    private Socket connect() throws IOException {
        Socket socket = StreamOverlay.connect(port);
        sockets.add(socket);
        StreamOverlay.echoMillis(socket);
        return socket;
    }

    private void relay(int number) {
        streams.follow(number, StreamOverlay.rules("", "", "all"));
    }

    private long streamsOver(String relay) {
        return streams.node(1).carried().streams().stream()
                .filter(stream -> stream.relay().equals(relay))
                .count();
    }

    /** Runs an action, and checks that it moves the only open stream to the given relay. */
    private void assertMovesTo(Node relay, Socket socket, Runnable action) throws Exception {
        action.run();
        streams.overlay.await(
                "the move", StreamOverlay.LONG, () -> streamsOver(relay.id().toString()) == 1);
        StreamOverlay.echoMillis(socket);
    }

    @Test
    void aStreamLeavesRelaysThatAreExcludedOrWithdrawnOrDead() throws Exception {
        Node three = streams.node(3);
        Node four = streams.node(4);
        relay(3);
        Socket socket = connect();
        relay(4);
        if (view.equals("full")) {
            assertMovesTo(four, socket, () -> streams.node(1).follow(LinkRules.of("n3", "")));
            streams.node(1).follow(LinkRules.NONE);
        } else {
            // A node with a partial view refuses rules for links.
            assertMovesTo(four, socket, () -> streams.follow(3, StreamOverlay.rules("", "", "n2")));
            relay(3);
        }
        assertMovesTo(three, socket, () -> streams.follow(4, StreamOverlay.rules("", "", "n2")));
        relay(4);
        assertMovesTo(four, socket, () -> streams.overlay.crash(three));
        assertEquals(1, echo.served.get());
        assertEquals(List.of(), StreamProbes.failures(streams.node(1)));
    }

    @Test
    void aLeavingRelayCarriesItsStreamsUntilTheyHaveMoved() throws Exception {
        relay(3);
        Socket socket = connect();
        streams.node(3).streams().leave();
        StreamOverlay.echoMillis(socket);
        assertMovesTo(streams.node(4), socket, () -> relay(4));

        deny(2, 1);
        assertThrows(SocketException.class, () -> socket.getInputStream().read());
    }

    @Test
    void streamsBeyondTheLimitOfARelayTakeAnotherRoute() throws Exception {
        streams.follow(3, StreamRules.of("", "", "", "all", new StreamRules.Limits(100, 2, 100_000)));
        connect();
        // A stream fails at once if all known relays are full. The service shows when the other's record has arrived.
        streams.follow(4, StreamOverlay.rules(SERVICE + " to all", "", "all"));
        streams.awaitCarried(4);
        TimeUnit.NANOSECONDS.sleep(NodeOverlay.RELAYS_NANOS);
        for (int i = 0; i < 5; i++) {
            connect();
        }
        long limited = streamsOver(streams.node(3).id().toString());
        assertTrue(limited >= 1 && limited <= 2, "the relay carries 2 circuits, not  " + limited);

        deny(3, 2);
        streams.overlay.await(
                "the move",
                StreamOverlay.LONG,
                () -> streamsOver(streams.node(4).id().toString()) == 6);
        deny(1, 2);
        for (Socket socket : sockets) {
            assertThrows(SocketException.class, () -> socket.getInputStream().read());
        }
    }

    private void deny(int by, int whom) throws Exception {
        Path list =
                Files.writeString(directory.resolve("list"), streams.node(whom).id() + "\n");
        String report = streams.overlay.changeSecrets(
                streams.node(by), () -> Files.move(list, streams.overlay.denied(by), StandardCopyOption.ATOMIC_MOVE));
        assertTrue(report.contains("den"), "the list was read");
    }
}
