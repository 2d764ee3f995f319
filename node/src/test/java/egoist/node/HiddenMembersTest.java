package egoist.node;

import static egoist.node.rig.StreamOverlay.rules;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.rig.Await;
import egoist.node.rig.LocalOverlay;
import egoist.node.rig.Loopback;
import egoist.node.rig.StreamOverlay;
import egoist.node.rig.TestService;
import egoist.node.stream.StreamProbes;
import egoist.node.view.Member;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs real nodes, some of which cannot be dialled. Node 0 is open, and the others join through it. */
@Timeout(900)
@Tag("slow")
class HiddenMembersTest {
    @TempDir
    private Path directory;

    private LocalOverlay overlay;
    private TestService echo;

    @BeforeEach
    void create() throws IOException {
        overlay = new LocalOverlay(directory, LocalOverlay.fast(2));
        echo = new TestService(TestService.Work::echo);
    }

    @AfterEach
    void stop() throws Exception {
        overlay.close();
        echo.close();
    }

    private Node start(int number, String lan, NodeSettings.Hidden hidden) throws Exception {
        if (!lan.isEmpty()) {
            overlay.lans.put(overlay.endpoint(number), lan);
        }
        return overlay.start(overlay.settings(number).withHidden(hidden));
    }

    private Node start(int number, String lan) throws Exception {
        return start(number, lan, NodeSettings.Hidden.AUTO);
    }

    private void await(String what, BooleanSupplier condition) throws InterruptedException {
        overlay.await(what, Await.DEADLINE, condition);
    }

    private static Optional<Member> seen(Node by, Node other) {
        return by.members().stream()
                .filter(member -> member.id().equals(other.id().toString()))
                .findFirst();
    }

    private void awaitReach(Node from, Node to, Member.Reach reach) throws InterruptedException {
        await(
                reach.label(),
                () -> seen(from, to)
                        .filter(member -> member.hidden() && member.reach() == reach)
                        .isPresent());
    }

    /** Exposes the echo service at one node, and returns the port of a forward to it at another. */
    private int forward(Node entry, Node exit, String relay) throws InterruptedException {
        exit.streams().follow(rules("7=" + echo.port() + " to all", "", "all"));
        await(
                "the exit's record",
                () -> StreamProbes.isCarriedBy(entry, exit.id())
                        && seen(entry, exit).isPresent());
        int port = Loopback.freePort();
        assertEquals(List.of(), entry.streams().follow(rules("", port + " -> " + exit.id() + ":7", relay)));
        return port;
    }

    private static void assertEchoes(int port) throws IOException {
        try (Socket socket = StreamOverlay.connect(port)) {
            StreamOverlay.echoMillis(socket);
        }
    }

    @Test
    void hiddenMembersAreDetectedCalledBackAndRelayed() throws Exception {
        Node vps = start(0, "");
        Node laptop = start(1, "cafe");
        Node nas = start(2, "home");
        awaitReach(vps, nas, Member.Reach.CALLS_BACK);
        await(
                "a via",
                () -> seen(laptop, nas)
                        .map(Member::vias)
                        .equals(Optional.of(List.of(vps.id().toString()))));
        assertFalse(vps.members().get(0).hidden());
        assertEchoes(forward(vps, nas, "nobody"));
        assertEquals("direct", StreamProbes.routeTo(vps, nas.id()));

        // nas offers to relay, but is hidden
        int port = forward(laptop, nas, "nobody");
        awaitReach(laptop, nas, Member.Reach.NO_RELAY);
        assertThrows(SocketException.class, () -> {
            try (Socket socket = StreamOverlay.connect(port)) {
                assertEquals(-1, socket.getInputStream().read());
            }
        });
        await("the failure", () -> !StreamProbes.failures(laptop).isEmpty());
        assertEquals(
                List.of("unreachable: n1 and n2 are behind a NAT or firewall; set relay: all on a reachable member"),
                StreamProbes.failures(laptop));

        vps.streams().follow(rules("", "", "all"));
        awaitReach(laptop, nas, Member.Reach.BY_RELAY);
        await("the relay", () -> StreamProbes.routeTo(laptop, nas.id()).equals("by n0"));
        assertEchoes(port);
        await(
                "pings between the hidden members to be given up",
                () -> seen(laptop, nas).orElseThrow().cost() < 0);
        await("a ready overlay", overlay::whole);
    }

    @Test
    void aMemberThatWronglyCallsItselfOpenCallsBack() throws Exception {
        Node vps = start(0, "");
        Node campus = start(1, "campus", NodeSettings.Hidden.FALSE);
        assertEchoes(forward(vps, campus, "nobody"));
        await("calls back", () -> seen(vps, campus).orElseThrow().reach() == Member.Reach.CALLS_BACK);
    }

    @Test
    @Tag("live")
    void membersBehindOneNatConnectDirectly() throws Exception {
        Node vps = start(0, "");
        Node laptop = start(1, "home", NodeSettings.Hidden.TRUE);
        Node nas = start(2, "home", NodeSettings.Hidden.TRUE);
        await(
                "a measurement",
                () -> seen(laptop, nas).filter(member -> member.cost() > 0).isPresent());
        awaitReach(laptop, nas, Member.Reach.DIRECT);
        awaitReach(vps, nas, Member.Reach.CALLS_BACK);
        assertEchoes(forward(laptop, nas, "nobody"));
        assertEquals("direct", StreamProbes.routeTo(laptop, nas.id()));
    }

    @Test
    @Tag("live")
    void aStreamBetweenHiddenMembersSurvivesItsRelayAndVia() throws Exception {
        List<Node> relays = List.of(start(0, ""), start(1, ""), start(2, ""));
        relays.forEach(relay -> relay.streams().follow(rules("", "", "all")));
        await("the relays", overlay::whole);
        Node laptop = start(3, "cafe");
        Node nas = start(4, "home");
        int port = forward(laptop, nas, "nobody");
        awaitReach(laptop, nas, Member.Reach.BY_RELAY);
        await("two vias", () -> nas.members().get(0).vias().size() == 2);
        try (Socket socket = StreamOverlay.connect(port)) {
            StreamOverlay.echoMillis(socket);
            String via = nas.members().get(0).vias().get(0);
            overlay.crash(overlay.nodes.stream()
                    .filter(node -> node.id().toString().equals(via))
                    .findFirst()
                    .orElseThrow());
            StreamOverlay.echoMillis(socket);
            assertEchoes(port);
            long millis = overlay.await("another via", Await.DEADLINE, () -> {
                List<String> vias = nas.members().get(0).vias();
                return vias.size() == 2 && !vias.contains(via);
            });
            assertTrue(millis < 20_000, millis + " ms");
            String relay = laptop.carried().streams().get(0).relay();
            overlay.crash(overlay.nodes.stream()
                    .filter(node -> node.id().toString().equals(relay))
                    .findFirst()
                    .orElseThrow());
            StreamOverlay.echoMillis(socket);
        }
    }

    @Test
    @Tag("live")
    void moreMembersThanTheLimitShareAnAddress() throws Exception {
        Node vps = overlay.start(overlay.settings(0).withLimits(NodeLimits.DEFAULT.withConnections(1024, 64, 2)));
        for (int number = 1; number <= 4; number++) {
            start(number, "lan " + number, NodeSettings.Hidden.TRUE);
        }
        await("a connection with each member", () -> vps.linkHealth().size() == 4);
    }

    @Test
    @Tag("live")
    void theSettingOverridesDetection() throws Exception {
        Node vps = start(0, "");
        Node declaredOpen = start(1, "home", NodeSettings.Hidden.FALSE);
        Node declaredHidden = start(2, "", NodeSettings.Hidden.TRUE);
        Node detected = start(3, "cafe");
        awaitReach(vps, declaredHidden, Member.Reach.CALLS_BACK);
        awaitReach(vps, detected, Member.Reach.CALLS_BACK);
        assertFalse(declaredOpen.members().get(0).hidden());
    }
}
