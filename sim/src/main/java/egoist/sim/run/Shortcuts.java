package egoist.sim.run;

import egoist.protocol.parameter.Durations;
import egoist.sim.experiment.Cell;
import egoist.sim.experiment.Grid;
import egoist.sim.experiment.TimeEstimate;
import egoist.sim.run.internal.LivePlan;
import egoist.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names the settings that would shorten a long run most, and what each gives up. */
final class Shortcuts {
    /** A shorter run gets no advice. */
    static final double LONG_SECONDS = 600;

    private static final int FEW_EPOCHS = 10;
    private static final int FEW_SEEDS = 3;
    private static final int MAX_SHOWN = 2;

    /** A smaller share of the time is not worth another setting. */
    private static final double MIN_SAVING = 0.25;

    /** The time grows at least with the square of the peers, except with partial views and in large games. */
    private static final double HALF_THE_PEERS = 0.75;

    private final Grid grid;
    private final List<Cell> cells;

    /** @param saving the share of the run's time */
    private record Shortcut(String option, double saving, String loss) {}

    private Shortcuts(Grid grid, List<Cell> cells) {
        this.grid = grid;
        this.cells = cells;
    }

    /** Returns the advice for the cells that have yet to run; empty if there is none. */
    static Optional<String> of(Grid grid, List<Cell> toRun) {
        List<Cell> simulated =
                toRun.stream().filter(cell -> !LivePlan.isLive(grid, cell)).toList();
        return simulated.isEmpty() ? Optional.empty() : Optional.of(new Shortcuts(grid, simulated).advice());
    }

    private String advice() {
        List<Shortcut> best = new ArrayList<>(Stream.of(epochs(), seeds(), duration())
                .filter(each -> each.saving >= MIN_SAVING)
                .sorted(Comparator.comparingDouble(each -> -each.saving))
                .limit(MAX_SHOWN)
                .toList());
        if (best.isEmpty()) {
            best.add(peers());
        }
        return best.stream()
                .map(each ->
                        "  " + each.option + " saves about " + Math.round(100 * each.saving) + " %, but " + each.loss)
                .collect(Collectors.joining(
                        System.lineSeparator(), "to shorten this run:" + System.lineSeparator(), ""));
    }

    private Shortcut epochs() {
        double saving = saving(cell -> {
            Scenario scenario = grid.scenario(cell);
            return scenario.simulated()
                    ? 0
                    : 1 - (double) FEW_EPOCHS / Math.max(FEW_EPOCHS, TimeEstimate.epochs(grid, cell));
        });
        return new Shortcut(
                "--set game.epochs=" + FEW_EPOCHS,
                saving,
                "costs have not settled: among 1,000 peers, best response is 1.3 % off, and policies that learn more");
    }

    private Shortcut seeds() {
        return new Shortcut(
                "--set seeds=" + FEW_SEEDS,
                saving(cell -> cell.seed() < FEW_SEEDS ? 0 : 1),
                "intervals widen, so small leads become unclear");
    }

    /** Keeps the warm-up, and a quarter of the measured time. */
    private Shortcut duration() {
        long micros = cells.stream()
                .map(grid::scenario)
                .filter(Scenario::simulated)
                .map(Scenario::timing)
                .mapToLong(timing -> timing.warmupMicros()
                        + Math.max(1, (timing.durationMicros() - timing.warmupMicros()) / timing.sampleMicros() / 4)
                                * timing.sampleMicros())
                .max()
                .orElse(0);
        double saving = saving(cell -> grid.scenario(cell).simulated()
                ? Math.max(0, 1 - (double) micros / grid.scenario(cell).timing().durationMicros())
                : 0);
        return new Shortcut(
                "--set duration=" + Durations.text(micros),
                saving,
                "it measures a quarter of the time, and so misses rare and late events");
    }

    private Shortcut peers() {
        int peers = cells.stream().mapToInt(Cell::peers).max().orElse(0) / 2;
        double saving = saving(cell -> cell.peers() <= peers
                ? 0
                : grid.scenario(cell).partialViews() || grid.scenario(cell).largeGame(cell.peers())
                        ? 0.5
                        : HALF_THE_PEERS);
        return new Shortcut("--set peers=" + peers, saving, "the order of the policies can change with the size");
    }

    /** Returns the share of the estimated time that is saved, given the share that each cell saves. */
    private double saving(ToDoubleFunction<Cell> share) {
        double saved = 0;
        double total = 0;
        for (Cell cell : cells) {
            double seconds = TimeEstimate.of(grid, List.of(cell), Map.of()).seconds();
            saved += share.applyAsDouble(cell) * seconds;
            total += seconds;
        }
        return saved / total;
    }
}
