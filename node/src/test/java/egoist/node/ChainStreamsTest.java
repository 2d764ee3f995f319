package egoist.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.rig.Await;
import egoist.node.rig.LocalOverlay;
import egoist.node.rig.Loopback;
import egoist.node.rig.StreamOverlay;
import egoist.node.rig.TestService;
import egoist.node.rig.UdpEcho;
import egoist.node.stream.StreamProbes;
import egoist.node.stream.rule.Forward;
import egoist.node.stream.rule.StreamRules;
import egoist.node.transport.HopConnection;
import egoist.node.transport.HopConnections;
import egoist.node.transport.HopTls;
import egoist.node.transport.frame.PathRequest;
import egoist.node.transport.frame.PathStamp;
import egoist.node.view.Carried;
import egoist.node.view.Member;
import egoist.node.view.MissingRoute;
import egoist.node.view.RouteTestPlan;
import egoist.node.view.RouteTestResult;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.DatagramSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Streams between real nodes of which only neighbours can talk: n1 - n2 - n3 - n4. */
@Tag("slow")
class ChainStreamsTest {
    private static final int LAST = 4;

    private final Map<Integer, Node> nodes = new HashMap<>();
    private final int port = Loopback.freePort();
    private LocalOverlay overlay;
    private TestService echo;

    @BeforeEach
    void createChain(@TempDir Path directory) throws Exception {
        echo = new TestService(TestService.Work::echo);
        overlay = new LocalOverlay(directory, LocalOverlay.fast(3));
        for (int one = 1; one <= LAST; one++) {
            for (int other = one + 2; other <= LAST; other++) {
                overlay.cut(overlay.endpoint(one), overlay.endpoint(other));
            }
        }
    }

    @AfterEach
    void stop() throws IOException {
        overlay.close();
        echo.close();
    }

    private void start(int number, NodeSettings.Hidden hidden) throws Exception {
        Endpoint seed = overlay.endpoint(number == 1 ? 2 : number - 1);
        nodes.put(
                number,
                overlay.start(
                        overlay.settings(number).withBootstraps(List.of(seed)).withHidden(hidden)));
    }

    /** Starts the chain, in which n4 exposes an echo, and n1 forwards a port to it. */
    private void startAll(String pin, NodeSettings.Hidden third) throws Exception {
        for (int number = 1; number <= LAST; number++) {
            start(number, number == 3 ? third : NodeSettings.Hidden.FALSE);
        }
        follow(4, StreamOverlay.rules("7=" + echo.port() + " to n1", "", ""));
        follow(1, StreamOverlay.rules("", port + " -> n4:7" + pin, "nobody"));
    }

    private void follow(int number, StreamRules rules) {
        assertEquals(List.of(), nodes.get(number).streams().follow(rules));
    }

    private void relay(int number, String audience) {
        follow(number, StreamOverlay.rules("", "", audience));
    }

    private String ids(int... numbers) {
        return Arrays.stream(numbers)
                .mapToObj(number -> nodes.get(number).id().toString())
                .collect(Collectors.joining(" "));
    }

    private void await(String what, Await.Condition condition) throws Exception {
        Await.until(
                what,
                condition,
                () -> nodes.get(1).missingRoutes() + " " + StreamProbes.failures(nodes.get(1))
                        + String.join("\n", List.copyOf(overlay.log)));
    }

    private boolean echoes() {
        try (Socket socket = StreamOverlay.connect(port)) {
            socket.getOutputStream().write(1);
            return socket.getInputStream().read() == 1;
        } catch (IOException e) {
            return false;
        }
    }

    /** Waits until n1 gives that advice for n4, or none if it is empty. */
    private void awaitAdvice(String advice) throws Exception {
        await(
                "the advice '" + advice + "'",
                () -> nodes.get(1).missingRoutes().stream()
                        .filter(route -> route.name().equals("n4"))
                        .map(MissingRoute::advice)
                        .collect(Collectors.joining())
                        .equals(advice));
    }

    private Member.Reach reachOfExit() {
        return nodes.get(1).members().stream()
                .filter(member -> member.name().equals("n4"))
                .findFirst()
                .orElseThrow()
                .reach();
    }

    private static List<String> relays(Carried carried) {
        return carried.streams().stream().map(Carried.Stream::relay).distinct().toList();
    }

    @Test
    void theEntryNamesTheMissingRelaysAndEachRelayAppliesItsRulesToTheEntry() throws Exception {
        startAll("", NodeSettings.Hidden.FALSE);
        awaitAdvice("set relay: all on n2, n3");
        assertEquals(Member.Reach.NO_RELAY, reachOfExit());
        relay(2, "n1");
        awaitAdvice("set relay: all on n3");
        relay(3, "n2"); // its neighbour, but not the entry
        await("the refusal", () -> nodes.get(3).carried().sums().failed().containsKey("relay-not-relaying"));
        awaitAdvice("add n1 to relay on n3");
        assertEquals(0, echo.served.get());

        relay(3, "n1");
        await("an echo", this::echoes);
        awaitAdvice("");
        assertEquals(Member.Reach.BY_RELAY, reachOfExit());
        try (Socket socket = StreamOverlay.connect(port)) {
            StreamOverlay.echoMillis(socket);
            assertEquals(List.of(ids(2, 3)), relays(nodes.get(1).carriedWithPaths()));
            assertEquals(List.of(ids(2, 3)), relays(nodes.get(4).carriedWithPaths()));
            assertEquals(List.of(ids(2)), relays(nodes.get(1).carried()));
            assertEquals(List.of(ids(3)), relays(nodes.get(4).carried()));
            assertTrue(nodes.get(3).carried().streams().stream()
                    .allMatch(one -> one.from().equals(ids(1)) && one.to().equals(ids(4))));

            overlay.changeSecrets(nodes.get(3), () -> Files.writeString(overlay.denied(3), ids(1) + "\n"));
            await("the end of relaying", () -> nodes.get(3).carried().streams().isEmpty());
        }
    }

    @Test
    void aPinnedStreamSurvivesTheCrashOfARelay() throws Exception {
        startAll(" overlay", NodeSettings.Hidden.FALSE);
        relay(2, "all");
        relay(3, "all");
        await("an echo", this::echoes);
        try (Socket socket = StreamOverlay.connect(port)) {
            StreamOverlay.echoMillis(socket);
            for (int number : new int[] {3, 2}) {
                overlay.crash(nodes.get(number));
                socket.getOutputStream().write(number);
                start(number, NodeSettings.Hidden.FALSE);
                relay(number, "all");
                assertEquals(number, socket.getInputStream().read());
            }
        }
    }

    private void startWithRelays() throws Exception {
        startAll("", NodeSettings.Hidden.FALSE);
        relay(2, "all");
        relay(3, "all");
        await("an echo", this::echoes);
    }

    private List<String> waiting(int number) {
        return nodes.get(number).streams().waiting().stream()
                .map(one -> one.name() + " | " + one.reason())
                .toList();
    }

    @Test
    void aStreamAndAFlowWaitWhileTheirOnlyGatewayIsExcluded() throws Exception {
        startWithRelays();
        try (UdpEcho udp = new UdpEcho(0);
                DatagramSocket client = UdpEcho.client();
                Socket socket = StreamOverlay.connect(port)) {
            follow(4, StreamOverlay.rules("7=" + echo.port() + " to n1, 7/udp=" + udp.port() + " to n1", "", ""));
            follow(1, StreamOverlay.rules("", port + " -> n4:7, " + port + "/udp -> n4:7", "nobody"));
            StreamOverlay.echoMillis(socket);
            await("a datagram", () -> UdpEcho.echoes(client, port, new byte[1]));
            nodes.get(1).follow(LinkRules.of("n3", ""));
            await("the end of relaying", () -> nodes.get(3).carried().streams().isEmpty());
            socket.getOutputStream().write(9);
            await("the stream and the flow", () -> waiting(1).size() == 2);
            assertEquals(
                    "n4 | n4: links.exclude rules out n3, and no other route answers",
                    waiting(1).get(0));
            assertTrue(
                    waiting(4).contains("n1 | n1 has not resumed it"),
                    waiting(4).toString());
            assertEquals(0, socket.getInputStream().available());
            awaitAdvice("links.exclude at one of the two ends rules out n3");

            nodes.get(1).follow(LinkRules.NONE);
            assertEquals(9, socket.getInputStream().read());
            await("no more waiting", () -> waiting(1).isEmpty());
        }
        await(
                "the access log",
                () -> List.copyOf(overlay.accesses).stream()
                        .anyMatch(one -> one.route().equals("via n2, n3")));
    }

    @Test
    void aStoppedExitIsNotBlamedOnItsRelays() throws Exception {
        startWithRelays();
        try (Socket socket = StreamOverlay.connect(port)) {
            StreamOverlay.echoMillis(socket);
            overlay.crash(nodes.get(4));
            start(4, NodeSettings.Hidden.FALSE);
            follow(4, StreamOverlay.rules("7=" + echo.port() + " to n1", "", ""));
            await("the reason", () -> nodes.get(1).carried().sums().failed().containsKey("exit-lost"));
        }
    }

    private boolean reports(int number, String text) {
        return nodes.get(number).problems().stream()
                .anyMatch(problem -> problem.text().contains(text));
    }

    @Test
    void oneClientLeavesAPlaceAtARelayForAnotherAndLosesNone() throws Exception {
        startWithRelays();
        follow(3, StreamRules.of("", "", "", "all", new StreamRules.Limits(100, 9, 100_000)));
        // One service cannot take all of a client's places.
        int second = Loopback.freePort();
        follow(4, StreamOverlay.rules("7=" + echo.port() + " to n1, 8=" + echo.port() + " to n1", "", ""));
        follow(1, StreamOverlay.rules("", port + " -> n4:7, " + second + " -> n4:8", "nobody"));
        List<Socket> sockets = new ArrayList<>();
        try {
            await("eight streams", () -> {
                sockets.add(StreamOverlay.connect(sockets.size() < 7 ? port : second));
                Socket last = sockets.get(sockets.size() - 1);
                try {
                    StreamOverlay.echoMillis(last);
                } catch (IOException e) { // a measurement holds a circuit for a moment
                    sockets.remove(last);
                    last.close();
                }
                return sockets.size() == 8;
            });
            assertFalse(echoes());
            await(
                    "the reason",
                    () -> StreamProbes.failures(nodes.get(1))
                            .contains("busy: n4: on the path via n2, n3, n3 has reached limits.relayed"));
            await(
                    "both problems",
                    () -> reports(1, "n3 has reached limits.relayed") && reports(3, "limits.relayed (9)"));

            int other = Loopback.freePort();
            follow(4, StreamOverlay.rules("7=" + echo.port() + " to all, 8=" + echo.port() + " to n1", "", ""));
            follow(2, StreamOverlay.rules("", other + " -> n4:7", "all"));
            try (Socket rival = StreamOverlay.connect(other)) {
                StreamOverlay.echoMillis(rival);
                for (Socket socket : sockets) {
                    StreamOverlay.echoMillis(socket);
                }
            }
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }

    /** Makes n2 pass on a request that n1 has signed some minutes ago, and returns whether n3 relays it. */
    private boolean replay(int minutes, long incarnationOfThird) throws Exception {
        long nonce =
                PathStamp.of(System.currentTimeMillis() - minutes * 60_000L, minutes, List.of(0L, incarnationOfThird));
        NodeSettings entry = overlay.settings(1);
        PathRequest request = PathRequest.sign(
                entry.credentials().identity(),
                entry.overlay(),
                List.of(nodes.get(2).id(), nodes.get(3).id()),
                nodes.get(4).id(),
                nonce);
        try (HopConnection hop = hopsOfSecond().passOn(request)) {
            return HopTls.prove(hop, nodes.get(4).id(), true, entry.credentials(), entry.overlay(), "egoist-stream/3")
                    .isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    private HopConnections hopsOfSecond() throws ReflectiveOperationException {
        Field parts = Node.class.getDeclaredField("parts");
        parts.setAccessible(true);
        return ((NodeParts) parts.get(nodes.get(2))).transport.hops();
    }

    @Test
    void aRelayCannotReplayARequestLaterOrAfterARestart() throws Exception {
        startWithRelays();
        long first = hopsOfSecond().incarnation(nodes.get(3).id());
        assertTrue(replay(4, first), "a clock that is behind");
        assertFalse(replay(61, first));
        overlay.crash(nodes.get(3));
        start(3, NodeSettings.Hidden.FALSE);
        relay(3, "all");
        await("an echo", this::echoes);
        assertFalse(replay(4, first));
        assertTrue(replay(4, hopsOfSecond().incarnation(nodes.get(3).id())));
    }

    @Test
    void flowsAndTestsPassAHiddenRelay() throws Exception {
        startAll("", NodeSettings.Hidden.TRUE);
        relay(2, "all");
        relay(3, "all");
        try (UdpEcho udp = new UdpEcho(0);
                DatagramSocket client = UdpEcho.client()) {
            follow(
                    4,
                    StreamOverlay.rules("7/udp=" + udp.port() + " to n1", "", "")
                            .allowingTests("n1"));
            for (String pin : List.of("", " overlay")) {
                follow(1, StreamOverlay.rules("", port + "/udp -> n4:7" + pin, "nobody"));
                await(
                        "a datagram over the path",
                        () -> UdpEcho.echoes(client, port, new byte[1 + pin.length()])
                                && nodes.get(1).carriedWithPaths().flows().open().stream()
                                        .anyMatch(flow ->
                                                flow.relay().equals(ids(2, 3)) && flow.pinned() != pin.isEmpty()));
            }
        }
        List<RouteTestResult.Route> routes = nodes.get(1)
                .testRoutes(ids(4), new RouteTestPlan(0, Forward.OVERLAY, 1))
                .get()
                .routes();
        assertFalse(routes.get(0).failure().isEmpty(), "the direct route");
        RouteTestResult.Route path = routes.get(1);
        assertEquals(ids(2, 3), path.relay());
        assertTrue(path.failure().isEmpty() && path.rttMicros() >= 0 && path.bytesPerSecondIn() >= 0, path.toString());
    }
}
