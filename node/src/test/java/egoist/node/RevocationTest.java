package egoist.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import egoist.node.identity.DenyList;
import egoist.node.identity.OverlayKeys;
import egoist.node.rig.Await;
import egoist.node.rig.LocalOverlay;
import egoist.node.rig.Loopback;
import egoist.node.rig.ReceivedItems;
import egoist.node.rig.StreamOverlay;
import egoist.node.rig.TestService;
import egoist.node.stream.StreamProbes;
import egoist.node.wire.NodeRecord;
import egoist.node.wire.Records;
import egoist.node.wire.SignedRecord;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Replacing the overlay key, as the manual describes it, shuts out a member that is connected with the old key. */
@Timeout(600)
@Tag("slow")
class RevocationTest {
    private static final String OLD = "the key in a leaked token\n";
    private static final String NEW = "the key that replaces it\n";

    @TempDir
    private Path directory;

    private void setKeys(String text, Node... nodes) throws IOException {
        Path fresh = Files.writeString(directory.resolve("fresh"), text);
        // Some deployment tools give all versions of a file the same modification time.
        Files.setLastModifiedTime(fresh, FileTime.fromMillis(1000));
        Files.move(fresh, directory.resolve("overlay.key"), StandardCopyOption.ATOMIC_MOVE);
        for (Node node : nodes) {
            node.readSecrets();
        }
    }

    private static int forward(LocalOverlay overlay, Node from, Node server) throws InterruptedException {
        int port = Loopback.freePort();
        assertEquals(
                List.of(),
                from.streams().follow(StreamOverlay.rules("", port + " -> n0:7, " + port + "/udp -> n0:7", "nobody")));
        overlay.await("the server's rules", Await.DEADLINE, () -> StreamProbes.isCarriedBy(from, server.id()));
        return port;
    }

    /** Waits until a node has stored the record with both keys of another node. */
    private void awaitRecord(LocalOverlay overlay, Node of, Node at) throws InterruptedException {
        overlay.await("the record with both keys", Await.DEADLINE, () -> {
            try {
                byte[] stored = Files.readAllBytes(at.settings().dataDirectory().resolve("nodes"));
                for (SignedRecord record : Records.parseFrom(stored).getRecordsList()) {
                    String name = NodeRecord.parseFrom(record.getPayload()).getName();
                    if (name.equals(of.status().name())) {
                        return record.getAdmissionsCount() == 2;
                    }
                }
                return false;
            } catch (IOException e) {
                return false;
            }
        });
    }

    @Test
    void aRemovedKeyEndsTheLinksStreamsFlowsAndMessagesOfItsHolder() throws Exception {
        Path file = directory.resolve("overlay.key");
        setKeys(OLD);
        try (LocalOverlay overlay = new LocalOverlay(directory, LocalOverlay.fast(2));
                TestService echo = new TestService(TestService.Work::echo);
                DatagramSocket udpService = new DatagramSocket(0, InetAddress.getLoopbackAddress());
                DatagramSocket udpClient = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            Node server = overlay.start(overlay.settings(0, 0, OverlayKeys.from(file), DenyList.empty())
                    .withBootstraps(List.of()));
            Node honest = overlay.start(overlay.settings(1, 1, OverlayKeys.from(file), DenyList.empty()));
            Node thief = overlay.start(overlay.settings(2, 2, OverlayKeys.of(OLD.strip()), DenyList.empty()));
            overlay.await("joining", Await.DEADLINE, overlay::whole);
            server.streams()
                    .follow(StreamOverlay.rules(
                            "7=" + echo.port() + " to all, 7/udp=" + udpService.getLocalPort() + " to all", "", ""));
            ReceivedItems inbox = ReceivedItems.of(server);
            ReceivedItems.publish(thief, "admitted");
            inbox.expect(thief, "admitted");
            int stolenPort = forward(overlay, thief, server);
            try (Socket kept = StreamOverlay.connect(forward(overlay, honest, server));
                    Socket stolen = StreamOverlay.connect(stolenPort)) {
                StreamOverlay.echoMillis(kept);
                setKeys(NEW + OLD, server, honest);
                awaitRecord(overlay, honest, server);
                awaitRecord(overlay, server, honest);
                StreamOverlay.echoMillis(stolen);
                udpClient.send(new DatagramPacket(new byte[1], 1, InetAddress.getLoopbackAddress(), stolenPort));
                overlay.await(
                        "the thief's flow",
                        Await.DEADLINE,
                        () -> !server.streams().now().flows().open().isEmpty());
                setKeys(NEW, server, honest);
                ReceivedItems.publish(thief, "no longer admitted");
                // Half the deadline is less than the two minutes after which a silent flow ends anyway.
                overlay.await(
                        "the end of the flow",
                        Await.DEADLINE.dividedBy(2),
                        () -> server.streams().now().flows().open().isEmpty());
                assertThrows(
                        SocketException.class, () -> stolen.getInputStream().read());
                StreamOverlay.echoMillis(kept);
            }
            overlay.await(
                    "the end of the thief's links",
                    Await.DEADLINE,
                    () -> thief.links().isEmpty() && !thief.status().refusals().isEmpty());
            // A new stream fails at once if the thief has already dropped the server, and is otherwise refused there.
            int failures = StreamProbes.failures(thief).size();
            long refused = server.traffic().rejected().getOrDefault("leg", 0L);
            try (SocketChannel again = SocketChannel.open()) {
                again.configureBlocking(false); // a blocking connect would fail if the reset came first
                again.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), stolenPort));
                overlay.await(
                        "the refusal of a new stream",
                        Await.DEADLINE,
                        () -> StreamProbes.failures(thief).size() > failures
                                || server.traffic().rejected().getOrDefault("leg", 0L) > refused);
            }
            ReceivedItems.publish(honest, "with the new key");
            inbox.expect(honest, "with the new key");
            assertEquals(2, echo.served.get());
        }
    }
}
