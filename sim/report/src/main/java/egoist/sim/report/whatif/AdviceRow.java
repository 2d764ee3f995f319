package egoist.sim.report.whatif;

import egoist.sim.policy.PolicyProfile;
import egoist.sim.report.NumberText;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.ResultRows;
import egoist.sim.result.ResultColumn;
import egoist.sim.scenario.PresentOverlay;
import java.util.Comparator;
import java.util.List;

/**
 * One row in the table of {@code egoist sim what-if}, which simulates alternatives to a real overlay. The row holds the
 * results of one neighbour selection policy with one number of links per peer. If something speaks against switching
 * the real nodes to that policy, the row also gives the reason, for example that the policy exists only in the
 * simulator.
 *
 * @param runs the results of each seed, in the order of the seeds
 * @param entry the policy as {@code egoist node deploy} takes it
 * @param obstacle why the policy cannot be deployed, as a clause after its name; empty if it can
 */
record AdviceRow(Treatment treatment, List<ResultRows.Run> runs, String entry, String obstacle) {
    /** Missing paths count first, and the length of the existing ones second. */
    static final Comparator<AdviceRow> BEST_FIRST =
            Comparator.comparingDouble(AdviceRow::missing).thenComparingDouble(AdviceRow::pathCost);

    /** The smallest share that {@link #percent} shows as a number. */
    static final double LEAST_SHOWN = 0.0005;

    double mean(ResultColumn figure) {
        return runs.stream().mapToDouble(run -> run.value(figure)).average().orElse(Double.NaN);
    }

    /** Returns the mean cost of the paths that exist. */
    double pathCost() {
        return mean(ResultColumn.PATH_COST);
    }

    double[] pathCosts() {
        return runs.stream()
                .mapToDouble(run -> run.value(ResultColumn.PATH_COST))
                .toArray();
    }

    /** Returns the share of pairs without a path. It is rounded, so that equal numbers of pairs give equal shares. */
    double missing() {
        return Math.rint(1e8 * mean(ResultColumn.UNREACHABLE_SHARE)) / 1e8;
    }

    /** Returns the share by which its paths are shorter than those of another row. */
    double gainOver(AdviceRow other) {
        return 1 - pathCost() / other.pathCost();
    }

    /** Returns how its paths compare with those of another row, as in "2.0 % shorter". */
    String lengthAgainst(AdviceRow other) {
        double gain = gainOver(other);
        return percent(Math.abs(gain)) + (gain < 0 ? " longer" : " shorter");
    }

    /** A share above 0 is never shown as 0. */
    static String percent(double share) {
        return share > 0 && share < LEAST_SHOWN ? "under 0.1 %" : NumberText.fixed(100 * share, 1) + " %";
    }

    /** Returns whether the manual recommends its policy for nodes, because it avoids hubs, and so loses few paths in a crash. */
    boolean isRecommended() {
        return PolicyProfile.orOwn(treatment.policy()).has(PolicyProfile.Trait.AVOIDS_HUBS);
    }

    /** Returns whether the row has the overlay's present links. */
    boolean isToday() {
        return treatment.policy().equals(PresentOverlay.TODAY);
    }

    String name() {
        return treatment.policy() + " with k = " + treatment.degree();
    }
}
