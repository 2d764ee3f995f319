package egoist.node.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.Node;
import egoist.node.rig.LocalOverlay;
import egoist.node.rig.MeasuredDelays;
import egoist.node.rig.StreamOverlay;
import egoist.node.rig.TestService;
import egoist.node.stream.route.RouteChoice;
import egoist.node.stream.rule.StreamRules;
import egoist.node.view.Carried;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures how much relays shorten applications' round trips on measured delays. It times echoes through forwarded
 * ports between random pairs of nodes and compares them with the direct routes. It then repeats the echoes with the
 * delays of a later snapshot than the one used to choose the routes.
 */
@Tag("live")
@Tag("alone")
@Timeout(1200)
@Tag("public-data")
class StreamGainTest {
    private static final int NODES = Integer.getInteger("egoist.gain.nodes", 20);
    private static final int PAIRS = Integer.getInteger("egoist.gain.pairs", 60);
    /** The seed for drawing the random sample of hosts. */
    private static final int SEED = Integer.getInteger("egoist.seed", 1);

    private static final int AT_ONCE = 40;
    private static final int ECHOES = 5;
    private static final int TRIES = 5;
    /** The time that nodes get to find promising relays and to confirm each with three measurements. */
    private static final long PROOF_MILLIS = 1000 * Long.getLong("egoist.gain.seconds", 30);

    private static final int SERVICE = 7;
    private static final double MILLI = 1e6;
    private static final double WORSE_MILLIS = 5;
    private static final double RELAY_MILLIS = 0.5;

    @TempDir
    private Path directory;

    private record Pair(int from, int to) {}

    /** The round-trip times of one pair in milliseconds, on the chosen route and on the direct route. */
    private record Measured(
            Pair pair,
            boolean relayed,
            double taken,
            double direct,
            double takenLater,
            double later,
            double offered,
            String known) {}

    @Test
    void echoesBetweenRandomPairs() throws Exception {
        int[][][] drawn = MeasuredDelays.draws(1, NODES + 1, SEED).get(0);
        int[][] decided = drawn[0];
        int[][] later = drawn[1];
        List<Measured> all = new ArrayList<>();
        try (LocalOverlay overlay =
                        new LocalOverlay(directory, 127, LocalOverlay.quick(3).with("ping", "5s"));
                TestService echo = new TestService(TestService.Work::echo)) {
            overlay.delaysMicros = decided;
            overlay.bootstrap();
            for (int i = 1; i <= NODES; i++) {
                overlay.member(i);
            }
            overlay.await("joining", Duration.ofMinutes(4), overlay::whole);
            List<Pair> pairs = pairs();
            for (int first = 0; first < pairs.size(); first += AT_ONCE) {
                overlay.delaysMicros = decided;
                List<Pair> some = pairs.subList(first, Math.min(pairs.size(), first + AT_ONCE));
                all.addAll(measure(overlay, echo.port(), some, decided, later));
            }
        }
        assertEquals(PAIRS, all.size());
        System.out.printf(
                Locale.ROOT,
                "offered: a relay to %d pairs, mean %.1f ms%n",
                all.stream().filter(one -> one.offered < one.direct).count(),
                mean(all, Measured::offered));
        all.stream().filter(one -> one.offered < one.direct != one.relayed).forEach(System.out::println);
        print("decided on", all, Measured::taken, Measured::direct);
        print("later", all, Measured::takenLater, Measured::later);
        double relayed = (double) all.stream().filter(Measured::relayed).count() / PAIRS;
        assertTrue(relayed >= 0.10, "pairs that take a relay: " + relayed);
        assertTrue(mean(all, Measured::taken) < mean(all, Measured::direct), "the mean gains");
    }

    private static List<Pair> pairs() {
        Random random = new Random(19);
        List<Pair> pairs = new ArrayList<>();
        while (pairs.size() < PAIRS) {
            Pair pair = new Pair(1 + random.nextInt(NODES), 1 + random.nextInt(NODES));
            if (pair.from != pair.to && !pairs.contains(pair)) {
                pairs.add(pair);
            }
        }
        return pairs;
    }

    private static List<Measured> measure(
            LocalOverlay overlay, int service, List<Pair> pairs, int[][] decided, int[][] later) throws Exception {
        // Collect the ports in a set, because the search for a free port may return the same port twice.
        Set<Integer> free = new LinkedHashSet<>();
        while (free.size() < pairs.size()) {
            free.add(StreamOverlay.freePort());
        }
        List<Integer> ports = List.copyOf(free);
        for (int node = 1; node <= NODES; node++) {
            int from = node;
            String forwards = pairs.stream()
                    .filter(pair -> pair.from == from)
                    .map(pair -> ports.get(pairs.indexOf(pair)) + " -> n" + pair.to + ":" + SERVICE)
                    .collect(Collectors.joining(", "));
            StreamRules rules =
                    StreamRules.of(SERVICE + "=" + service + " to all", forwards, "", "all", StreamRules.Limits.USUAL);
            assertEquals(List.of(), overlay.nodes.get(node).streams().follow(rules));
        }
        overlay.await(
                "news of who carries",
                Duration.ofMinutes(2),
                () -> overlay.members().stream().allMatch(node -> carriers(overlay, node) == NODES));
        List<Measured> measured = new ArrayList<>();
        ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
        try {
            for (Socket first : begun(overlay, pairs, ports, threads)) {
                first.close();
            }
            Thread.sleep(PROOF_MILLIS);
            List<Socket> sockets = begun(overlay, pairs, ports, threads);
            double[] now = echoes(sockets);
            overlay.delaysMicros = later;
            double[] then = echoes(sockets);
            for (int i = 0; i < pairs.size(); i++) {
                Pair pair = pairs.get(i);
                measured.add(new Measured(
                        pair,
                        isRelayed(overlay, pair),
                        now[i],
                        (decided[pair.from][pair.to] + decided[pair.to][pair.from]) / 1e3,
                        then[i],
                        (later[pair.from][pair.to] + later[pair.to][pair.from]) / 1e3,
                        offered(decided, pair),
                        known(overlay, pair)));
                sockets.get(i).close();
            }
        } finally {
            threads.shutdownNow();
        }
        return measured;
    }

    /**
     * Returns the round-trip time in milliseconds of the route that a node would choose if it knew all delays exactly.
     */
    private static double offered(int[][] delays, Pair pair) {
        double direct = (delays[pair.from][pair.to] + delays[pair.to][pair.from]) / 1e3;
        double best = direct;
        for (int relay = 1; relay <= NODES; relay++) {
            if (relay != pair.from && relay != pair.to) {
                int there = delays[pair.from][relay] + delays[relay][pair.to];
                int back = delays[pair.to][relay] + delays[relay][pair.from];
                best = Math.min(best, (there + back) / 1e3 + RELAY_MILLIS);
            }
        }
        return RouteChoice.isWorthIt((long) (best * MILLI), (long) (direct * MILLI)) ? best : direct;
    }

    /** Returns the number of members that the given node knows to accept streams, counting that node itself. */
    private static long carriers(LocalOverlay overlay, Node node) {
        return overlay.members().stream()
                .filter(other -> other == node || StreamProbes.isCarriedBy(node, other.id()))
                .count();
    }

    private static List<Socket> begun(
            LocalOverlay overlay, List<Pair> pairs, List<Integer> ports, ExecutorService threads) throws Exception {
        List<Future<Socket>> all = new ArrayList<>();
        for (int i = 0; i < ports.size(); i++) {
            Node from = overlay.nodes.get(pairs.get(i).from);
            int port = ports.get(i);
            all.add(threads.submit(() -> begun(from, port)));
        }
        List<Socket> sockets = new ArrayList<>();
        for (Future<Socket> one : all) {
            sockets.add(one.get());
        }
        return sockets;
    }

    private static String known(LocalOverlay overlay, Pair pair) {
        String to = overlay.nodes.get(pair.to).id().toString();
        return overlay.nodes.get(pair.from).carried().ways().stream()
                .filter(way -> way.to().equals(to))
                .map(way -> way.rttMicros() + " us, direct " + way.directMicros() + ", beside "
                        + way.beside().values())
                .collect(Collectors.joining());
    }

    private static boolean isRelayed(LocalOverlay overlay, Pair pair) {
        String to = overlay.nodes.get(pair.to).id().toString();
        return overlay.nodes.get(pair.from).carried().streams().stream()
                .filter(stream -> stream.role().equals("entry") && stream.to().equals(to))
                .map(Carried.Stream::relay)
                .anyMatch(relay -> !relay.isEmpty());
    }

    /**
     * Opens a stream and checks it with an echo. Retries on failure, because some connections may time out when fifty
     * nodes in one process open forty streams at once.
     */
    private static Socket begun(Node from, int port) throws IOException {
        for (int tries = 1; true; tries++) {
            Socket socket = StreamOverlay.connect(port);
            try {
                echoNanos(socket);
                return socket;
            } catch (SocketException e) {
                socket.close();
                if (tries == TRIES) {
                    throw new IOException(String.join("\n", StreamProbes.failures(from)), e);
                }
            }
        }
    }

    private static long echoNanos(Socket socket) throws IOException {
        long began = System.nanoTime();
        socket.getOutputStream().write(1);
        assertEquals(1, socket.getInputStream().read());
        return System.nanoTime() - began;
    }

    /**
     * Returns for each socket the fastest of several echoes, in milliseconds. The minimum is used because load on the
     * machine can only add time.
     */
    private static double[] echoes(List<Socket> sockets) throws IOException {
        double[] millis = new double[sockets.size()];
        Arrays.fill(millis, Double.MAX_VALUE);
        for (int i = 0; i < sockets.size(); i++) {
            for (int round = 0; round <= ECHOES; round++) {
                millis[i] = Math.min(millis[i], echoNanos(sockets.get(i)) / MILLI);
            }
        }
        return millis;
    }

    private interface Value {
        double of(Measured measured);
    }

    private static double mean(List<Measured> all, Value value) {
        return all.stream().mapToDouble(value::of).average().orElse(0);
    }

    private static void print(String when, List<Measured> all, Value taken, Value direct) {
        long relayed = all.stream().filter(Measured::relayed).count();
        long worse = all.stream()
                .filter(one -> one.relayed() && taken.of(one) - direct.of(one) >= WORSE_MILLIS)
                .count();
        System.out.printf(
                Locale.ROOT,
                "delays %s: %d of %d pairs relayed, %d of them worse by 5 ms; mean %.1f ms instead of %.1f, p95 %.1f"
                        + " instead of %.1f%n",
                when,
                relayed,
                all.size(),
                worse,
                mean(all, taken),
                mean(all, direct),
                p95(all, taken),
                p95(all, direct));
    }

    private static double p95(List<Measured> all, Value value) {
        double[] sorted = all.stream().mapToDouble(value::of).sorted().toArray();
        return sorted[sorted.length * 95 / 100];
    }
}
