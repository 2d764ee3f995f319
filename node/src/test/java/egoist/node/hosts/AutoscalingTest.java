package egoist.node.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Six nodes share one configuration and one seed name, while thirty workers come and are killed. All timers are the
 * defaults. The workers share 15 addresses, or as many as {@code -Degoist.workers.addresses} says.
 */
@Tag("live")
class AutoscalingTest {
    private static final int NODES = 6;
    private static final int WORKERS = 30;
    private static final int ADDRESSES = Integer.getInteger("egoist.workers.addresses", WORKERS / 2);
    private static final List<String> SEEDS = IntStream.rangeClosed(1, NODES)
            .mapToObj(number -> "10.2.0." + number)
            .toList();

    /** The schedule's rate, and a round that overlaps the start of the measurement. */
    private static final int MAX_DIALS_PER_EPOCH = 24 + 2;

    private final List<HostNode> nodes = new ArrayList<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void theOverlayStaysWholeAndItsWorkDoesNotGrowWithTheDeadWorkers() throws Exception {
        Optional<String> missing = Hosts.missing("nft", "ss");
        assumeTrue(missing.isEmpty(), () -> missing.orElse(""));
        try (Hosts hosts = new Hosts(directory)) {
            for (int number = 1; number <= NODES; number++) {
                nodes.add(start(hosts, hosts.host("n" + number, SEEDS.get(number - 1) + "/24"), "n" + number));
            }
            hosts.await("one overlay", 120, this::isWhole);
            String machine = hosts.host("workers", "10.3.0.1/32");
            for (int number = 1; number <= WORKERS; number++) {
                Hosts.in(machine, "ip", "addr", "flush", "dev", "eth0");
                hosts.address(machine, "10.2.0." + (128 + number % ADDRESSES) + "/24");
                HostNode worker = start(hosts, machine, "worker-" + number);
                hosts.await(
                        "the links of " + worker.name,
                        120,
                        () -> worker.get("/v1/status").path("outLinks").asInt(0) > 0);
                worker.kill();
                hosts.await("a whole overlay", 120, this::isWhole);
                if (number % (WORKERS / 2) == 0) {
                    checkAnEpoch(hosts, number);
                }
            }
            HostNode first = nodes.get(0);
            first.post("/v1/forget?name=worker-*");
            JsonNode status = first.get("/v1/status");
            assertEquals(
                    0, status.path("lost").size() + status.required("former").size());
        }
    }

    private static HostNode start(Hosts hosts, String host, String name) throws Exception {
        return hosts.node(host, name, "seeds.test:61223")
                .with("policy", "{policy: best-response, links: both-ways}")
                .with("k", "6")
                .resolve("seeds.test", SEEDS)
                .start();
    }

    /** Links are used both ways, so the paths from one node connect all. */
    private boolean isWhole() throws InterruptedException {
        for (HostNode other : nodes.subList(1, NODES)) {
            if (!nodes.get(0).get("/v1/path?to=" + other.name).path("reachable").asBoolean(false)) {
                return false;
            }
        }
        return true;
    }

    private void checkAnEpoch(Hosts hosts, int dead) throws Exception {
        for (HostNode node : nodes) {
            hosts.await(
                    "the verdicts of " + node.name, 120, () -> node.reached().size() == NODES - 1);
        }
        Thread.sleep(40_000); // until the last worker is listed, and its links have ended
        Map<HostNode, Integer> logged = new HashMap<>();
        long began = System.nanoTime();
        for (HostNode node : nodes) {
            logged.put(node, node.log().length());
            // Each dial has its own source port, also if its SYN is repeated.
            Hosts.in(
                    hosts.namespace(node.name),
                    "nft",
                    "flush ruleset; table ip t { set dials { type ipv4_addr . inet_service; flags dynamic; };"
                            + " chain out { type filter hook output priority 0; ip daddr 10.2.0.128/25 tcp flags == syn add @dials { ip daddr . tcp sport }; }; }");
        }
        Thread.sleep(60_000);
        for (HostNode node : nodes) {
            String host = hosts.namespace(node.name);
            long dials = Pattern.compile("10\\.2\\.0\\.")
                    .matcher(Hosts.in(host, "nft", "list set ip t dials"))
                    .results()
                    .count();
            double epochs = (System.nanoTime() - began) / 60e9;
            long connections = Hosts.in(host, "ss", "-Htn", "state", "established", "dst", "10.2.0.0/24")
                    .lines()
                    .count();
            List<String> warnings = node.log()
                    .substring(logged.get(node))
                    .lines()
                    .filter(line -> line.contains("WARN"))
                    .toList();
            JsonNode status = node.get("/v1/status");
            int lost = status.path("lost").size();
            String figures =
                    "%s after %d workers: %d dials in %.2f epochs, %d connections, %d lost, %d former, warnings %s"
                            .formatted(
                                    node.name,
                                    dead,
                                    dials,
                                    epochs,
                                    connections,
                                    lost,
                                    status.path("former").size(),
                                    warnings);
            System.out.println(figures);
            assertTrue(dials > 0 && dials <= Math.ceil(MAX_DIALS_PER_EPOCH * epochs), figures);
            assertTrue(connections <= 3 * (NODES - 1), figures); // one for the protocol, and one each way for messages
            assertTrue(
                    lost <= ADDRESSES
                            && warnings.isEmpty()
                            && status.path("ready").asBoolean(),
                    figures);
        }
        assertTrue(isWhole());
    }
}
