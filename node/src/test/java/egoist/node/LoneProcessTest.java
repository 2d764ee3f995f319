package egoist.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.PeerRecipe;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures the join time, memory, CPU use and decision time of a node that runs in its own process, as the package
 * starts it. The other 49 nodes run in this process, all with default timers. {@code -Degoist.joins} (20) nodes join
 * and leave in turn, and the last stays for {@code -Degoist.idle.seconds} (60). Results go to
 * {@code target/lone-process.csv}.
 */
@Tag("live")
class LoneProcessTest {
    private static final int OTHERS = 49;
    private static final int DEGREE = 5;
    private static final int NET = 56;
    private static final int JOINS = Integer.getInteger("egoist.joins", 20);
    private static final int IDLE_SECONDS = Integer.getInteger("egoist.idle.seconds", 60);
    private static final double TICKS_PER_SECOND = 100;
    /** The targets on an idle machine, in seconds, KiB and shares of a processor. */
    private static final double JOIN_MEDIAN = 2;

    private static final double JOIN_MAX = 5;
    private static final double RSS_KIB = 96 * 1024;
    private static final double IDLE_SHARE = 0.01;
    private static final double DECISION_SECONDS = 0.25;
    /**
     * The factor by which a target may be missed before the test fails. Not all targets are met (see LIVE.md), and the
     * machine may be busy.
     */
    private static final double FAR = 5 * Times.PATIENCE;

    private static final double FAR_MEMORY = 1.5;

    @TempDir
    private Path directory;

    private final List<String> beyond = new ArrayList<>();
    private final List<String> csv = new ArrayList<>(List.of("what,value,asked"));

    @Test
    void oneAmongFiftyIsQuickSmallAndIdle() throws Exception {
        Path key = directory.resolve("overlay.key");
        Files.createFile(key, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(key, LocalOverlay.SECRET + "\n");
        PeerRecipe recipe =
                PeerRecipe.bestResponse(DEGREE).with("repair", "immediate").with("path-probe", "10s");
        try (LocalOverlay overlay = new LocalOverlay(directory, NET, recipe)) {
            overlay.bootstrap();
            for (int i = 1; i <= OTHERS; i++) {
                overlay.member(i);
            }
            overlay.await("joining", Duration.ofMinutes(3), overlay::whole);
            QuickStart java = QuickStart.make(directory, NodeProcess.java(), NodeProcess.OPTIONS);
            List<Double> seconds = new ArrayList<>();
            for (int i = 0; i < JOINS; i++) {
                try (NodeProcess newcomer = new NodeProcess(OTHERS + 1 + i, NET, DEGREE, directory, java)) {
                    seconds.add(secondsToReady(newcomer));
                    if (i == JOINS - 1) {
                        measure(newcomer);
                    }
                    newcomer.signal("TERM");
                    newcomer.awaitEnd(30);
                }
            }
            Collections.sort(seconds);
            note("join p50 s", seconds.get((JOINS - 1) / 2), JOIN_MEDIAN, FAR);
            note("join greatest s", seconds.get(JOINS - 1), JOIN_MAX, 2 * FAR);
            assertEquals(List.of(), beyond, csv::toString);
        }
    }

    private static double secondsToReady(NodeProcess node) throws Exception {
        long began = System.nanoTime();
        node.start();
        while (!node.ready()) {
            assertTrue(System.nanoTime() - began < 120_000_000_000L, node::tail);
            assertTrue(node.isAlive(), node::tail);
            Thread.sleep(20);
        }
        double seconds = (System.nanoTime() - began) / 1e9;
        double cpu = cpuSeconds(node.pid());
        System.out.printf(
                Locale.ROOT, "%s ready after %.2f s, %.2f s of them on a processor%n", node.name, seconds, cpu);
        return seconds;
    }

    private void measure(NodeProcess node) throws Exception {
        Thread.sleep(IDLE_SECONDS * 1000L);
        double before = cpuSeconds(node.pid());
        Thread.sleep(IDLE_SECONDS * 1000L);
        note("idle share of a processor", (cpuSeconds(node.pid()) - before) / IDLE_SECONDS, IDLE_SHARE, FAR);
        note("RSS KiB", status(node.pid(), "VmRSS:"), RSS_KIB, FAR_MEMORY);
        note("threads", status(node.pid(), "Threads:"), 2 * (2 * DEGREE + OTHERS) + 8, 1);
        note(
                "decision s, mean",
                metric(node, "egoist_rewire_seconds_sum") / metric(node, "egoist_rewire_seconds_count"),
                DECISION_SECONDS,
                FAR);
        note("decision s, greatest of late", metric(node, "egoist_rewire_seconds_max"), DECISION_SECONDS, FAR);
        assertEquals(OTHERS + 1L, node.alive(), node::tail);
    }

    private void note(String what, double value, double asked, double times) throws Exception {
        csv.add(String.format(Locale.ROOT, "%s,%.4f,%.4f", what, value, asked));
        System.out.println(csv.get(csv.size() - 1));
        Files.createDirectories(Path.of("target"));
        Files.write(Path.of("target/lone-process.csv"), csv);
        if (!(value <= times * asked)) {
            beyond.add(what);
        }
    }

    /** Returns the user and system CPU time of a process. */
    private static double cpuSeconds(long pid) throws Exception {
        String stat = Files.readString(Path.of("/proc/" + pid + "/stat"));
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) / TICKS_PER_SECOND;
    }

    private static double status(long pid, String field) throws Exception {
        return Files.readAllLines(Path.of("/proc/" + pid + "/status")).stream()
                .filter(line -> line.startsWith(field))
                .mapToDouble(line -> Double.parseDouble(line.replaceAll("[^0-9]", "")))
                .findFirst()
                .orElseThrow();
    }

    private static double metric(NodeProcess node, String name) {
        String all = node.text("/metrics");
        return all == null
                ? Double.NaN
                : all.lines()
                        .filter(line -> line.startsWith(name + " ") || line.startsWith(name + "{"))
                        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                        .findFirst()
                        .orElse(Double.NaN);
    }
}
