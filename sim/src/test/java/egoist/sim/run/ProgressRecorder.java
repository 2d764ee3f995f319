package egoist.sim.run;

import egoist.sim.engine.Simulator;
import egoist.sim.experiment.Cell;
import egoist.sim.experiment.CellWatch;
import egoist.sim.experiment.Experiment;
import egoist.sim.experiment.Grid;
import egoist.sim.game.GameWatch;
import egoist.sim.scenario.ScenarioReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * Runs the first cell of a scenario on one thread, and prints a trace for {@link RecordedProgressTest}. The argument is
 * the scenario's text, on one line. A game may have up to 2,000 peers, because a larger one runs on another thread.
 *
 * <p>The trace starts with that text. Each further line has the thread's CPU seconds, and then either the simulated
 * microseconds, or a game's finished epochs, its turns and whether it may end early. The last line has only the seconds.
 */
final class ProgressRecorder implements CellWatch {
    private static final double MIN_GAP_SECONDS = 0.1;
    private static final double MIN_GAP_SHARE = 0.04;

    private final double startSeconds = Stopwatch.threadCpuSeconds();
    private double nextSeconds;

    public static void main(String[] arguments) {
        System.out.println(arguments[0]);
        Grid grid = grid(arguments[0]);
        Cell cell = grid.cells().get(0);
        new Experiment(grid, List.of(cell), 1, new ProgressRecorder()).run(cell, () -> false);
    }

    static Grid grid(String scenario) {
        return Grid.of(new ScenarioReader()
                .readSweep(Path.of("s.yaml"), scenario, List.of(), Path.of(""))
                .orThrow());
    }

    @Override
    public GameWatch game(Cell cell) {
        return game -> print(" " + game.epochs() + " " + game.turns() + " " + game.mayRest());
    }

    @Override
    public void advanced(Cell cell, Simulator simulator, long durationMicros) {
        print(" " + simulator.nowMicros());
    }

    @Override
    public void ended(Cell cell) {
        nextSeconds = 0;
        print("");
    }

    private void print(String progress) {
        double seconds = Stopwatch.threadCpuSeconds() - startSeconds;
        if (seconds >= nextSeconds) {
            nextSeconds = seconds + Math.max(MIN_GAP_SECONDS, MIN_GAP_SHARE * seconds);
            System.out.printf(Locale.ROOT, "%.2f%s%n", seconds, progress);
        }
    }
}
