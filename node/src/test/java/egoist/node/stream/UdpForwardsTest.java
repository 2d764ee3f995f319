package egoist.node.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.Node;
import egoist.node.rig.Await;
import egoist.node.rig.LocalOverlay;
import egoist.node.rig.Loopback;
import egoist.node.rig.StreamOverlay;
import egoist.node.rig.UdpEcho;
import egoist.node.view.CarriedFlows;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** UDP forwards between real nodes and real sockets. The timers and routes are tested in virtual time, with their package. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class UdpForwardsTest {
    private StreamOverlay net;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        net = new StreamOverlay(directory, 3);
    }

    @AfterAll
    void stop() {
        net.close();
    }

    private void rules(String exposeAtN2, String forwardAtN1) throws Exception {
        net.follow(2, StreamOverlay.rules(exposeAtN2, "", ""));
        net.follow(1, StreamOverlay.rules("", forwardAtN1, "nobody"));
        net.awaitCarried(2);
    }

    private void await(String what, Await.Condition condition) throws Exception {
        Await.until(what, condition, () -> String.join("\n", List.copyOf(net.overlay.log)));
    }

    private void awaitEcho(DatagramSocket client, int port, int size) throws Exception {
        byte[] data = new byte[size];
        new SplittableRandom(size).nextBytes(data);
        await("an echo of " + size + " bytes", () -> UdpEcho.echoes(client, port, data));
    }

    private void awaitFailure(DatagramSocket client, int port, String failure) throws Exception {
        await(
                failure,
                () -> !UdpEcho.echoes(client, port, new byte[1])
                        && StreamProbes.failures(net.node(1)).contains(failure));
    }

    private List<CarriedFlows.Flow> flows(int node) {
        return net.node(node).carried().flows().open();
    }

    @Test
    void oneFlowTravelsInTheCarrierThenDirectlyThenOverARelay() throws Exception {
        int port = Loopback.freePort();
        try (UdpEcho echo = new UdpEcho(0);
                DatagramSocket client = UdpEcho.client()) {
            net.follow(1, StreamOverlay.rules("", "", ""));
            net.overlay.datagrams = false;
            rules("53/udp=" + echo.port() + " to n1", port + "/udp -> n2:53");
            awaitEcho(client, port, 100);
            assertTrue(flows(1).get(0).inStream());
            assertEquals(List.of(), net.node(2).carried().streams(), "the carrier is not listed as a stream");

            net.overlay.datagrams = true;
            await("datagrams", () -> !flows(1).get(0).inStream());
            for (int size : new int[] {1, 1350, 1351, 9000, 0, 2}) {
                awaitEcho(client, port, size);
            }

            net.follow(3, StreamOverlay.rules("", "", "all"));
            net.overlay.delaysMicros = new int[][] {{0, 0, 0}, {0, 0, 150_000}, {0, 150_000, 0}};
            String relay = net.node(3).id().toString();
            await(
                    "the relay",
                    () -> flows(1).get(0).relay().equals(relay)
                            && !flows(1).get(0).inStream());
            awaitEcho(client, port, 3);
            assertTrue(net.node(3).carried().flows().totals().get("relay").receivedDatagrams() > 0);
            assertEquals(1, echo.senders.size());
        } finally {
            net.overlay.datagrams = true;
            net.overlay.delaysMicros = new int[0][];
            net.follow(3, StreamOverlay.rules("", "", ""));
        }
    }

    @Test
    void aReloadKeepsTheFlowsOfUnchangedRulesAndEndsTheOthers() throws Exception {
        int kept = Loopback.freePort();
        int changed = Loopback.freePort();
        try (UdpEcho first = new UdpEcho(0);
                UdpEcho second = new UdpEcho(0);
                DatagramSocket client = UdpEcho.client()) {
            String expose = "53/udp=" + first.port() + " to all";
            rules(expose, kept + "/udp -> n2:53, " + changed + "/udp -> n2:54");
            awaitEcho(client, kept, 1);
            awaitFailure(client, changed, "not-exposed: n2 does not expose 54/udp to n1");

            rules(
                    expose + ", 55/udp=localhost:" + second.port() + " to n1",
                    kept + "/udp -> n2:53, " + changed + "/udp -> n2:55");
            awaitEcho(client, changed, 2);
            awaitEcho(client, kept, 3);
            assertEquals(List.of(1, 1), List.of(first.senders.size(), second.senders.size()));

            rules(expose + ", 55/udp=" + second.port() + " to n3", kept + "/udp -> n2:53");
            assertTrue(flows(2).stream().noneMatch(flow -> flow.service() == 55));
            new DatagramSocket(changed, InetAddress.getLoopbackAddress()).close(); // the port is free again
        }
    }

    @Test
    void failuresNameTheirCauseAndAFallbackTakesOver() throws Exception {
        int port = Loopback.freePort();
        int nothing = Loopback.freePort();
        try (UdpEcho echo = new UdpEcho(0);
                DatagramSocket client = UdpEcho.client()) {
            rules("60=" + echo.port() + " to all", port + "/udp -> n2:60");
            awaitFailure(client, port, "not-exposed: n2 does not expose 60/udp to n1");
            String expose = "61/udp=" + nothing + " to all, 62/udp=" + echo.port() + " to all";
            rules(expose, port + "/udp -> n2:61");
            awaitFailure(client, port, "service-down: n2: nothing listens at 127.0.0.1:" + nothing + "/udp");
            rules(expose, port + "/udp -> n3:61");
            awaitFailure(client, port, "carries-none: n3 exposes nothing");
            rules(expose, port + "/udp -> n3:61 or n2:61 or n2:62");
            awaitEcho(client, port, 1);
        }
    }

    @Test
    void eachPortOfARangeLeadsToItsOwnService() throws Exception {
        int listen = twoFreePorts();
        int service = twoFreePorts();
        try (UdpEcho first = new UdpEcho(service);
                UdpEcho second = new UdpEcho(service + 1);
                DatagramSocket client = UdpEcho.client()) {
            rules(
                    "70-71/udp=" + service + "-" + (service + 1) + " to all",
                    listen + "-" + (listen + 1) + "/udp -> n2:70-71");
            awaitEcho(client, listen + 1, 1);
            assertEquals(List.of(0, 1), List.of(first.senders.size(), second.senders.size()));
        }
    }

    private static int twoFreePorts() {
        int first = Loopback.freePort();
        return Loopback.freePort() == first + 1 ? first : twoFreePorts();
    }

    @Test
    @Tag("live")
    void twoHiddenMembersAreToldToSetARelayAndThenUseIt(@TempDir Path directory) throws Exception {
        int port = Loopback.freePort();
        try (LocalOverlay hidden = new LocalOverlay(directory, LocalOverlay.fast(2));
                UdpEcho echo = new UdpEcho(0);
                DatagramSocket client = UdpEcho.client()) {
            hidden.lans.put(hidden.endpoint(2), "cafe");
            hidden.lans.put(hidden.endpoint(3), "home");
            hidden.bootstrap();
            Node open = hidden.member(1);
            Node laptop = hidden.member(2);
            hidden.member(3).streams().follow(StreamOverlay.rules("53/udp=" + echo.port() + " to all", "", "nobody"));
            laptop.streams().follow(StreamOverlay.rules("", port + "/udp -> n3:53", "nobody"));
            String advice = "unreachable: n2 and n3 are behind a NAT or firewall; set relay: all on a reachable member";
            Await.until(
                    advice,
                    () -> !UdpEcho.echoes(client, port, new byte[1])
                            && StreamProbes.failures(laptop).contains(advice),
                    () -> StreamProbes.failures(laptop));
            open.streams().follow(StreamOverlay.rules("", "", "all"));
            awaitEcho(client, port, 2);
        }
    }

    @Test
    void aPortThatIsInUseIsReported() throws Exception {
        try (UdpEcho other = new UdpEcho(0)) {
            List<String> problems =
                    net.node(1).streams().follow(StreamOverlay.rules("", other.port() + "/udp -> n2:53", "nobody"));
            assertEquals(
                    List.of("cannot listen on 127.0.0.1:" + other.port() + "/udp: Address already in use"), problems);
        }
    }
}
