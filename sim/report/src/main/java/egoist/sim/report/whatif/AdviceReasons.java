package egoist.sim.report.whatif;

import static egoist.sim.report.whatif.AdviceRow.percent;

import egoist.config.ErrorWording;
import egoist.sim.report.compare.SeedsNeeded;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Explains why {@code egoist sim what-if} does not recommend a policy for a real overlay, although the policy looks
 * better in the table of results. For example, its gain may be too small or not significant. The table compares every
 * policy with the overlay's current links, but the decision also compares policies with each other. Each percentage in
 * an explanation therefore names its baseline.
 */
final class AdviceReasons {
    /** The smallest gain that the table shows as {@link Advice#MIN_GAIN}. */
    private static final double SHOWN_GAIN = Advice.MIN_GAIN - 0.0005;

    private static final String MIN_GAIN = Math.round(100 * Advice.MIN_GAIN) + " %";
    private static final int MAX_NAMES = 3;

    /** Why the recommended policy is preferred to one with slightly shorter paths. */
    private static final String HUBS = ", which avoids hubs and so loses fewer paths in a crash";

    private enum Reason {
        CANNOT_BE_DEPLOYED,
        LACKS_PATHS,
        ONLY_OTHER_LINKS,
        SMALL_LEAD,
        SMALL_GAIN,
        NOT_SIGNIFICANT,
        ONLY_A_BOUND
    }

    private final Advice advice;
    private final Optional<AdviceRow> change;

    /** The rows that need an explanation, with the best row of each reason first. */
    private final Map<Reason, List<AdviceRow>> explained = new LinkedHashMap<>();

    AdviceReasons(Advice advice, List<AdviceRow> meshes) {
        this.advice = advice;
        this.change = advice.change();
        List<AdviceRow> lookingBetter = Stream.concat(advice.alternatives().stream(), advice.running().stream())
                .filter(row -> change.isEmpty() && row.obstacle().isEmpty() && looksBetter(row))
                .filter(row -> !row.equals(advice.baseline()) || !advice.adapts())
                .toList();
        Stream<AdviceRow> best = Stream.concat(
                        advice.alternatives().stream().limit(1),
                        advice.candidates().stream().limit(1))
                .filter(row -> AdviceRow.BEST_FIRST.compare(row, change.orElse(advice.baseline())) < 0);
        Stream.concat(best, lookingBetter.stream())
                .distinct()
                .forEach(row -> explained
                        .computeIfAbsent(reason(row), any -> new ArrayList<>())
                        .add(row));
        if (change.isEmpty() && lookingBetter.isEmpty() && !advice.isUnsettled()) {
            meshes.stream().filter(this::looksBetter).forEach(row -> explained.put(Reason.ONLY_A_BOUND, List.of(row)));
        }
    }

    private boolean looksBetter(AdviceRow row) {
        return Math.max(row.gainOver(advice.today()), row.gainOver(advice.baseline())) >= SHOWN_GAIN;
    }

    private Reason reason(AdviceRow row) {
        if (!row.obstacle().isEmpty()) {
            return Reason.CANNOT_BE_DEPLOYED;
        }
        if (row.missing() > advice.baseline().missing()) {
            return Reason.LACKS_PATHS;
        }
        if (advice.isRunning(row)) {
            return Reason.ONLY_OTHER_LINKS;
        }
        if (advice.improvements().contains(row)) {
            return Reason.SMALL_LEAD;
        }
        return Advice.isWorthwhile(row, advice.baseline()) ? Reason.NOT_SIGNIFICANT : Reason.SMALL_GAIN;
    }

    List<String> sentences() {
        List<String> sentences = new ArrayList<>();
        explained.forEach((reason, rows) -> {
            List<String> others = rows.stream().skip(1).map(this::name).toList();
            sentences.add(explanation(reason, rows.get(0))
                    + (others.isEmpty()
                            ? ""
                            : " The same reason applies to " + ErrorWording.list(others, MAX_NAMES) + "."));
        });
        return sentences;
    }

    private String explanation(Reason reason, AdviceRow row) {
        AdviceRow baseline = advice.baseline();
        String start = (advice.isRunning(row) ? "The running policy" : name(row)) + " is not recommended: ";
        return switch (reason) {
            case CANNOT_BE_DEPLOYED -> start + "it " + row.obstacle() + ".";
            case LACKS_PATHS ->
                start + percent(row.missing()) + " of its pairs have no path, against " + percent(baseline.missing())
                        + " for " + name(baseline) + ". " + moreLinks(row) + " may connect them.";
            case ONLY_OTHER_LINKS ->
                "The row of the running policy has shorter paths only because it drew other links; nodes keep theirs."
                        + " '--set policies=...' compares policies that keep improving their links.";
            case SMALL_LEAD -> start + "its paths are " + compared(row, change.orElseThrow(), "only ") + HUBS + ".";
            case SMALL_GAIN -> start + smallGain(row);
            case NOT_SIGNIFICANT ->
                start + "its paths are " + compared(row, baseline, "") + ", but with "
                        + ErrorWording.count(row.runs().size(), "seed") + " that may be chance. " + moreSeeds(row);
            case ONLY_A_BOUND -> name(row) + " links all pairs, as a bound. " + moreLinks(row) + " tries more links.";
        };
    }

    private String smallGain(AdviceRow row) {
        AdviceRow baseline = advice.baseline();
        if (row.gainOver(baseline) >= SHOWN_GAIN) {
            return "its paths are just under " + MIN_GAIN + " shorter than those of " + name(baseline)
                    + ", which is the least gain for a deployment. "
                    + seeds(4 * row.runs().size()) + " may decide it.";
        }
        return "its paths are " + compared(row, baseline, "only ")
                + (advice.isNew() && baseline.isRecommended()
                        ? HUBS
                        : ", and a deployment must shorten those by " + MIN_GAIN)
                + (looksBetter(row) ? ". Run what-if again when the overlay has settled." : ".");
    }

    private String compared(AdviceRow row, AdviceRow other, String beforeGain) {
        return (row.gainOver(other) < AdviceRow.LEAST_SHOWN ? "" : beforeGain) + row.lengthAgainst(other)
                + " than those of " + name(other);
    }

    private String moreSeeds(AdviceRow row) {
        int seeds = advice.seedsNeeded(row);
        return seeds > SeedsNeeded.MAX_SEEDS
                ? "Even " + seeds(SeedsNeeded.MAX_SEEDS) + " would hardly decide it."
                : seeds(seeds) + " may decide it.";
    }

    private static String seeds(int count) {
        return "'--set seeds=" + count + "'";
    }

    /** Suggests the next even k, because nodes round an odd one down for two-way links. */
    private String moreLinks(AdviceRow row) {
        int largest = Stream.concat(Stream.of(advice.today()), advice.alternatives().stream())
                .mapToInt(each -> each.treatment().degree())
                .max()
                .orElseThrow();
        return "'--set k=" + Math.min(largest / 2 * 2 + 2, row.treatment().peers() - 1) + "'";
    }

    /** Names a row in a sentence. A policy that has several rows is named with its k. */
    private String name(AdviceRow row) {
        if (advice.isRunning(row)) {
            return "the running policy";
        }
        String policy = row.treatment().policy();
        boolean several = Stream.of(
                        advice.alternatives().stream(), advice.running().stream(), Stream.of(advice.today()))
                .flatMap(rows -> rows)
                .anyMatch(other ->
                        !other.equals(row) && other.treatment().policy().equals(policy));
        return row.isToday() ? "the current overlay" : several ? row.name() : policy;
    }
}
