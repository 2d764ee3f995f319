package egoist.sim.experiment;

import egoist.sim.engine.Simulator;
import egoist.sim.scenario.ScenarioReader;
import egoist.sim.scenario.Scenarios;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Measures the peak live heap of a scenario's first simulation. It uses a separate process, because in a shared one the
 * garbage of other tests could be freed at any moment and distort the result.
 */
public final class HeapOfRun implements SimulationWatch {
    /** A small warm-up run loads the classes, so that their memory is not counted. */
    private static final String REHEARSAL = "peers=25";

    private final int peers;
    private final AtomicInteger turns = new AtomicInteger();
    private long peak;

    private HeapOfRun(int peers) {
        this.peers = peers;
    }

    public static long bytes(Path scenario) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-Xmx1g",
                        "-XX:+UseSerialGC",
                        // By default the collector leaves some dead objects in place to avoid moving live ones.
                        "-XX:MarkSweepDeadRatio=0",
                        // A buffer that another thread takes after the collection would count as megabytes in use.
                        "-XX:-UseTLAB",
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
        Grid grid = Scenarios.grid(
                Scenarios.read(new ScenarioReader(), file, overrides).orThrow());
        Simulation simulation = grid.simulations().get(0);
        HeapOfRun heap = new HeapOfRun(simulation.peers());
        long before = usedBytes();
        if (new Experiment(grid, grid.simulations(), 1, heap).run(simulation, heap::stopped) == null) {
            throw new IllegalStateException("the cell did not finish");
        }
        return heap.peak - before;
    }

    private static long usedBytes() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    @Override
    public void advanced(Simulation simulation, Simulator simulator, long durationMicros) {
        if (simulator.nowMicros() * 10 % durationMicros == 0) {
            sampleHeap();
        }
    }

    /** Samples the heap periodically; a game calls this once per turn. */
    private boolean stopped() {
        if (turns.incrementAndGet() % (2 * peers) == peers) {
            sampleHeap();
        }
        return false;
    }

    private void sampleHeap() {
        peak = Math.max(peak, usedBytes());
    }
}
