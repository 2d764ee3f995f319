package egoist.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.Node;
import egoist.node.NodeSettings;
import egoist.node.identity.CertificateAuthority;
import egoist.node.identity.Credentials;
import egoist.node.identity.DenyList;
import egoist.node.identity.GlobalId;
import egoist.node.identity.Identity;
import egoist.node.identity.OverlayKeys;
import egoist.node.rig.Await;
import egoist.node.rig.Loopback;
import egoist.node.stream.rule.StreamRules;
import egoist.node.transport.frame.LinkFrames;
import egoist.node.transport.frame.OutgoingFrame;
import egoist.node.transport.frame.ProbeRecord;
import egoist.node.transport.link.Handshake;
import egoist.node.transport.member.KnownNode;
import egoist.node.view.Carried;
import egoist.node.view.NodeEvent;
import egoist.node.view.NodeProblem;
import egoist.node.wire.LinkEnvelope;
import egoist.node.wire.Reject;
import egoist.protocol.PeerRecipe;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Connects a real node to members whose records state a version before 0.19. */
@Timeout(600)
class OldMemberTest {
    private static final String OVERLAY = "test";
    private static final OverlayKeys KEY = OverlayKeys.of("a key that only this test knows");
    private static final String ADVICE = "runs Egoist 0.18.0; upgrade it to 0.19 or later";

    private final List<NodeEvent> events = new CopyOnWriteArrayList<>();

    @TempDir
    private Path directory;

    private static Credentials shared(String name) throws Exception {
        return Credentials.sharedKey(Identity.selfSigned(name, OVERLAY), KEY, DenyList.empty());
    }

    private static Credentials certified(CertificateAuthority authority, String name) throws Exception {
        return Credentials.certified(
                authority.issue(name, Duration.ofDays(365)), authority.certificate(), DenyList.empty());
    }

    private Node start(Credentials credentials) throws Exception {
        return Node.start(
                NodeSettings.of(OVERLAY, Loopback.freeEndpoint(), directory, credentials, PeerRecipe.bestResponse(2))
                        .withLimits(BadPeer.PATIENT),
                events::add);
    }

    private static BadPeer peer(Credentials credentials, Node target) throws Exception {
        return new BadPeer(credentials, OVERLAY, Loopback.freeEndpoint(), target.endpoint());
    }

    private static boolean warnsOfOld(Node node) {
        return node.problems()
                .contains(
                        NodeProblem.warning(NodeProblem.Cause.CONFIGURATION, "this node refuses old, which " + ADVICE));
    }

    @ParameterizedTest
    @CsvSource({
        "'', true",
        "0.4.0, true",
        "0.9.0, true",
        "0.16.12, true",
        "0.17.0, true",
        "0.18.0, true",
        "0.18.12, true",
        "0.19.0, false",
        "0.20.0-SNAPSHOT, false",
        "0.100.0, false",
        "1.0, false",
        "development, false",
        "1\u001b[2J, true"
    })
    void versionsAreComparedAsNumbers(String version, boolean tooOld) throws Exception {
        try (BadPeer peer = new BadPeer(shared("n"), OVERLAY, Loopback.freeEndpoint(), Loopback.freeEndpoint())) {
            KnownNode node = peer.running(version).context.directory().self();
            assertEquals(tooOld, node.isTooOld());
            assertTrue(node.upgradeAdvice().chars().noneMatch(Character::isISOControl));
        }
    }

    @Test
    @Tag("slow")
    void theHandshakeRefusesItAndTheWarningLastsUntilItIsUpgraded() throws Exception {
        Credentials member = shared("old");
        try (Node node = start(shared("node"))) {
            try (BadPeer old = peer(member, node).running("0.18.0")) {
                assertEquals(
                        "old " + ADVICE,
                        assertThrows(Handshake.Refused.class, old::connect).getMessage());
            }
            Await.until("the warning", () -> warnsOfOld(node), node::problems);
            assertTrue(node.problems().stream().noneMatch(one -> one.cause() == NodeProblem.Cause.SECRETS));
            assertEquals(1, node.traffic().rejected().get("old-version"));
            try (BadPeer upgraded = peer(member, node).running("0.19.0")) {
                upgraded.connect();
                Await.until("the end of the warning", () -> !warnsOfOld(node), node::problems);
            }
        }
    }

    /** After any other late reason, an old node would dial again at once. */
    @Test
    void withCertificatesTheReasonIsAdmission() throws Exception {
        CertificateAuthority authority = CertificateAuthority.create(OVERLAY, Duration.ofDays(3650));
        try (Node node = start(certified(authority, "node"));
                BadPeer old = peer(certified(authority, "old"), node)
                        .running("0.18.0")
                        .connect()) {
            Reject reject = LinkEnvelope.parseFrom(old.frame()).getReject();
            assertEquals(Reject.Reason.ADMISSION, reject.getReason());
            assertEquals("old " + ADVICE, reject.getText());
        }
    }

    @Test
    @Tag("slow")
    void anOldMemberThatANeighbourIntroducesIsListedButGetsNoStreamsOrFlows() throws Exception {
        int port = Loopback.freePort();
        try (Node node = start(shared("node"));
                BadPeer neighbour = peer(shared("neighbour"), node).connect();
                BadPeer old = peer(shared("old"), node)
                        .carrying(HopConnections.EXITS | HopConnections.DATAGRAMS)
                        .running("0.18.0")) {
            node.streams()
                    .follow(StreamRules.of(
                            "7 to all",
                            port + " -> old:22, " + port + "/udp -> old:53",
                            "",
                            "all",
                            StreamRules.Limits.USUAL));
            for (OutgoingFrame frame :
                    LinkFrames.records(List.of(old.context.directory().self()))) {
                neighbour.raw(frame.frame());
            }
            old.context.directory().accept(neighbour.context.directory().record(node.id()));
            neighbour.send(neighbour.own(1, new int[] {1}, 5000));
            neighbour.body(old.codec().encode(old.own(1, new int[] {1}, 5000)));
            Await.until("the warning", () -> warnsOfOld(node), node::members);

            try (Socket client = new Socket(InetAddress.getLoopbackAddress(), port);
                    DatagramSocket sender = new DatagramSocket()) {
                sender.send(new DatagramPacket(new byte[1], 1, client.getInetAddress(), port));
                Await.until("two failures", () -> node.carried().failures().size() == 2, node::carried);
            }
            for (Carried.Failure failure : node.carried().failures()) {
                assertEquals("old " + ADVICE, failure.text());
            }

            GlobalId id = old.context.directory().self().id();
            try (Socket stream =
                    new Socket(node.endpoint().host(), node.endpoint().port())) {
                stream.getOutputStream().write(old.hop(node.id(), HopConnection.Errand.CALL.type(), id, 1));
                assertEquals(-1, stream.getInputStream().read());
            }
            Await.until(
                    "the reason in the log",
                    () -> events.stream()
                            .anyMatch(one ->
                                    one.reason().equals("leg") && one.detail().contains(ADVICE)),
                    events::toString);
            assertFalse(node.traffic().rejected().containsKey("record"), "the neighbour is not blamed");
        }
    }

    @Test
    void forgedAndUnrequestedAnswersAreClosedAndCounted() throws Exception {
        try (Node node = start(shared("node"));
                BadPeer member = peer(shared("member"), node).connect()) {
            member.send(member.own(1, new int[] {1}, 5000));
            Await.until("the member", () -> node.members().size() == 2, node::members);
            byte[] unrequested = member.hop(node.id(), ProbeRecord.ANSWER, new GlobalId(7, 0), 1);
            byte[] forged = unrequested.clone();
            forged[forged.length - 1] ^= 1;
            for (byte[] answer : List.of(unrequested, forged)) {
                try (Socket socket =
                        new Socket(node.endpoint().host(), node.endpoint().port())) {
                    socket.getOutputStream().write(answer);
                    assertEquals(-1, socket.getInputStream().read());
                }
            }
            Await.until("two refusals", () -> node.traffic().rejected().getOrDefault("leg", 0L) == 2, node::traffic);
        }
    }
}
