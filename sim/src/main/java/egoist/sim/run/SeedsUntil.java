package egoist.sim.run;

import egoist.protocol.annotation.Internal;
import egoist.sim.experiment.Grid;
import egoist.sim.report.Interval;
import egoist.sim.report.Summary;
import egoist.sim.scenario.Scenario;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides, for {@code --until-ci}, how many seeds a setting needs until the confidence intervals of all its policies'
 * mean costs are narrow enough. All policies of a setting get the same seeds (0, 1, 2, ...), so ratios stay paired.
 * The number depends only on results, never on time.
 *
 * @param target the half width of the 95 % interval as a share of the mean
 * @param most the maximum number of seeds
 * @hidden
 */
@Internal
public record SeedsUntil(double target, int most) {
    /**
     * The minimum number of seeds. With fewer seeds, a confidence interval is too often narrow by chance: it then
     * covers the true mean in 91 to 92 % of runs instead of 95 %.
     */
    private static final int MIN_SEEDS = 5;

    /**
     * Returns how many seeds each setting should have after the next round of runs. The result equals {@code seeds} if
     * the confidence intervals of all settings are already narrow enough.
     */
    Map<Grid.Setting, Integer> next(Grid grid, List<Summary.Row> rows, Map<Grid.Setting, Integer> seeds) {
        Map<Grid.Setting, Integer> next = new HashMap<>(seeds);
        for (Summary.Row row : rows) {
            Grid.Setting setting = new Grid.Setting(row.point(), row.peers(), row.metric(), row.degree());
            int now = seeds.getOrDefault(setting, scenarioSeeds(grid, setting));
            next.merge(setting, Math.max(now, wanted(row.cost(), now)), Math::max);
        }
        next.entrySet().removeIf(entry -> entry.getValue() == scenarioSeeds(grid, entry.getKey()));
        return next;
    }

    private static int scenarioSeeds(Grid grid, Grid.Setting setting) {
        Scenario scenario = grid.scenarios().get(setting.point());
        if (scenario == null) {
            throw new IllegalArgumentException("no such point of the sweep: " + setting.point());
        }
        return scenario.seeds();
    }

    /**
     * Returns the number of seeds to use next. It grows with the square of the interval's width relative to the
     * target, at most twofold per round.
     */
    private int wanted(Interval cost, int now) {
        if (now < MIN_SEEDS) {
            return Math.min(most, MIN_SEEDS);
        }
        if (narrow(cost) || now >= most) {
            return now;
        }
        double missing = cost.halfWidth() / Math.abs(cost.mean()) / target;
        double estimate = Double.isNaN(missing) ? 2.0 * now : Math.min(2.0 * now, Math.ceil(now * missing * missing));
        return Math.min(most, Math.max(now + 1, (int) estimate));
    }

    /**
     * Returns whether a confidence interval is narrow enough: its half width must not exceed the requested share of
     * the mean.
     */
    boolean narrow(Interval cost) {
        return cost.count() > 1 && (cost.halfWidth() == 0 || cost.halfWidth() <= target * Math.abs(cost.mean()));
    }
}
