package egoist.sim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.experiment.Grid;
import egoist.sim.experiment.Simulation;
import egoist.sim.experiment.SimulationWatch;
import egoist.sim.program.OwnPrograms;
import egoist.sim.run.Engine;
import egoist.sim.run.RunFolder;
import egoist.sim.run.RunSpec;
import egoist.sim.run.SimulationOrder;
import egoist.sim.run.ThreadPoolEngine;
import egoist.sim.scenario.Sweep;
import egoist.sim.store.SimulationKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run finishes its seeds one after another, so it can compare its policies before it ends. */
@Tag("slow")
class UnfinishedRunTest {
    private static final String SCENARIO =
            "{peers: 20, k: 2, seeds: 6, policies: [best-response, k-random], compare: {by: cost}}";
    private static final String SHARED = "only the seeds that all values have are compared: 4 of 5";

    private final RunSpec spec = new RunSpec(Path.of("s.yaml"), SCENARIO, List.of(), Path.of(""), "", null, 0, 0);
    private final Sweep sweep = spec.sweep(OwnPrograms.allowed()).orThrow();
    private final Grid grid = Grid.of(sweep);

    @TempDir
    private Path out;

    @Test
    void quickSimulationsStartFirstExceptAtTheEndOfARunOnSeveralCores() {
        assertEquals(
                List.of(6, 0, 7, 1, 8, 2, 9, 3, 10, 4, 5, 11),
                SimulationOrder.of(grid, grid.simulations(), 2).stream()
                        .map(Simulation::index)
                        .toList());
    }

    @Test
    void theSharedSeedsAreComparedDuringTheRunAndAfterItIsStopped() throws IOException {
        SimulationKeys keys = SimulationKeys.of(sweep, grid);
        Engine engine = new ThreadPoolEngine(1);
        List<Run> reports = new ArrayList<>();
        SimulationWatch watch = new SimulationWatch() {
            @Override
            public void began(Simulation simulation) {
                if (simulation.policy() == 0 && simulation.seed() == 4) {
                    reports.add(Run.egoist("report", out.toString()));
                    reports.add(Run.egoist("compare", out.toString()));
                    reports.add(Run.egoist("compare", out.toString(), out.toString()));
                    reports.add(Run.egoist("trace", out.toString(), "--peer", "0", "--policy", "k-random"));
                    reports.add(Run.egoist("plot", out.toString()));
                    engine.stop();
                }
            }
        };
        try (RunFolder folder = RunFolder.open(out, spec, sweep, keys)) {
            Path beingWritten = Files.createFile(out.resolve("cells/cell.tmp"));
            engine.run(
                    new Engine.Work(
                            spec,
                            grid,
                            grid.simulations(),
                            grid.twins(grid.simulations()),
                            folder.store(),
                            keys,
                            watch),
                    folder.begin(done -> {}, () -> {}));
            for (Run report : reports) {
                assertFalse(report.expect(0).out().contains("egoist-report"), report.out());
            }
            assertTrue(reports.get(1).out().contains(SHARED));
            assertTrue(reports.get(2).out().contains("k-random"));
            assertTrue(Files.readString(out.resolve("plots/summary.tex")).contains("k-random"));
            String page = Files.readString(out.resolve("report.html"));
            assertTrue(page.contains("\"runs\":9,") && page.contains(SHARED) && page.contains("did not finish"));
            assertFalse(page.contains("egoist-report"), "the page names the temporary folder");
            assertTrue(Files.exists(beingWritten));
            folder.finish("best-response", folder.summary("best-response"), 1, true);
        }
        String answer = Run.egoist("compare", out.toString()).expect(0).out().replaceAll("\\s+", " ");
        assertTrue(answer.contains(SHARED) && answer.matches(".* best-response [-+. 0-9]* best .*"), answer);
    }

    @Test
    void aSecondRunMayNotUseTheFolderUntilTheFirstHasEnded(@TempDir Path home) throws IOException {
        Path other = Files.writeString(home.resolve("other.yaml"), "{peers: 5, k: 2, seeds: 1, policies: [k-random]}");
        String[] second = {"run", other.toString(), "--out", out.toString()};
        try (RunFolder first = RunFolder.open(out, spec, sweep, SimulationKeys.of(sweep, grid))) {
            Path manifest = first.directory().resolve("manifest.json");
            String before = Files.readString(manifest);
            assertTrue(Run.egoist(second).expect(2).err().contains("another run is writing to " + out));
            assertEquals(before, Files.readString(manifest));
        }
        Run.egoist(second).expect(0);
    }
}
