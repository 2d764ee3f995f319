package egoist.sim.report.compare;

import egoist.sim.measure.RecoveryMeasures;
import egoist.sim.report.Interval;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.Trend;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.Note;
import egoist.sim.result.ResultColumn;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A complete ranking of simulation results, for example of neighbour selection policies by their path cost. For each
 * combination of the other parameters, it holds the alternatives from best to worst, their differences from the leader,
 * the significance tests and the caveats. The ranking is computed from the result files alone, so nothing is simulated
 * again. {@link FolderComparisons} computes one from result folders.
 *
 * @param settings one ranking for each combination of the other parameters
 * @param changes the tests against the user's reference, or against the leaders if there is no reference
 * @param common the parameter values that all settings share
 * @param limits the caveats on the ranking, apart from those that its entries show
 * @param isDefault whether the outcome is the one that the run is ranked by if nothing names another
 * @param mode how the results were obtained, such as {@code mode game}; empty if each row has its own mode
 */
public record ComparisonResult(
        ComparisonSettings comparison,
        List<Setting> settings,
        Map<String, String> common,
        Changes changes,
        double level,
        double tolerance,
        List<Note> limits,
        boolean isDefault,
        String mode,
        StudyFacts facts) {
    /**
     * The treatments that differ only along the compared axis.
     *
     * @param at the values of the other axes
     * @param entries the leader, then the other competitors from best to worst, and then the rest
     */
    public record Setting(Map<String, String> at, ResultColumn outcome, List<Entry> entries) {
        /** Returns the first entry, which competes unless none does. */
        public Entry leader() {
            return entries.get(0);
        }

        public String metric() {
            return leader().treatment().metric();
        }

        /** Returns where the axis of a chart ends. Very wide intervals are cut off, so that they do not flatten the bars. */
        public double axisEnd() {
            return reach(1);
        }

        /** Returns where that axis starts, which is 0 unless a mean is negative. */
        public double axisStart() {
            return 0 - reach(-1);
        }

        private double reach(int sign) {
            return entries.stream()
                    .map(Entry::mean)
                    .filter(value -> value.count() > 0 && sign * value.mean() > 0)
                    .mapToDouble(value -> sign * value.mean()
                            + (value.count() > 1 ? Math.min(value.halfWidth(), sign * value.mean()) : 0))
                    .max()
                    .orElse(0);
        }
    }

    /**
     * The result of one value of the compared axis.
     *
     * @param mean {@link Interval#NONE} unless every seed has a value
     * @param change its test in {@link ComparisonResult#changes}, if both sides are complete
     * @param excused whether it may win although it delivers less than another
     * @param margin how the first entry of its setting differs from it
     * @param caveats the reasons that it gives to doubt the lead of that first entry
     */
    public record Entry(
            Candidate candidate,
            String name,
            Interval mean,
            Verdict verdict,
            @Nullable Difference change,
            boolean excused,
            Margin margin,
            Set<Caveat> caveats) {
        public Treatment treatment() {
            return candidate.treatment();
        }

        public RelativeChange relative() {
            return change == null ? RelativeChange.NONE : change.change();
        }

        public boolean isAheadByShortfall() {
            return caveats.contains(Caveat.AHEAD_BY_SHORTFALL);
        }

        /** Returns whether its value in a further column is worth showing. */
        boolean shows(ExtraColumns column) {
            return column == ExtraColumns.REPLACED
                    ? candidate.beside().containsKey(column)
                    : column.appliesTo(candidate.mean(column));
        }

        Trend trend() {
            return candidate.paths().trend();
        }

        public boolean competes() {
            return verdict.competes();
        }
    }

    /** The candidates of a test of B against A. */
    public record Sides(Candidate a, Candidate b) {}

    static Map<Treatment, Candidate> treatments(List<Candidate> candidates) {
        Map<Treatment, Candidate> all = new LinkedHashMap<>();
        candidates.forEach(each -> all.put(each.treatment(), each));
        return all;
    }

    /** Ranks candidates that have all their axes. */
    static ComparisonResult of(
            List<Candidate> candidates,
            ComparisonSettings comparison,
            Judge judge,
            boolean sameSeed,
            boolean differences) {
        return of(candidates, comparison, judge, sameSeed, differences, StudyFacts.NONE);
    }

    /** Ranks the candidates of one study. */
    static ComparisonResult of(
            List<Candidate> candidates,
            ComparisonSettings comparison,
            Judge judge,
            boolean sameSeed,
            boolean differences,
            StudyFacts facts) {
        ComparedAxis axis = new ComparedAxis(comparison.among());
        Map<Treatment, Candidate> all = treatments(candidates);
        Map<Map<String, String>, List<Candidate>> bySetting = new LinkedHashMap<>();
        Set<Note> limits = new LinkedHashSet<>();
        axis.settings(all.keySet(), facts.overlay().isPresent())
                .forEach((at, treatments) -> bySetting.put(
                        at, Candidates.aligned(treatments.stream().map(all::get).toList(), judge, limits)));
        List<Judge.Pair> references = Changes.pairs(all.keySet(), bySetting.values(), comparison);
        Ranking ranking = Ranking.of(bySetting.values(), axis, judge, references, differences);
        Changes changes = Changes.of(references, bySetting.values(), comparison, judge, ranking, sameSeed);
        Map<Treatment, Difference> rows = new HashMap<>();
        changes.rows().forEach(row -> rows.put(row.treatment(), row));
        rows.values()
                .removeIf(row -> Set.of(
                                Difference.Verdict.INCOMPLETE,
                                Difference.Verdict.REFERENCE_INCOMPLETE,
                                Difference.Verdict.CUT_OFF)
                        .contains(row.verdict()));
        // A comparison with a lower bound is conclusive only if the other side is better.
        bySetting.values().stream()
                .filter(setting -> setting.stream()
                        .anyMatch(each -> each.cutOff()
                                && (comparison.against().isEmpty()
                                        ? ranking.leaders().contains(each.treatment())
                                        : axis.value(each.treatment()).equals(comparison.against()))))
                .flatMap(List::stream)
                .forEach(each -> rows.computeIfPresent(
                        each.treatment(), (key, row) -> row.verdict() == Difference.Verdict.BETTER ? row : null));

        List<Setting> settings = new ArrayList<>();
        bySetting.forEach((at, setting) -> {
            Lead lead = new Lead(setting, ranking, judge);
            List<Entry> entries = lead.order().stream()
                    .map(each -> new Entry(
                            each,
                            axis.value(each.treatment()),
                            each.values().result(),
                            ranking.verdict(each),
                            rows.get(each.treatment()),
                            ranking.excused().contains(each.treatment()),
                            lead.over(each, rows, axis.value(each.treatment()).equals(comparison.against())),
                            lead.caveats(each)))
                    .toList();
            settings.add(new Setting(at, judge.outcome(), entries));
        });
        Map<String, String> common = new LinkedHashMap<>(settings.get(0).at);
        settings.forEach(setting -> common.entrySet().retainAll(setting.at.entrySet()));
        return new ComparisonResult(
                comparison,
                settings,
                common,
                changes,
                judge.level(),
                judge.tolerance(),
                List.copyOf(limits),
                false,
                "",
                facts);
    }

    /** Returns a copy with further limits. */
    public ComparisonResult noting(List<Note> notes) {
        return with(notes, isDefault);
    }

    ComparisonResult with(List<Note> notes, boolean byDefault) {
        return new ComparisonResult(
                comparison,
                settings,
                common,
                changes,
                level,
                tolerance,
                Stream.concat(limits.stream(), notes.stream()).distinct().toList(),
                byDefault,
                mode,
                facts);
    }

    ComparisonResult in(String described) {
        return new ComparisonResult(
                comparison, settings, common, changes, level, tolerance, limits, isDefault, described, facts);
    }

    /** Returns whether a value is significantly worse than the reference, falls far short of it, or cannot win although the reference can. */
    public boolean hasWorse() {
        return changes.rows().stream().anyMatch(row -> row.verdict().isRegression())
                || alternativesWith((reference, alternative) -> fallsShort(alternative, reference))
                        .findAny()
                        .isPresent()
                || alternativesOf(Entry::competes).anyMatch(entry -> !entry.competes() && !entry.verdict.isOfMesh())
                || alternativesOf(reference -> reference.competes() && !reference.candidate.cutOff())
                        .anyMatch(entry -> entry.verdict == Verdict.CUT_OFF);
    }

    /** Returns whether a competitor is significantly better than the reference, or can win although the reference cannot. */
    public boolean hasBetter() {
        return entries()
                        .anyMatch(entry -> entry.competes()
                                && entry.change != null
                                && entry.change.verdict() == Difference.Verdict.BETTER)
                || alternativesOf(reference -> !reference.competes() && !reference.verdict.isOfMesh())
                        .anyMatch(Entry::competes)
                || alternativesWith(this::fallsShort).findAny().isPresent();
    }

    /** Returns whether a candidate fails a comparison with another by its shortfall alone. */
    boolean fallsShort(Candidate candidate, Candidate other) {
        return Judge.hasFailingShortfall(candidate, other, outcome(), tolerance);
    }

    /** Returns the competitors that pass a test, which gets the reference of their setting first. */
    Stream<Entry> alternativesWith(BiPredicate<Candidate, Candidate> test) {
        return settings.stream()
                .flatMap(setting -> setting.entries.stream()
                        .filter(entry -> entry.name.equals(comparison.against()))
                        .flatMap(reference -> setting.entries.stream()
                                .filter(alternative -> alternative.competes()
                                        && test.test(reference.candidate, alternative.candidate))));
    }

    /** Returns the entries of the settings whose reference passes a test. */
    private Stream<Entry> alternativesOf(Predicate<Entry> test) {
        return settings.stream()
                .filter(setting -> setting.entries.stream()
                        .anyMatch(entry -> entry.name.equals(comparison.against()) && test.test(entry)))
                .flatMap(setting -> setting.entries.stream());
    }

    /** Returns the tests. If two runs or two named groups are compared, their axis is left out. */
    public Changes differences() {
        ComparedAxis axis = new ComparedAxis(comparison.among());
        boolean twoSides = axis.equals(ComparedAxis.FOLDER)
                || (axis.name().equals(ComparisonSettings.GROUP)
                        && !comparison.group().isEmpty());
        return twoSides ? Changes.without(axis, changes) : changes;
    }

    /** Returns the two sides of each row of {@link #differences}. */
    public Map<Treatment, Sides> sides() {
        Map<Treatment, Sides> all = new HashMap<>();
        for (Setting setting : settings) {
            Entry reference = setting.entries.stream()
                    .filter(entry -> entry.name.equals(comparison.against()))
                    .findAny()
                    .orElse(setting.leader());
            setting.entries.forEach(
                    entry -> all.put(entry.treatment(), new Sides(reference.candidate, entry.candidate)));
        }
        List<Difference> shown = differences().rows();
        return IntStream.range(0, shown.size())
                .boxed()
                .collect(Collectors.toMap(
                        row -> shown.get(row).treatment(),
                        row -> all.get(changes.rows().get(row).treatment())));
    }

    /** Returns whether the outcome is the cost of the paths that exist, which a cost without a penalty is too. */
    public boolean ranksPaths() {
        return outcome().title().equals(ResultColumn.PATH_COST.title());
    }

    boolean ranksByRecovery() {
        return outcome().name().equals(RecoveryMeasures.RECOVERY);
    }

    /** Returns the entries of some settings. */
    public static Map<Treatment, Entry> byTreatment(List<Setting> settings) {
        return settings.stream()
                .flatMap(setting -> setting.entries.stream())
                .collect(Collectors.toMap(Entry::treatment, entry -> entry));
    }

    /**
     * Returns the settings if the policies are ranked by their cost, or if all policies are ranked by the cost of their
     * existing paths. A table of costs beside this ranking must then show the same verdicts.
     */
    public List<Setting> rankingOfCosts() {
        boolean same = (ResultColumn.COST.isCalled(comparison.by())
                        || (ResultColumn.PATH_COST.isCalled(comparison.by())
                                && comparison.where().isEmpty()))
                && comparison.among().equals(ComparisonSettings.POLICY)
                && comparison.group().isEmpty()
                && !comparison.moreIsBetter();
        return same ? settings : List.of();
    }

    public ResultColumn outcome() {
        return changes.quantity();
    }

    public Stream<Entry> entries() {
        return settings.stream().flatMap(setting -> setting.entries.stream());
    }

    /** Returns the value of an entry, with the axis if the value alone says nothing. */
    String name(Entry entry) {
        return entry.name().matches("true|false|none|all|-?[0-9].*")
                ? comparison().among() + " = " + entry.name()
                : entry.name();
    }
}
