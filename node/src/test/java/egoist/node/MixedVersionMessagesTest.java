package egoist.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.topic.MessageTraffic;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three nodes of this version exchange messages beside a real node of version 0.3 or 0.2. */
@Tag("live")
@Timeout(1200)
class MixedVersionMessagesTest {
    private static final int NET = 167;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"bdcdcf1", "3876b80"})
    void messagesAvoidAReleasedNodeEvenIfAllLinksLeadThroughIt(String commit) throws Exception {
        Path key = Files.writeString(directory.resolve("overlay.key"), LocalOverlay.SECRET + "\n");
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
        QuickStart released = new QuickStart(NodeProcess.OPTIONS, ReleasedJar.of(commit));
        try (LocalOverlay overlay =
                        new LocalOverlay(directory, NET, LocalOverlay.usual(3).with("epoch", "3s"));
                NodeProcess old = new NodeProcess(9, NET, 3, directory, released)
                        .with("protocol.epoch", "3s")
                        .start()) {
            List<Inbox> inboxes = new ArrayList<>();
            for (int number = 0; number < 3; number++) {
                NodeSettings settings = overlay.settings(number).withHidden(NodeSettings.Hidden.FALSE);
                inboxes.add(Inbox.of(overlay.start(number == 0 ? settings.withBootstraps(List.of()) : settings)));
            }
            Await.until(
                    "a full mesh",
                    () -> old.ready()
                            && overlay.members().stream()
                                    .allMatch(node -> node.links().size() == 6),
                    old::tail);
            exchange(inboxes, commit + ", with links between the new nodes");

            overlay.members().forEach(node -> node.follow(LinkRules.of("n0, n1, n2", "")));
            Await.until(
                    "links only with the old node",
                    () -> overlay.members().stream()
                            .allMatch(node -> node.links().size() == 2),
                    overlay::picture);
            exchange(inboxes, commit + ", with links only to the old node");

            List<String> ids =
                    overlay.members().stream().map(node -> node.id().toString()).toList();
            for (Node node : overlay.members()) {
                assertTrue(node.topics().traffic().partners().stream()
                        .map(MessageTraffic.Partner::id)
                        .allMatch(ids::contains));
            }
            assertTrue(old.ready(), old::tail);
            List<String> refusals = String.valueOf(old.text("/metrics"))
                    .lines()
                    .filter(
                            line -> line.matches(
                                    "egoist_rejected_total.*\"(leg|not-tls|tls|malformed|unknown-message|record|penalty)\".* [1-9].*"))
                    .toList();
            assertEquals(List.of(), refusals);
        }
    }

    private static void exchange(List<Inbox> inboxes, String text) throws InterruptedException {
        for (Inbox source : inboxes) {
            long began = System.nanoTime();
            Inbox.publish(source.node(), text);
            for (Inbox inbox : inboxes) {
                inbox.expect(source.node(), text);
            }
            System.out.println(text + ": " + (System.nanoTime() - began) / 1_000_000 + " ms");
        }
    }
}
