package egoist.node;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.identity.DenyList;
import egoist.node.rig.Await;
import egoist.node.rig.LocalOverlay;
import egoist.node.rig.Loopback;
import egoist.node.rig.StreamOverlay;
import egoist.node.rig.TestService;
import egoist.node.rig.UdpEcho;
import egoist.node.stream.StreamProbes;
import egoist.node.stream.rule.StreamRules;
import egoist.node.view.NodeProblem;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A machine crashes and is reinstalled under its name. Both ends must learn what to run, and that must help. */
@Timeout(600)
@Tag("slow")
class ReplacedMemberTest {
    @TempDir
    private Path directory;

    private final int toSecond = Loopback.freePort();
    private final int toFirst = Loopback.freePort();

    @Test
    void connectionsInBothDirectionsFailWithAdviceUntilTheNameIsForgotten() throws Exception {
        try (StreamOverlay streams = new StreamOverlay(directory, 2);
                TestService echo = new TestService(TestService.Work::echo);
                UdpEcho udp = new UdpEcho(0);
                DatagramSocket client = UdpEcho.client()) {
            String expose = "80=" + echo.port() + " to %1$s, 53/udp=" + udp.port() + " to %1$s";
            String forward = "%1$d -> %2$s:80, %1$d/udp -> %2$s:53";
            StreamRules second =
                    StreamOverlay.rules(expose.formatted("n1"), forward.formatted(toFirst, "n1"), "nobody");
            Node first = streams.node(1);
            streams.follow(1, StreamOverlay.rules(expose.formatted("n2"), forward.formatted(toSecond, "n2"), "nobody"));
            Await.until(
                    "the pin of the unused name", () -> Files.exists(directory.resolve("n1/names")), first::members);
            streams.follow(2, second);
            streams.awaitCarried(2);
            Await.until("a first connection", () -> echoes(toSecond), () -> StreamProbes.failures(first));
            try (Socket open = StreamOverlay.connect(toSecond)) {
                StreamOverlay.echoMillis(open);
                streams.overlay.cut(streams.overlay.endpoint(1), streams.overlay.endpoint(2));
                streams.overlay.crash(streams.node(2));
                streams.overlay.forgetIdentity(2);
                Node again = streams.overlay.start(streams.overlay.settings(2, 3, LocalOverlay.KEY, DenyList.empty()));
                assertTrue(again.streams().follow(second).isEmpty());

                String there = "run 'egoist node members --forget n2' on n1";
                String here = "run 'egoist node members --forget n2' on this machine";
                awaitFailure(again, "n1:80", there, () -> echoes(toFirst));
                awaitFailure(again, "n1:53/udp", there, () -> UdpEcho.echoes(client, toFirst, new byte[1]));
                awaitFailure(first, "n2:53/udp", here, () -> UdpEcho.echoes(client, toSecond, new byte[1]));
                assertThrows(SocketException.class, () -> open.getInputStream().read(), "it must not wait for a route");
                awaitFailure(first, "n2:80", here, () -> echoes(toSecond));

                // With access to another UDP service, the refusal comes for the flow instead of for its carrier.
                assertTrue(again.streams()
                        .follow(StreamOverlay.rules(
                                expose.formatted("n1"),
                                "%1$d -> n1:80, %1$d/udp -> n1:54".formatted(toFirst),
                                "nobody"))
                        .isEmpty());
                streams.follow(
                        1,
                        StreamOverlay.rules(
                                expose.formatted("n2") + ", 55/udp to all",
                                forward.formatted(toSecond, "n2"),
                                "nobody"));
                awaitFailure(again, "n1:54/udp", there, () -> UdpEcho.echoes(client, toFirst, new byte[1]));

                assertTrue(first.forgetName("n2"));
                Await.until("access", () -> echoes(toFirst) && echoes(toSecond), () -> StreamProbes.failures(first));
            }
        }
    }

    @Test
    void aNodeThatIsNoLongerAdmittedDoesNotWaitForARoute() throws Exception {
        try (StreamOverlay streams = new StreamOverlay(directory, 2);
                TestService echo = new TestService(TestService.Work::echo)) {
            Node removed = streams.node(1);
            streams.follow(2, StreamOverlay.rules("80=" + echo.port() + " to all", "", "nobody"));
            streams.follow(1, StreamOverlay.rules("", toSecond + " -> n2:80", "nobody"));
            streams.awaitCarried(2);
            Await.until("a first connection", () -> echoes(toSecond), () -> StreamProbes.failures(removed));
            try (Socket open = StreamOverlay.connect(toSecond)) {
                StreamOverlay.echoMillis(open);
                streams.overlay.cut(streams.overlay.endpoint(1), streams.overlay.endpoint(2));
                removed.problemList()
                        .update("test", List.of(NodeProblem.blocking(NodeProblem.Cause.CERTIFICATE, "it was removed")));
                awaitFailure(removed, "n2:80", "it was removed", () -> echoes(toSecond));
                assertThrows(SocketException.class, () -> open.getInputStream().read());
            }
        }
    }

    private static void awaitFailure(Node node, String target, String advice, Await.Condition attempt)
            throws Exception {
        Await.until(
                "the advice for " + target,
                () -> {
                    assertFalse(attempt.holds(), "the name must not pass to the new machine by itself");
                    return node.carried().failures().stream()
                            .anyMatch(
                                    one -> one.to().equals(target) && one.text().contains(advice));
                },
                () -> StreamProbes.failures(node));
    }

    private static boolean echoes(int port) {
        try (Socket socket = StreamOverlay.connect(port)) {
            socket.getOutputStream().write(1);
            return socket.getInputStream().read() == 1;
        } catch (IOException e) {
            return false;
        }
    }
}
