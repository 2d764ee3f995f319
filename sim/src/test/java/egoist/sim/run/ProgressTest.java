package egoist.sim.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.cli.StatusLine;
import egoist.sim.experiment.Experiment;
import egoist.sim.experiment.Grid;
import egoist.sim.experiment.Simulation;
import egoist.sim.experiment.SimulationResult;
import egoist.sim.experiment.SimulationWatch;
import egoist.sim.game.GameProgress;
import egoist.sim.measure.Measured;
import egoist.sim.report.NumberText;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.ResultColumn;
import egoist.sim.run.live.LivePlan;
import egoist.sim.scenario.ScenarioReader;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a run shows while it lasts, on a virtual clock. */
class ProgressTest {
    private final Grid grid =
            grid("{peers: 2000, k: 5, seeds: 2, game: {start: sampled}, policies: [best-response, k-random]}");
    private final Simulation slow = grid.simulations().get(0);
    private final StringWriter err = new StringWriter();
    private double now;

    private static Grid grid(String scenario) {
        return Grid.of(new ScenarioReader()
                .readSweep(Path.of("s.yaml"), scenario, List.of(), Path.of(""))
                .orThrow());
    }

    private Progress progress(int columns, String by, boolean quiet) {
        return new Progress(
                new StatusLine(new PrintWriter(err), columns, false),
                1,
                new TimeLeft(grid, List.of(slow), 1, new LivePlan(grid, List.of(), 1, 1)),
                new ProvisionalValues(ComparisonSettings.DEFAULT.with("by", by)),
                quiet,
                () -> now);
    }

    /** Plays three quarters of a game that takes the given time, after two seeds of the other policy. */
    private void play(Progress progress, double seconds) {
        for (Simulation simulation : grid.simulations().subList(2, 4)) {
            progress.finished(new SimulationResult(
                    simulation,
                    Map.of(ResultColumn.COST, 150.0 + simulation.seed()),
                    0,
                    List.of(new Measured("stretch", "p95", 3))));
        }
        progress.adviseIfLong(0, left -> Optional.of("use fewer seeds"));
        progress.began(slow);
        progress.measured(slow, 82.2);
        for (int turn = 0; turn <= 60_000; turn += 100) {
            now = seconds * turn / 80_000;
            progress.played(slow, new GameProgress(turn / 2000, 40, true, turn % 2000, 2000, 0, 1, false, 0, 0));
        }
    }

    /** Returns the lines that a terminal would show, on which a carriage return starts overwriting. */
    private List<String> screen() {
        List<String> lines = new ArrayList<>();
        for (String written : err.toString().split("\n", -1)) {
            StringBuilder line = new StringBuilder();
            for (String part : written.split("\r", -1)) {
                line.replace(0, part.length(), part);
            }
            lines.add(line.toString().stripTrailing());
        }
        return lines;
    }

    @Test
    void aTerminalShowsOneEstimateBelowTheAdviceAndTheValuesSoFar() {
        try (Progress progress = progress(80, "cost", false)) {
            play(progress, 1200);
            assertEquals(
                    List.of(
                            "this run will take about 20 min, by a rough first estimate",
                            "use fewer seeds",
                            "provisional cost (ms), 2000 peers, k = 5:",
                            "  best-response  seed 0 now costs 82.2 ms",
                            "  k-random       150.5 in 2 seeds",
                            "[=======   ] 75 % done, about 5 min left; 0 of 1 simulation"),
                    screen());
        }
        assertEquals("", screen().get(5));
    }

    @Test
    void aShortRunShowsOnlyTheClausesThatFitTheTerminal() {
        play(progress(35, "cost", false), 55);
        assertEquals(List.of("75 % done, about 16 s left"), screen());
    }

    @Test
    void aLogGetsFewLinesAndTheOutcomeThatTheScenarioAsksFor() {
        play(progress(0, "stretch:p95", false), 4800);
        assertEquals(
                16, screen().stream().filter(line -> line.contains(" left")).count(), err::toString);
        assertTrue(screen().contains("  k-random       3.0000 in 2 seeds"), err::toString);
        assertTrue(
                err.toString().contains("0 % done after 18 s, about 1 h 20 min left; 0 of 1 simulation"),
                err::toString);
        assertFalse(err.toString().contains("\r["));
    }

    @Test
    void theLineMovesWithinASimulationAndStaysAwayOnceClosed() {
        Progress progress = progress(80, "cost", false);
        progress.began(slow);
        assertTrue(screen().get(0).startsWith("[          ] 0 % done, about "), err::toString);
        now = 1;
        progress.simulated(slow, 1_800_000_000, 0, 1);
        assertTrue(screen().get(0).matches("\\[=+ +] [4-6]\\d % done, about .*"), err::toString);
        progress.close();
        now = 2;
        progress.report();
        progress.say("saved");
        assertEquals(List.of("saved", ""), screen());
    }

    @Test
    void theShareDoesNotFallWhileAnEndedSimulationIsStored() {
        Progress progress = progress(80, "cost", false);
        play(progress, 55);
        progress.ended(slow);
        now += 1;
        progress.report();
        assertTrue(screen().get(screen().size() - 1).startsWith("[=======   ] 75 % done, "), err::toString);
    }

    @Test
    void aQuietRunPrintsOnlyWarnings() {
        Progress progress = progress(80, "cost", true);
        play(progress, 1200);
        progress.warn("no checkpoint");
        assertEquals("warning: no checkpoint", err.toString().strip());
    }

    @Test
    void aRunOfOverTenMinutesGetsAdviceAtOnce() {
        progress(0, "cost", false).adviseIfLong(600, left -> Optional.of("short"));
        progress(0, "cost", false).adviseIfLong(601, left -> Optional.of("long"));
        assertEquals(List.of("this run will take about 10 min, by a rough first estimate", "long", ""), screen());
    }

    @ParameterizedTest
    @ValueSource(strings = {"mode: game", "mode: protocol, duration: 3m, warmup: 1m"})
    void aRunningSimulationReportsTheCostOfEachSample(String mode) {
        Grid small = grid("{peers: 10, k: 2, seeds: 1, policies: [best-response], " + mode + "}");
        List<Double> costs = new ArrayList<>();
        SimulationWatch watch = new SimulationWatch() {
            @Override
            public void measured(Simulation simulation, double cost) {
                costs.add(cost);
            }
        };
        SimulationResult run = new Experiment(small, small.simulations(), 1, watch)
                .run(small.simulations().get(0), () -> false);
        assertEquals(run.samples().stream().map(sample -> sample.costs().mean()).toList(), costs);
    }

    @Test
    void provisionalPathCostsLeaveOutThePenalty() {
        Grid split =
                grid("{mode: protocol, peers: 10, k: 3, seeds: 1, policies: [best-response], duration: 4m, warmup: 1m,"
                        + " faults: {fault: partition, peers: 0-4, from: 2m}}");
        ProvisionalValues values = new ProvisionalValues(ComparisonSettings.DEFAULT);
        SimulationWatch watch = new SimulationWatch() {
            @Override
            public void measured(Simulation simulation, double cost) {
                values.measured(simulation, cost / 1000);
            }
        };
        SimulationResult run = new Experiment(split, split.simulations(), 1, watch)
                .run(split.simulations().get(0), () -> false);
        var last = run.samples().get(run.samples().size() - 1).costs();
        assertTrue(last.unreachablePairs() > 0);
        assertEquals(
                List.of(
                        "provisional cost (ms), 10 peers, k = 3:",
                        "  best-response  seed 0 now costs " + NumberText.fixed(last.pathMean() / 1000, 1) + " ms"),
                values.lines());
        values.ended(run.simulation());
        values.finished(run);
        // Of 90 pairs, 50 have no path for two of the three minutes.
        assertTrue(
                values.lines().get(1).matches(".* in 1 seed, 3[78]\\.\\d % without a path"), values.lines()::toString);
    }

    @Test
    void theBarDoesNotWrapButMessagesDo() {
        new StatusLine(new PrintWriter(err), 80, true).show("bar");
        assertEquals("\033[?7l\rbar\r\033[?7h", err.toString());
    }

    @Test
    void aSuspensionDoesNotCountAsWork() {
        AtomicLong real = new AtomicLong();
        try (AwakeClock clock = new AwakeClock(real::get)) {
            while (real.incrementAndGet() < 100) {
                clock.tick();
            }
            assertEquals(100, clock.seconds());
            real.addAndGet(3600);
            double resumed = clock.seconds();
            assertEquals(102, resumed, 2);
            real.incrementAndGet();
            assertEquals(resumed + 1, clock.seconds());
        }
    }
}
