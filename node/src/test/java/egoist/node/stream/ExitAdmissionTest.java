package egoist.node.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.Node;
import egoist.node.NodeSettings;
import egoist.node.identity.CertificateAuthority;
import egoist.node.identity.Credentials;
import egoist.node.identity.DenyList;
import egoist.node.identity.OverlayKeys;
import egoist.node.identity.TestCredentials;
import egoist.node.rig.Await;
import egoist.node.rig.LocalOverlay;
import egoist.node.rig.Loopback;
import egoist.node.rig.StreamOverlay;
import egoist.node.rig.TestService;
import egoist.node.rig.UdpEcho;
import egoist.node.view.Member;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The node with the service decides for itself whether a client is a member now. */
@Timeout(600)
@Tag("slow")
class ExitAdmissionTest {
    private static final String OLD = "the key in a leaked token";
    private static final String NEW = "the key that replaces it";

    @TempDir
    private Path directory;

    private boolean logged(LocalOverlay overlay, String text) {
        synchronized (overlay.log) {
            return overlay.log.stream().anyMatch(line -> line.contains(text));
        }
    }

    @Test
    void aRelayWithTheOldKeyDoesNotBringItsHolderBackAfterARestart() throws Exception {
        Path keys = Files.writeString(directory.resolve("overlay.key"), OLD);
        Path denied = Files.writeString(directory.resolve("deny-list"), "");
        try (LocalOverlay overlay = new LocalOverlay(directory, LocalOverlay.fast(2));
                TestService echo = new TestService(TestService.Work::echo)) {
            Node relay = overlay.start(overlay.settings(0, 0, OverlayKeys.of(NEW, OLD), DenyList.empty())
                    .withBootstraps(List.of()));
            relay.streams().follow(StreamOverlay.rules("", "", "all"));
            NodeSettings settings = overlay.settings(1, 1, OverlayKeys.from(keys), DenyList.from(denied));
            Node server = overlay.start(settings);
            server.streams().follow(StreamOverlay.rules("7=" + echo.port() + " to all", "", ""));
            Node laptop = overlay.start(overlay.settings(2, 2, OverlayKeys.of(OLD), DenyList.empty()));
            int port = Loopback.freePort();
            laptop.streams().follow(StreamOverlay.rules("", port + " -> n1:7", "nobody"));
            overlay.await("joining", Await.DEADLINE, overlay::acquainted);
            overlay.await("the rules", Await.DEADLINE, () -> StreamProbes.isCarriedBy(laptop, server.id()));

            try (Socket open = StreamOverlay.connect(port)) {
                StreamOverlay.echoMillis(open);
                Files.writeString(denied, "laptop\n");
                Files.writeString(keys, NEW);
                String problem =
                        assertThrows(IOException.class, server::readSecrets).getMessage();
                assertTrue(problem.contains(denied + " line 1"), problem);
                assertTrue(server.access().warnings().get(0).contains(denied + " line 1"));
                assertThrows(SocketException.class, () -> open.getInputStream().read());
            }

            overlay.crash(server);
            overlay.start(settings).streams().follow(StreamOverlay.rules("7=" + echo.port() + " to all", "", ""));
            Await.until(
                    "the refusal of a relayed circuit",
                    () -> {
                        knock(port);
                        return logged(overlay, "stream-not-a-member");
                    },
                    overlay::snapshot);
            assertEquals(1, echo.served.get());
        }
    }

    private static void knock(int port) {
        try (Socket client = StreamOverlay.connect(port)) {
            client.setSoTimeout(1000);
            client.getOutputStream().write(1);
            assertEquals(-1, client.getInputStream().read(), "the service has answered");
        } catch (IOException e) {
            // The stream was refused, or is still looking for a route.
        }
    }

    private NodeSettings certified(
            LocalOverlay overlay, int number, CertificateAuthority authority, int days, InstantSource clock)
            throws Exception {
        Credentials credentials = TestCredentials.at(
                Credentials.certified(
                        authority.issue("n" + number, Duration.ofDays(days)),
                        authority.certificate(),
                        DenyList.empty()),
                clock);
        return NodeSettings.of(
                LocalOverlay.NAME,
                overlay.endpoint(number),
                directory.resolve("n" + number),
                credentials,
                overlay.recipe);
    }

    @Test
    void expiryEndsOpenStreamsAndFlowsAndIdleCircuits() throws Exception {
        CertificateAuthority authority = CertificateAuthority.create(LocalOverlay.NAME, Duration.ofDays(9));
        AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
        try (LocalOverlay overlay = new LocalOverlay(directory, LocalOverlay.fast(1));
                TestService echo = new TestService(TestService.Work::echo);
                UdpEcho udp = new UdpEcho(0);
                DatagramSocket client = UdpEcho.client()) {
            Node server = overlay.start(certified(overlay, 0, authority, 5, now::get));
            String expose = "7=" + echo.port() + " to n1, 7/udp=" + udp.port() + " to n1";
            server.streams().follow(StreamOverlay.rules(expose, "", ""));
            Node guest = overlay.start(certified(overlay, 1, authority, 1, InstantSource.system())
                    .withBootstraps(List.of(overlay.endpoint(0))));
            int port = Loopback.freePort();
            guest.streams().follow(StreamOverlay.rules("", port + " -> n0:7, " + port + "/udp -> n0:7", "nobody"));
            overlay.await("joining", Await.DEADLINE, overlay::acquainted);

            try (Socket open = StreamOverlay.connect(port)) {
                StreamOverlay.echoMillis(open);
                try (Socket leavesAnIdleCircuit = StreamOverlay.connect(port)) {
                    StreamOverlay.echoMillis(leavesAnIdleCircuit);
                }
                Await.until("a flow", () -> UdpEcho.echoes(client, port, new byte[] {1}), overlay::snapshot);

                now.set(now.get().plus(Duration.ofDays(2)));
                knock(port);
                assertThrows(SocketException.class, () -> open.getInputStream().read());
            }
            // Half the deadline is less than the two minutes after which a silent flow ends anyway.
            overlay.await(
                    "the end of the flow and of the membership",
                    Await.DEADLINE.dividedBy(2),
                    () -> server.streams().now().flows().open().isEmpty()
                            && server.members().stream()
                                    .noneMatch(one -> !one.self() && one.state() == Member.State.ALIVE)
                            && logged(overlay, "n1 is no longer admitted: its certificate expired"));
            assertFalse(UdpEcho.echoes(client, port, new byte[] {2}));
            assertEquals(2, echo.served.get());
        }
    }
}
