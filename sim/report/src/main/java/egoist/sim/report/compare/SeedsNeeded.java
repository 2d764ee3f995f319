package egoist.sim.report.compare;

import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import egoist.sim.result.Remedy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.commons.math3.distribution.TDistribution;

/**
 * Estimates how many random seeds an experiment needs to make a large difference between two results statistically
 * significant. The simulator suggests that number to the user when a ranking is inconclusive.
 */
public final class SeedsNeeded {
    public static final int MAX_SEEDS = 1000;

    private static final double LARGE_PERCENT = 5;

    /** The normal quantile that gives the test a power of 80 %. */
    private static final double POWER = 0.84;

    private record Gap(
            ComparisonResult.Setting setting,
            ComparisonResult.Entry entry,
            ComparisonResult.Entry other,
            Margin margin) {
        boolean involves(String name) {
            return entry.name().equals(name) || other.name().equals(name);
        }
    }

    private SeedsNeeded() {}

    /** Returns a note on the largest unclear difference from the reference, or from a leader if there is no reference. */
    static Optional<Note> note(ComparisonResult result) {
        RankingText text = new RankingText(result);
        List<Gap> gaps = unclear(result);
        // Holm's correction divides the level by the number of tests that are still open.
        double level =
                result.level() / gaps.stream().map(Gap::margin).distinct().count();
        String reference = result.comparison().against();
        return gaps.stream()
                .filter(gap -> reference.isEmpty() || gap.involves(reference))
                // No number of seeds lets a lower bound win.
                .filter(gap -> !gap.other.candidate().cutOff())
                .filter(gap -> Double.isFinite(gap.margin.halfWidth() + gap.margin.percent())
                        && gap.entry.mean().count() > 1
                        && gap.other.mean().count() > 1)
                .filter(gap -> Math.abs(gap.margin.percent()) > Math.max(LARGE_PERCENT, 100 * result.tolerance()))
                .max(Comparator.comparingDouble(gap -> Math.abs(gap.margin.percent())))
                .map(gap -> {
                    int seeds = seeds(gap.margin, gap.entry.mean().count(), level);
                    return NoteKind.FEW_SEEDS
                            .note("the gap of " + gap.margin.share() + " % between " + text.name(gap.entry) + " and "
                                    + text.name(gap.other)
                                    + (text.label(gap.setting).isEmpty() ? "" : " (" + text.label(gap.setting) + ")")
                                    + " is unclear")
                            .onPolicies(List.of(
                                    gap.entry.treatment().policy(),
                                    gap.other.treatment().policy()))
                            .advising(
                                    seeds > MAX_SEEDS
                                            ? Remedy.inWords("even " + MAX_SEEDS + " seeds would hardly decide it")
                                            : Remedy.NONE
                                                    .adding("about ", "seeds", seeds)
                                                    .followedBy(" may decide it"));
                });
    }

    private static List<Gap> unclear(ComparisonResult result) {
        List<Gap> gaps = new ArrayList<>();
        for (ComparisonResult.Setting setting : result.settings()) {
            List<ComparisonResult.Entry> alternatives =
                    setting.entries().stream().skip(1).toList();
            Optional<ComparisonResult.Entry> reference = alternatives.stream()
                    .filter(each -> each.name().equals(result.comparison().against()))
                    .findAny();
            for (ComparisonResult.Entry entry : alternatives) {
                Difference test = entry.change();
                if (entry.verdict() == Verdict.UNCLEAR && !entry.isAheadByShortfall()) {
                    gaps.add(new Gap(setting, entry, setting.entries().get(0), entry.margin()));
                }
                if (reference.isPresent()
                        && test != null
                        && test.verdict() == Difference.Verdict.SAME
                        && !(test.pValue() < result.level())) {
                    Margin margin =
                            new Margin(test.tested().mean(), test.tested().halfWidth(), 100 * test.relative());
                    gaps.add(new Gap(setting, entry, reference.get(), margin));
                }
            }
        }
        return gaps;
    }

    /** Returns the number of seeds that makes a difference significant in four of five runs, if its mean and its spread are the true ones. */
    static int seeds(Margin margin, int present, double level) {
        double deviation =
                margin.halfWidth() * Math.sqrt(present) / distribution(present).inverseCumulativeProbability(0.975);
        return seeds(Math.abs(margin.difference()) / deviation, present, level);
    }

    /** @param effect the mean difference in standard deviations of the seeds' differences */
    public static int seeds(double effect, int present, double level) {
        int seeds = present + 1;
        while (seeds <= MAX_SEEDS && pValue(effect, seeds) >= level) {
            seeds += 1 + seeds / 20;
        }
        return seeds;
    }

    private static double pValue(double effect, int seeds) {
        return effect > 1 / Welch.ROUNDING
                ? Welch.chanceOfConstants(seeds, seeds)
                : 2 * distribution(seeds).cumulativeProbability(POWER - effect * Math.sqrt(seeds));
    }

    private static TDistribution distribution(int seeds) {
        return new TDistribution(seeds - 1);
    }
}
