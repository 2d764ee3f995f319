package egoist.node.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.rig.Await;
import egoist.node.rig.Loopback;
import egoist.node.rig.StreamOverlay;
import egoist.node.rig.TestService;
import egoist.node.rig.UdpEcho;
import egoist.node.stream.rule.StreamRules;
import egoist.node.view.RouteTestPlan;
import egoist.node.view.RouteTestResult;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Forwards with {@code via}, and tests of routes, between real nodes: from n1 to n2, with n3 as the relay. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class PinnedAndTestedRoutesTest {
    private StreamOverlay net;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        net = new StreamOverlay(directory, 3);
    }

    @AfterAll
    void stop() {
        net.close();
    }

    private void await(String what, Await.Condition condition) throws Exception {
        Await.until(
                what,
                condition,
                () -> StreamProbes.failures(net.node(1)) + String.join("\n", List.copyOf(net.overlay.log)));
    }

    private static boolean echoes(int port) {
        try (Socket socket = StreamOverlay.connect(port)) {
            socket.getOutputStream().write(1);
            return socket.getInputStream().read() == 1;
        } catch (IOException e) {
            return false;
        }
    }

    private void awaitFailure(int port, String failure) throws Exception {
        await(
                failure,
                () -> !echoes(port)
                        && StreamProbes.failures(net.node(1)).stream().anyMatch(one -> one.contains(failure)));
    }

    @Test
    void aPinnedForwardTakesItsRelayOrFailsWithTheCause() throws Exception {
        int port = Loopback.freePort();
        String relay = net.node(3).id().toString();
        try (TestService tcp = new TestService(TestService.Work::echo);
                UdpEcho udp = new UdpEcho(0);
                DatagramSocket client = UdpEcho.client()) {
            net.follow(2, StreamOverlay.rules("7=" + tcp.port() + " to n1, 7/udp=" + udp.port() + " to n1", "", ""));
            net.awaitCarried(2);
            net.follow(3, StreamRules.NONE);
            net.follow(1, StreamOverlay.rules("", port + " -> n2:7 via n33", "nobody"));
            awaitFailure(port, "via n33: no member is called n33; did you mean 'n3'?");
            net.follow(1, StreamOverlay.rules("", port + " -> n2:7 via n3, " + port + "/udp -> n2:7 via n3", "nobody"));
            awaitFailure(port, "via n3: it does not relay");
            net.follow(3, StreamOverlay.rules("", "", "n2"));
            awaitFailure(port, "n2 via n3: ");

            net.follow(3, StreamOverlay.rules("", "", "n1"));
            await("an echo", () -> echoes(port));
            try (Socket socket = StreamOverlay.connect(port)) {
                StreamOverlay.echoMillis(socket);
                assertTrue(net.node(1).carried().streams().stream()
                        .allMatch(one -> one.pinned() && one.relay().equals(relay)));
                net.follow(3, StreamRules.NONE);
                await(
                        "the end of relaying",
                        () -> net.node(3).carried().streams().isEmpty());
                socket.getOutputStream().write(7);
                net.follow(3, StreamOverlay.rules("", "", "n1"));
                assertEquals(7, socket.getInputStream().read(), "an open stream waits for its relay");
            }
            await(
                    "datagrams over the relay",
                    () -> UdpEcho.echoes(client, port, new byte[1])
                            && net.node(1).carried().flows().open().stream()
                                    .anyMatch(one -> one.pinned()
                                            && !one.inStream()
                                            && one.relay().equals(relay)));

            net.follow(1, StreamOverlay.rules("", port + " -> n2:7, " + port + "/udp -> n2:7 direct", "nobody"));
            await("a direct echo", () -> echoes(port) && UdpEcho.echoes(client, port, new byte[2]));
            assertEquals("", net.node(1).carried().flows().open().get(0).relay());
        }
    }

    private RouteTestResult test() throws Exception {
        return net.node(1)
                .testRoutes(net.node(2).id().toString(), new RouteTestPlan(0, null, 1))
                .get();
    }

    @Test
    void aNodeWithoutRulesTestsAMemberOnlyIfThatAllowsIt() throws Exception {
        net.follow(1, StreamRules.NONE);
        net.follow(2, StreamRules.NONE);
        assertEquals(
                "n2 does not allow tests: it needs 'allow-tests: n1' in its configuration",
                assertThrows(IOException.class, this::test).getMessage());

        net.follow(2, StreamOverlay.rules("7 to n3", "", "").allowingTests("n3"));
        await(
                "the refusal",
                () -> assertThrows(Exception.class, this::test) instanceof ExecutionException refused
                        && refused.getMessage()
                                .endsWith(
                                        "n2 does not allow tests by n1: it needs 'allow-tests: n1' in its configuration"));

        net.follow(2, StreamRules.NONE.allowingTests("n1"));
        RouteTestResult.Route direct = test().routes().get(0);
        assertEquals("", direct.failure());
        assertTrue(direct.probes() > 0 && direct.rttMicros() >= 0 && direct.bytesPerSecondIn() >= 0, direct.toString());
        await("the end of the test's streams", () -> StreamProbes.circuits(net.node(1)) == 0);
    }
}
