package egoist.node;

import egoist.node.identity.GlobalId;
import egoist.node.rig.Await;
import egoist.node.rig.LocalOverlay;
import egoist.node.rig.StreamOverlay;
import egoist.node.stream.StreamProbes;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * When a node starts or stops exposing services or relaying, all members must learn of it promptly, not only its
 * neighbours and the nodes that ping it next.
 */
@Timeout(600)
@Tag("slow")
class ChangedRecordTest {
    private static final int MEMBERS = 9;

    @TempDir
    private Path directory;

    @Test
    void allMembersLearnTheNewRecord() throws Exception {
        try (LocalOverlay overlay =
                new LocalOverlay(directory, LocalOverlay.fast(2).with("ping", "10m"))) {
            overlay.bootstrap();
            for (int i = 1; i <= MEMBERS; i++) {
                overlay.member(i);
            }
            overlay.await("joining", Await.DEADLINE, overlay::whole);
            Node exit = overlay.nodes.get(MEMBERS);
            GlobalId id = exit.id();
            exit.streams().follow(StreamOverlay.rules("80 to all", "", ""));
            overlay.await(
                    "news of what it carries",
                    Await.DEADLINE,
                    () -> overlay.members().stream()
                            .filter(node -> !node.id().equals(id))
                            .allMatch(node -> StreamProbes.isCarriedBy(node, id)));
        }
    }
}
