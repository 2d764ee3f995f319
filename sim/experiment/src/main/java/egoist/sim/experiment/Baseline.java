package egoist.sim.experiment;

import egoist.sim.experiment.OutageSeries.Step;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The share of pairs of peers without a path before the first fault of a simulation, to which a {@link Recovery} must
 * return. An overlay may have been split earlier, and have healed since, so the last checks before the fault decide.
 *
 * @param share the share that the results give as the one before the fault
 * @param level the greatest share that counts as recovered
 * @param ordinary the greatest mean of a short time that needs no fault to explain it
 * @param fluctuates whether paths go missing even without a fault: under churn, or because of the policy's own rewiring
 */
record Baseline(double share, double level, double ordinary, boolean fluctuates) {
    /** The tolerance of a share that fluctuates, in standard deviations. */
    private static final int DEVIATIONS = 2;

    /** A few large outages make the deviation huge, so the tolerance is at most this plus a tenth of the share. */
    static final double SLIGHT = 0.01;

    /**
     * @param all the checks before the fault
     * @param recent the last of them
     */
    static Baseline of(List<Step> all, List<Step> recent, boolean churn) {
        boolean fluctuates = churn
                || IntStream.range(1, all.size())
                        .anyMatch(i -> all.get(i).share() > all.get(i - 1).share());
        double mean = OutageSeries.mean(all, each -> each);
        double spread =
                fluctuates ? DEVIATIONS * Math.sqrt(OutageSeries.mean(all, each -> (each - mean) * (each - mean))) : 0;
        double share = churn
                ? Math.min(mean, OutageSeries.max(recent))
                : recent.stream().mapToDouble(Step::share).min().orElse(0);
        double level = share + Math.min(spread, SLIGHT + share / 10) + OutageSeries.EPSILON;
        return new Baseline(share, level, churn ? share + spread + OutageSeries.EPSILON : level, fluctuates);
    }

    /** Returns whether the share exceeds the level for more than half of some time. */
    boolean isMostlyExceededIn(List<Step> steps) {
        return OutageSeries.mean(steps, each -> each > level ? 1 : 0) > 0.5;
    }
}
