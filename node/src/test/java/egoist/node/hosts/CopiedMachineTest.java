package egoist.node.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Starts a clone of a machine whose node is still running. */
@Tag("live")
@Timeout(300)
class CopiedMachineTest {
    private static final int JOINING = 90;
    private static final int WATCHED = 40;
    /** The maximum number of dials: the first, and the retries after 1, 2, 4, 8 and 16 s, with one to spare. */
    private static final int MAX_DIALS = 7;

    @TempDir
    private Path directory;

    @Test
    void theCopyIsRefusedUntilTheOriginalIsGone() throws Exception {
        try (Hosts hosts = Hosts.begin(directory)) {
            HostNode n1 = hosts.node(hosts.host("a", "10.2.0.1/24"), "n1", "").start();
            HostNode n2 = hosts.node(hosts.host("b", "10.2.0.2/24"), "n2", "10.2.0.1:61223")
                    .start();
            HostNode n3 = hosts.node(hosts.host("c", "10.2.0.3/24"), "n3", "10.2.0.1:61223")
                    .start();
            hosts.await("joining", JOINING, () -> n1.ready() && n2.ready() && n3.ready());
            Hosts.run(
                    "cp",
                    "-r",
                    directory.resolve("n2").toString(),
                    directory.resolve("copy").toString());
            HostNode copy = hosts.node(hosts.host("d", "10.2.0.4/24"), "copy", "10.2.0.1:61223")
                    .start();
            hosts.await("its refusal", JOINING, () -> copy.notReady().contains("runs with this node's key"));
            for (int i = 0; i < WATCHED; i++) {
                for (HostNode node : List.of(n1, n2, n3)) {
                    assertEquals("", node.notReady(), node.name);
                }
                Thread.sleep(1000);
            }
            double calls = n1.metric("egoist_tls_handshakes_total{result=\"duplicate-id\"}");
            assertTrue(calls >= 1 && calls <= MAX_DIALS, "refused " + calls + " times");
            assertTrue(copy.log().lines().count() < WATCHED, copy.log());
            n2.close();
            hosts.await("the copy takes its place", 2 * JOINING, copy::ready);
        }
    }
}
