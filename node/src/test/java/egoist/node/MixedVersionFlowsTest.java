package egoist.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.net.DatagramSocket;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** UDP forwards in an overlay with a node of the released commit 3876b80, which exposes a service and relays. */
@Tag("live")
@Timeout(600)
class MixedVersionFlowsTest {
    private static final int NET = 136;

    @Test
    void theReleasedNodeIsNamedAsTheCauseAndGetsNothingNew(@TempDir Path directory) throws Exception {
        int toNew = Loopback.freePort();
        int toOld = Loopback.freePort();
        QuickStart released = new QuickStart(NodeProcess.OPTIONS, ReleasedJar.of("3876b80"));
        try (UdpEcho echo = new UdpEcho(0);
                DatagramSocket client = UdpEcho.client();
                Processes processes = new Processes(1, new Times("mixed flows", directory.resolve("times.csv")))) {
            NodeProcess entry = new NodeProcess(1, NET, 2, directory)
                    .with("forward", toNew + "/udp -> p2:53, " + toOld + "/udp -> p3:53");
            NodeProcess old = new NodeProcess(3, NET, 2, directory, released)
                    .with("expose", "53 to all")
                    .with("relay", "all");
            processes.add(new NodeProcess(0, NET, 2, directory));
            processes.add(entry);
            processes.add(new NodeProcess(2, NET, 2, directory).with("expose", "53/udp=" + echo.port() + " to all"));
            processes.add(old);
            processes.startAll();
            processes.whole("joining", 200);

            Await.until(
                    "a flow of datagrams",
                    () -> UdpEcho.echoes(client, toNew, new byte[1])
                            && !entry.get("/v1/streams").at("/flows/0/inStream").asBoolean(true),
                    entry::tail);
            for (int i = 0; i < 60; i++) { // 12 s, in which the entry would ping any relay of datagrams
                assertFalse(UdpEcho.echoes(client, toOld, new byte[2]));
            }

            assertEquals(
                    "p3 runs version 0.2, which does not carry UDP; upgrade it",
                    entry.get("/v1/streams").at("/failures/0/text").asString());
            String metrics = old.text("/metrics");
            assertFalse(
                    Pattern.compile("malformed|unknown-message|not-exposed")
                            .matcher(metrics)
                            .find(),
                    metrics);
        }
    }
}
