package egoist.sim.report.whatif;

import egoist.sim.report.compare.Gaps;
import egoist.sim.report.compare.Judge;
import egoist.sim.report.compare.Ranking;
import egoist.sim.report.compare.SeedsNeeded;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.descriptive.DescriptiveStatistics;

/**
 * Decides from simulation results whether a real overlay should keep its neighbour selection policy, or deploy another
 * one. A change is recommended if it connects more pairs of peers, or if it shortens the paths by at least 3 % and that
 * gain is statistically significant. A policy that connects fewer pairs is never recommended.
 *
 * @param today the results of the overlay's current links. For a new overlay, those of the policy that it would get by default
 * @param running the results of the policy and k that the overlay runs, if they are known
 * @param adapts whether that policy keeps improving its links by their costs. If it does not, its results show only
 *     other links than those that the nodes keep.
 * @param alternatives the results of all other policies except full meshes, the best first
 */
record Advice(AdviceRow today, Optional<AdviceRow> running, boolean adapts, List<AdviceRow> alternatives) {
    /**
     * The least gain in path length that is worth a deployment. Real nodes differ from their simulation by about 2 %.
     */
    static final double MIN_GAIN = 0.03;

    /** The number of seeds that is suggested after a single one, which shows no spread. */
    private static final int SEEDS_FOR_A_TEST = 10;

    /** Returns whether the overlay is still to be created. */
    boolean isNew() {
        return !today.isToday();
    }

    /**
     * Returns the row that another policy must beat. This is the running policy's row if the overlay can expect to
     * improve that far by waiting, and otherwise the current links.
     */
    AdviceRow baseline() {
        return running.filter(
                        row -> adapts ? AdviceRow.BEST_FIRST.compare(row, today) < 0 : row.missing() < today.missing())
                .orElse(today);
    }

    /**
     * Returns the alternatives that can be deployed, and miss no more paths than the baseline or each other, the best
     * first.
     */
    List<AdviceRow> candidates() {
        List<AdviceRow> deployable =
                alternatives.stream().filter(row -> row.obstacle().isEmpty()).toList();
        double fewest = Stream.concat(Stream.of(baseline()), deployable.stream())
                .mapToDouble(AdviceRow::missing)
                .min()
                .orElseThrow();
        return deployable.stream().filter(row -> row.missing() <= fewest).toList();
    }

    /**
     * Returns the best improvement. A policy that the manual recommends is preferred if the best one would not gain
     * enough over it.
     */
    Optional<AdviceRow> change() {
        List<AdviceRow> improvements = improvements();
        return improvements.stream()
                .filter(row -> row.isRecommended() && !isWorthwhile(improvements.get(0), row))
                .findFirst()
                .or(() -> improvements.stream().findFirst());
    }

    /** Returns the candidates that connect more pairs than the baseline, or significantly shorten its paths enough. */
    List<AdviceRow> improvements() {
        List<AdviceRow> candidates = candidates();
        double[] p = Judge.holm(candidates.stream().mapToDouble(this::pValue).toArray());
        return IntStream.range(0, p.length)
                .filter(i -> isWorthwhile(candidates.get(i), baseline())
                        && (candidates.get(i).missing() < baseline().missing() || p[i] < Ranking.LEVEL))
                .mapToObj(candidates::get)
                .toList();
    }

    /** Returns whether the running policy should still improve on the present links. */
    boolean isUnsettled() {
        return isWorthwhile(baseline(), today);
    }

    static boolean isWorthwhile(AdviceRow row, AdviceRow before) {
        return row.missing() < before.missing() || row.gainOver(before) >= MIN_GAIN;
    }

    boolean isRunning(AdviceRow row) {
        return running.filter(row::equals).isPresent();
    }

    /** Estimates how many seeds make a candidate's gain over the baseline significant. */
    int seedsNeeded(AdviceRow row) {
        DescriptiveStatistics differences = new DescriptiveStatistics(differences(row));
        int seeds = row.runs().size();
        // Holm's correction divides the level by at most the number of candidates.
        return seeds < 2
                ? SEEDS_FOR_A_TEST
                : SeedsNeeded.seeds(
                        Math.abs(differences.getMean()) / differences.getStandardDeviation(),
                        seeds,
                        Ranking.LEVEL / candidates().size());
    }

    private double pValue(AdviceRow row) {
        return Judge.pValue(differences(row));
    }

    /** Returns the gaps that a ranking would test. */
    private double[] differences(AdviceRow row) {
        return Gaps.of(baseline().pathCosts(), row.pathCosts()).bySeed();
    }
}
