package egoist.node.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import egoist.node.NodeCli;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Suspends a machine until its certificate has expired. */
@Tag("live")
@Timeout(300)
class ExpiredAsleepTest {
    private static final int JOINING = 90;
    private static final int SOON = 30;
    /** The suspension as the node's clocks show it. The real pause is much shorter. */
    private static final Duration DAYS = Duration.ofDays(3);

    private static final Duration SLEEP = Duration.ofSeconds(20);

    @TempDir
    private Path directory;

    private void authority(String host, String... arguments) throws Exception {
        List<String> command = HostNode.java(host, NodeCli.class);
        command.add("ca");
        command.addAll(List.of(arguments));
        Hosts.run(command.toArray(new String[0]));
    }

    private String path(String name) {
        return directory.resolve(name).toString();
    }

    private HostNode certified(HostNode node, String host, int days) throws Exception {
        String keys = path(node.name + "-keys");
        authority(
                host,
                "issue",
                "--ca",
                path("ca"),
                "--name",
                node.name,
                "--out",
                keys,
                "--days",
                Integer.toString(days));
        return node.with("security.keystore", keys + "/" + node.name + ".p12")
                .with("security.password-file", keys + "/" + node.name + ".password")
                .with("security.truststore", keys + "/ca.crt");
    }

    /**
     * Returns whether the node has a link with at least one of the other nodes. One link is enough, because the
     * remaining links are made only at the next periodic rewiring.
     */
    private static boolean linked(HostNode node, List<HostNode> others) throws Exception {
        for (HostNode other : others) {
            if (node.linkedWith(other.name)) {
                return true;
            }
        }
        return false;
    }

    @Test
    void theNodeIsAdmittedOnceItsCertificateIsRenewed() throws Exception {
        assumeTrue(Clocks.missing().isEmpty(), () -> Clocks.missing().orElse(""));
        try (Hosts hosts = Hosts.begin(directory)) {
            Map<HostNode, Clocks> clocks = new HashMap<>();
            List<HostNode> nodes = new ArrayList<>();
            String host = "";
            for (int i = 1; i <= 3; i++) {
                host = hosts.host("m" + i, "10.2.0." + i + "/24");
                if (i == 1) {
                    authority(host, "create", "--overlay", "egoist", "--out", path("ca"));
                }
                HostNode node = hosts.stranger(host, "n" + i, i == 1 ? "" : "10.2.0.1:61223");
                clocks.put(node, Clocks.of(node, directory));
                nodes.add(certified(node, host, i == 3 ? 1 : 365).start());
            }
            HostNode asleep = nodes.get(2);
            hosts.await("joining", JOINING, () -> nodes.get(0).ready() && asleep.ready());
            asleep.signal("STOP");
            for (HostNode node : nodes) {
                clocks.get(node).set(Duration.ZERO, DAYS);
            }
            Thread.sleep(SLEEP.toMillis());
            clocks.get(asleep).set(SLEEP, DAYS);
            asleep.signal("CONT");
            hosts.await(
                    "it says why it is refused",
                    SOON,
                    () -> asleep.get("/v1/status").path("refusals").toString().contains("certificate"));
            assertEquals("", nodes.get(0).notReady());
            assertEquals("", nodes.get(1).notReady());
            authority(host, "renew", "--ca", path("ca"), "--name", "n3", "--out", path("n3-keys"));
            hosts.await("it is back under its new certificate", SOON, () -> asleep.ready() && linked(asleep, nodes));
            for (HostNode node : nodes) {
                hosts.await(
                        "nobody refuses anybody at " + node.name,
                        SOON,
                        () -> node.get("/v1/status").path("refusals").isEmpty());
            }
        }
    }
}
