package egoist.node.hosts;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Suspends and pauses hosts and sets their clocks, each by more than the allowed clock skew. Takes eight minutes. */
@Tag("live")
@Timeout(900)
class SleepingTest {
    private static final Duration LONG = Duration.ofSeconds(320);
    private static final int SOON_SECONDS = 40;

    @TempDir
    private Path directory;

    private record Sleeper(HostNode node, Clocks clocks) {
        void set(Duration slept, Duration ahead) throws IOException {
            clocks.set(slept, ahead);
        }
    }

    private Sleeper sleeper(Hosts hosts, int number, String name, Duration ahead) throws Exception {
        HostNode node = hosts.node(hosts.host(name, "10.2.0." + number + "/24"), name, "10.2.0.1:61223");
        Clocks clocks = Clocks.of(node, directory);
        clocks.set(Duration.ZERO, ahead);
        return new Sleeper(node.start(), clocks);
    }

    @Test
    void nodesRejoinWithinSecondsWithoutDisturbingOthers() throws Exception {
        Optional<String> missing = Hosts.missing().or(Clocks::missing);
        assumeTrue(missing.isEmpty(), () -> missing.orElse(""));
        try (Hosts hosts = new Hosts(directory)) {
            List<HostNode> awake = new ArrayList<>();
            awake.add(hosts.node(hosts.host("n1", "10.2.0.1/24"), "n1", "").start());
            awake.add(hosts.node(hosts.host("n2", "10.2.0.2/24"), "n2", "10.2.0.1:61223")
                    .start());
            Sleeper laptop = sleeper(hosts, 3, "laptop", Duration.ZERO);
            Sleeper paused = sleeper(hosts, 4, "paused", Duration.ZERO);
            Sleeper stopped = sleeper(hosts, 5, "stopped", Duration.ZERO);
            Sleeper late = sleeper(hosts, 6, "late", Duration.ofHours(-1));
            List<Sleeper> asleep = List.of(laptop, paused, stopped);
            await("joining", 90, awake, List.of("laptop", "paused", "stopped"));
            String why = late.node.get("/v1/status").path("notReady").asString("");
            assertTrue(why.contains("refused this node: clocks differ by"), why);

            for (Sleeper one : asleep) {
                one.node.signal("STOP");
            }
            late.set(Duration.ZERO, Duration.ZERO);
            await("the clock is right at last", SOON_SECONDS, awake, List.of("late"));
            long end = System.nanoTime() + LONG.toNanos();
            while (System.nanoTime() - end < 0) {
                for (HostNode node : awake) {
                    assertTrue(node.ready(), () -> node.name + " is not ready");
                }
                Thread.sleep(2000);
            }
            laptop.set(LONG, Duration.ZERO);
            paused.set(LONG, LONG.negated());
            for (Sleeper one : asleep) {
                one.node.signal("CONT");
            }
            await(
                    "a machine that slept, and a process that was stopped",
                    SOON_SECONDS,
                    awake,
                    List.of("laptop", "stopped"));
            paused.set(LONG, Duration.ZERO);
            // Do not require any links here: after one node has refused the other, the two link again only several
            // rewiring periods later.
            await("a paused machine whose clock was set", SOON_SECONDS, awake, List.of("paused"), 0);
            for (Sleeper one : asleep) {
                awaitReady(one.node);
            }
        }
    }

    private static void awaitReady(HostNode node) throws Exception {
        long end = System.nanoTime() + SOON_SECONDS * 1_000_000_000L;
        while (!node.ready()) {
            assertTrue(System.nanoTime() - end < 0, node.log());
            Thread.sleep(500);
        }
    }

    /** Waits until the nodes that stayed awake have new links with the named nodes. */
    private static void await(String what, int seconds, List<HostNode> awake, List<String> names) throws Exception {
        await(what, seconds, awake, names, awake.size());
    }

    private static boolean isBack(String name, List<HostNode> awake, int links) throws Exception {
        int linked = 0;
        for (HostNode node : awake) {
            if (!"udp".equals(node.reached().get(name))) {
                return false;
            }
            linked += node.linkedWith(name) ? 1 : 0;
        }
        return linked >= links;
    }

    /**
     * Waits until all awake nodes reach the named nodes.
     *
     * @param links how many awake nodes must have a link with each named node
     */
    private static void await(String what, int seconds, List<HostNode> awake, List<String> names, int links)
            throws Exception {
        long began = System.nanoTime();
        while (true) {
            int back = 0;
            for (String name : names) {
                back += isBack(name, awake, links) ? 1 : 0;
            }
            if (back == names.size()) {
                System.out.printf("%s: %.1f s%n", what, (System.nanoTime() - began) / 1e9);
                return;
            }
            if (System.nanoTime() - began > seconds * 1_000_000_000L) {
                StringBuilder text = new StringBuilder(what + " did not happen within " + seconds + " s\n");
                for (HostNode node : awake) {
                    text.append(node.get("/v1/neighbors")).append('\n').append(node.log());
                }
                throw new AssertionError(text.toString());
            }
            Thread.sleep(500);
        }
    }
}
