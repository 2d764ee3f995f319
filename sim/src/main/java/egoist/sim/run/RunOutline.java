package egoist.sim.run;

import egoist.io.DurationText;
import egoist.sim.experiment.Grid;
import egoist.sim.experiment.Simulation;
import egoist.sim.scenario.Mode;
import egoist.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/**
 * Says in which mode, among how many peers and for how long the simulations of a run go. A single key, such as
 * {@code churn}, can change the defaults that decide this.
 */
public final class RunOutline {
    private RunOutline() {}

    /** Returns a text like {@code mode game, 50 peers, up to 40 epochs}, with one such part for each mode. */
    public static String of(Grid grid, List<Simulation> simulations) {
        List<String> parts = new ArrayList<>();
        for (Mode mode : Mode.values()) {
            List<Simulation> inMode = simulations.stream()
                    .filter(simulation -> grid.scenario(simulation).mode() == mode)
                    .toList();
            if (!inMode.isEmpty()) {
                String peers = range(inMode.stream().mapToLong(Simulation::peers), RunOutline::count);
                parts.add("mode " + mode + ", " + peers + " peers, "
                        + length(mode, inMode.stream().map(grid::scenario).toList()));
            }
        }
        return parts.isEmpty() ? "nothing to run" : String.join("; ", parts);
    }

    private static String length(Mode mode, List<Scenario> scenarios) {
        if (mode == Mode.GAME) {
            int epochs = scenarios.stream()
                    .mapToInt(scenario -> scenario.game().epochs())
                    .max()
                    .orElseThrow();
            return epochs == 1 ? "1 epoch" : "up to " + count(epochs) + " epochs";
        }
        LongStream durations =
                scenarios.stream().mapToLong(scenario -> scenario.timing().durationMicros());
        return range(durations, micros -> DurationText.exact(micros / 1e6))
                + (mode == Mode.LIVE ? " of real time" : " of simulated time");
    }

    private static String range(LongStream values, LongFunction<String> text) {
        LongSummaryStatistics all = values.summaryStatistics();
        return text.apply(all.getMin()) + (all.getMin() == all.getMax() ? "" : " to " + text.apply(all.getMax()));
    }

    private static String count(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }
}
