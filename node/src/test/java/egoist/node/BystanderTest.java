package egoist.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.rig.Await;
import egoist.node.rig.Effort;
import egoist.node.rig.Loopback;
import egoist.node.rig.NodeProcess;
import egoist.node.rig.Queries;
import egoist.node.rig.StreamOverlay;
import egoist.node.rig.UnrulyTraffic;
import egoist.node.rig.UnrulyTraffic.Route;
import egoist.node.rig.UnrulyTraffic.Service;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * On three node processes, one stream echoes keystrokes and another downloads, both directly and through a relay. They must
 * keep working whatever other clients and services do, and every admitted query must end whole. Repeat one seed with {@code -Degoist.bystander.seed=N}.
 */
@Timeout(3600)
@EnabledOnOs({OS.LINUX, OS.MAC})
class BystanderTest {
    private static final int RELAYED = 24;
    private static final int STREAMS = 40;
    private static final int DOWNLOAD_STEP = 2 << 20;

    @TempDir
    private Path directory;

    private final List<NodeProcess> nodes = new ArrayList<>();
    private final List<Bystander> bystanders = new ArrayList<>();
    private final List<JsonNode> whileJoining = new ArrayList<>();
    private UnrulyTraffic traffic;
    private Queries queries;
    private NodeProcess entry;

    /** A session and a download that began before the disturbances. */
    private record Bystander(Socket typing, Socket download) {
        void goOn() throws IOException {
            for (int keystroke = 0; keystroke < 3; keystroke++) {
                StreamOverlay.echoMillis(typing);
            }
            UnrulyTraffic.readDownload(download, DOWNLOAD_STEP);
        }
    }

    private record Usage(double threads, double descriptors, double heapBytes) {}

    @Test
    @Tag("slow")
    @Tag("long")
    void otherStreamsHarmNeitherTheBystandersNorTheNodes() throws Exception {
        run(Integer.getInteger("egoist.bystander.seed", 1), 1, false);
    }

    @Test
    @Tag("live")
    void afterManyRoundsEvenTheKeptCircuitsClose() throws Exception {
        run(Integer.getInteger("egoist.bystander.seed", 2), Effort.cases(4, 20), true);
    }

    private void run(int seed, int rounds, boolean untilRest) throws Exception {
        start();
        List<Usage> idle = new ArrayList<>();
        for (NodeProcess node : nodes) {
            idle.add(usage(node, true));
        }
        Random random = new Random(seed);
        for (int round = 0; round < rounds; round++) {
            for (Route route : Route.values()) {
                aHungServiceLeavesRoomForOthers(route, random);
            }
            List<UnrulyTraffic.Kind> kinds = new ArrayList<>(Arrays.asList(UnrulyTraffic.Kind.values()));
            Collections.shuffle(kinds, random);
            for (UnrulyTraffic.Kind kind : kinds) {
                for (Route route : Route.values()) {
                    disturb(kind, route, random, "seed " + seed + ", round " + round + ", " + kind + " " + route);
                }
                if (random.nextInt(3) == 0) {
                    awaitOnlyBystanders();
                }
            }
            awaitOnlyBystanders();
        }
        for (Bystander one : bystanders) {
            one.typing.close();
            one.download.close();
        }
        bystanders.clear();
        awaitOnlyBystanders();
        if (untilRest) {
            Thread.sleep(300_000); // the time for which a node keeps a direct circuit
        }
        for (int i = 0; i < nodes.size(); i++) {
            awaitIdle(nodes.get(i), idle.get(i), untilRest);
        }
    }

    private void start() throws Exception {
        traffic = new UnrulyTraffic();
        queries = new Queries();
        String relayAddress = Loopback.freeEndpoint().toString();
        String exitAddress = Loopback.freeEndpoint().toString();
        entry = node(1, Loopback.freeEndpoint().toString(), relayAddress)
                .with("forward", traffic.forwards("p3", "p2") + ", " + queries.forwards("p3", "p2"));
        node(2, relayAddress, exitAddress).with("relay", "all").with("limits.relayed", Integer.toString(RELAYED));
        node(3, exitAddress, relayAddress).with("expose", traffic.exposures() + ", " + queries.exposures());
        for (NodeProcess node : nodes) {
            node.start();
        }
        for (Route route : Route.values()) {
            Await.until("a stream " + route, () -> traffic.echoes(route), this::state);
            Bystander one =
                    new Bystander(traffic.connect(Service.ECHO, route), traffic.connect(Service.DOWNLOAD, route));
            bystanders.add(one);
            one.goOn();
        }
        streams(entry).path("failures").forEach(whileJoining::add);
    }

    private NodeProcess node(int number, String address, String seed) throws IOException {
        NodeProcess.Place place =
                new NodeProcess.Place(Loopback.HOST, Loopback.freeEndpoint().toString(), List.of());
        NodeProcess node = new NodeProcess(number, place, seed, 2, directory)
                .with("listen", address)
                .with("limits.streams", Integer.toString(STREAMS));
        nodes.add(node);
        return node;
    }

    /**
     * The requests are only half-closed, so no timeout ends them. They would fill the relay, or the limit on streams. When the
     * service recovers, it must still have each request that it has accepted, and each client must get its answer.
     */
    private void aHungServiceLeavesRoomForOthers(Route route, Random random) throws Exception {
        List<Queries.Query> all = new ArrayList<>(List.of(queries.admitted(Queries.Kind.SLOW_READER, route)));
        all.add(queries.admitted(Queries.Kind.SLOW_ANSWER, route));
        double before = refusals();
        for (int i = 0; i < 2 * STREAMS; i++) {
            all.add(queries.begin(Queries.Kind.HUNG, route));
        }
        Await.until("a limit", () -> refusals() > before, this::state);
        // The other services fill the rest, while clients of the hung one keep trying.
        all.add(queries.admitted(Queries.Kind.SLOW_ANSWER, route));
        assertTrue(traffic.echoes(route), this::state);
        for (int i = 0; i < STREAMS; i++) {
            all.add(queries.begin(Queries.Kind.values()[random.nextInt(Queries.Kind.values().length)], route));
        }
        for (Bystander one : bystanders) {
            one.goOn();
        }
        queries.finish(all);
        awaitOnlyBystanders();
    }

    private void disturb(UnrulyTraffic.Kind kind, Route route, Random random, String what) throws Exception {
        for (int count = 1 + random.nextInt(kind.most); count > 0; count--) {
            traffic.begin(kind, route);
        }
        try {
            for (Bystander one : bystanders) {
                one.goOn();
            }
            double before = refusals();
            if (!traffic.echoes(route)) {
                Await.until("a refusal at a limit", () -> refusals() > before, this::state);
            }
            traffic.awaitPipelines();
        } catch (IOException | AssertionError e) {
            throw new AssertionError(what + "\n" + state(), e);
        }
        for (JsonNode failure : streams(entry).path("failures")) {
            String text = failure.path("text").asString();
            assertTrue(
                    whileJoining.contains(failure) || text.contains("limits.") || text.contains("limit of streams"),
                    what + ": " + text);
        }
    }

    private double refusals() {
        return metric(entry, "egoist_streams_failed_total{reason=\"busy\"");
    }

    private static JsonNode streams(NodeProcess node) {
        return Objects.requireNonNull(node.get("/v1/streams"), node::tail);
    }

    private void awaitOnlyBystanders() throws Exception {
        for (NodeProcess end : List.of(entry, nodes.get(2))) {
            Await.until(
                    "the end of the other streams",
                    () -> {
                        traffic.endAll(); // also the connections that reach the hung service only now
                        return streams(end).path("streams").size() == 2 * bystanders.size();
                    },
                    this::state);
        }
    }

    /** A kept circuit has one thread and one descriptor at either end, and two of each at its relay. */
    private void awaitIdle(NodeProcess node, Usage idle, boolean atRest) throws Exception {
        IntSupplier kept = () -> atRest
                ? 0
                : node == nodes.get(1)
                        ? 2 * streams(node).path("streams").size()
                        : (int) metric(entry, "egoist_circuits");
        Usage[] now = {idle};
        Await.until(
                node.name + " to return to " + idle,
                () -> {
                    now[0] = usage(node, false);
                    return now[0].threads <= idle.threads + kept.getAsInt() + 4
                            && now[0].descriptors <= idle.descriptors + kept.getAsInt() + 4;
                },
                () -> now[0] + " with " + kept.getAsInt() + " for kept circuits");
        double heap = usage(node, true).heapBytes;
        // Spare buffers are kept for a minute.
        double spare = atRest ? 2 << 20 : 16 << 20;
        System.out.println(node.name + ": " + idle + " before, " + now[0] + " and a live heap of " + heap + " after");
        assertTrue(
                heap <= idle.heapBytes + spare, node.name + " holds " + heap + " bytes instead of " + idle.heapBytes);
    }

    private static Usage usage(NodeProcess node, boolean collect) throws Exception {
        if (collect) {
            Path jcmd = Path.of(NodeProcess.java()).resolveSibling("jcmd");
            Process collection = new ProcessBuilder(jcmd.toString(), Long.toString(node.pid()), "GC.run")
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            assertEquals(0, collection.waitFor());
        }
        return new Usage(
                metric(node, "jvm_threads_live_threads"),
                metric(node, "process_files_open_files"),
                metric(node, "jvm_memory_used_bytes{area=\"heap\""));
    }

    /** Returns the sum of the metrics whose lines begin with that text. */
    private static double metric(NodeProcess node, String start) {
        List<String> lines = Objects.requireNonNull(node.text("/metrics"), node::tail)
                .lines()
                .filter(line -> line.startsWith(start))
                .toList();
        assertTrue(!lines.isEmpty() || start.contains("_total"), "there is no metric " + start); // counters appear late
        return lines.stream()
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    private String state() {
        return entry.text("/v1/streams") + "\n"
                + String.join("", nodes.stream().map(NodeProcess::tail).toList());
    }

    @AfterEach
    void stop() throws IOException {
        nodes.forEach(NodeProcess::close);
        if (traffic != null) {
            traffic.close();
        }
        if (queries != null) {
            queries.close();
        }
    }
}
