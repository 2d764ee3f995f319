package egoist.sim.experiment;

import egoist.sim.engine.Simulator;
import egoist.sim.scenario.ScenarioReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The most live heap that the first cell of a scenario takes. It is measured in a process of its own: in a shared one, what other
 * tests left behind is freed at any moment and would be subtracted.
 */
final class HeapOfRun implements CellWatch {
    /** A run of so few peers loads the classes, whose memory is no part of a run's. */
    private static final String REHEARSAL = "peers=25";

    private final int peers;
    private final AtomicInteger turns = new AtomicInteger();
    private long most;

    private HeapOfRun(int peers) {
        this.peers = peers;
    }

    static long bytes(Path scenario) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-Xmx1g",
                        "-XX:+UseSerialGC",
                        // The collector would leave dead objects where moving the others costs time.
                        "-XX:MarkSweepDeadRatio=0",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        HeapOfRun.class.getName(),
                        scenario.toString())
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        if (process.waitFor() != 0) {
            throw new IOException(said);
        }
        return Long.parseLong(said.substring(said.lastIndexOf('\n') + 1));
    }

    public static void main(String[] arguments) {
        Path file = Path.of(arguments[0]);
        measure(file, List.of(REHEARSAL));
        System.out.println(measure(file, List.of()));
    }

    private static long measure(Path file, List<String> overrides) {
        Grid grid = Grid.of(new ScenarioReader().read(file, overrides).orThrow());
        Cell cell = grid.cells().get(0);
        HeapOfRun heap = new HeapOfRun(cell.peers());
        long before = usedBytes();
        if (new Experiment(grid, grid.cells(), 1, heap).run(cell, heap::stopped) == null) {
            throw new IllegalStateException("the cell did not finish");
        }
        return heap.most - before;
    }

    private static long usedBytes() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    @Override
    public void advanced(Cell cell, Simulator simulator, long durationMicros) {
        if (simulator.nowMicros() * 10 % durationMicros == 0) {
            look();
        }
    }

    /** A game asks it once a turn. */
    private boolean stopped() {
        if (turns.incrementAndGet() % (2 * peers) == peers) {
            look();
        }
        return false;
    }

    private void look() {
        most = Math.max(most, usedBytes());
    }
}
