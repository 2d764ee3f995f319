package egoist.sim.report.compare;

import egoist.sim.report.Summary;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.FolderModes;
import egoist.sim.report.results.FolderNames;
import egoist.sim.report.results.ObservationTable;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import egoist.sim.result.ResultColumn;
import egoist.sim.sweep.Condition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Ranks the alternatives in an experiment's result folder, such as its neighbour selection policies, or compares two
 * result folders. The ranking criteria come from the user, from the scenario file or from defaults. The ranking
 * ({@link ComparisonResult}) includes warnings about results that may mislead.
 */
public final class FolderComparisons {
    private FolderComparisons() {}

    /** Returns the comparison in the manifest of a run, if there is one. */
    public static Optional<ComparisonSettings> storedComparison(ResultFolder folder) {
        return ComparisonSettings.in(folder.manifest());
    }

    /**
     * Computes the ranking that a run's scenario asks for, as far as the results allow: a shard, for example, may lack
     * the reference.
     *
     * @param notes receives the reason if no ranking is possible
     */
    public static Optional<ComparisonResult> stored(ResultFolder folder, Consumer<String> notes) {
        try {
            return storedComparison(folder)
                    .map(stored -> asFarAsPossible(
                                    asked -> of(folder, asked, Ranking.LEVEL, 0), stored, Set.of("against", "where"))
                            .with(
                                    List.of(),
                                    stored.by().equals(defaultComparison(folder).by())));
        } catch (ComparisonSettings.InvalidException e) {
            notes.accept("'" + ComparisonSettings.KEY + "' is ignored, because in these results " + e.getMessage());
            return Optional.empty();
        }
    }

    /**
     * Computes a ranking without those optional keys of the comparison that the results cannot satisfy, and adds a note
     * for each such key.
     */
    public static ComparisonResult asFarAsPossible(
            Function<ComparisonSettings, ComparisonResult> ask, ComparisonSettings comparison, Set<String> optional) {
        try {
            return ask.apply(comparison);
        } catch (ComparisonSettings.InvalidException e) {
            String key =
                    e.key().equals("by") && !comparison.group().isEmpty() && optional.contains(ComparisonSettings.GROUP)
                            ? ComparisonSettings.GROUP
                            : e.key();
            ComparisonSettings rest =
                    comparison.with(key, ComparisonSettings.DEFAULT.values().getOrDefault(key, ""));
            if (!optional.contains(key) || rest.equals(comparison)) {
                throw e;
            }
            return asFarAsPossible(ask, key.equals("by") ? rest.with("more-is-better", "false") : rest, optional)
                    .noting(List.of(NoteKind.IGNORED_QUESTION.note("'" + ComparisonSettings.KEY + "." + key
                            + "' is ignored, because in these results " + e.getMessage())));
        }
    }

    /** @throws ComparisonSettings.InvalidException if the results lack something that the comparison names */
    public static ComparisonResult of(
            ResultFolder folder, ComparisonSettings comparison, double level, double tolerance) {
        return of(folder, comparison, level, tolerance, false, Optional.empty());
    }

    /** Returns a ranking for a table of differences, whose tests are only those against the comparison's reference. */
    public static ComparisonResult ofDifferences(
            ResultFolder folder, ComparisonSettings comparison, double level, double tolerance) {
        return of(folder, comparison, level, tolerance, true, Optional.empty());
    }

    private static ComparisonResult of(
            ResultFolder folder,
            ComparisonSettings comparison,
            double level,
            double tolerance,
            boolean differences,
            Optional<OverlayRows> overlay) {
        ObservationTable observations = ObservationTable.of(folder, true);
        StudyFacts facts = StudyFacts.of(folder, overlay);
        List<Candidate> selected = selected(observations, comparison);
        List<Candidate> candidates = overlay.map(rows -> rows.among(selected))
                .orElseGet(() -> facts.choices().contains(comparison.among())
                        ? Candidates.affectedBy(new ComparedAxis(comparison.among()), selected)
                        : selected);
        return ComparisonResult.of(
                        candidates,
                        comparison,
                        pairedJudge(observations, comparison, level, tolerance),
                        true,
                        differences,
                        facts)
                .in(FolderModes.described(folder))
                .noting(ShownCaveats.of(folder, observations, candidates, comparison.among()));
    }

    private static Judge pairedJudge(
            ObservationTable observations, ComparisonSettings comparison, double level, double tolerance) {
        return new Judge(
                observations.column(comparison.by(), comparison.moreIsBetter()),
                level,
                tolerance,
                (treatment, seeds) -> Pairing.BY_SEED);
    }

    /**
     * Compares run B with run A along the axis of the folders. The keys {@code among} and {@code against} do not apply.
     */
    public static ComparisonResult between(
            ResultFolder a, ResultFolder b, ComparisonSettings comparison, double level, double tolerance) {
        if (!MeasureVersions.differInPenalty(a, b, comparison.by())) {
            return betweenAlike(a, b, comparison, level, tolerance);
        }
        return betweenAlike(a, b, comparison.with("by", ResultColumn.PATH_COST.name()), level, tolerance)
                .noting(
                        List.of(
                                NoteKind.IGNORED_QUESTION.note(
                                        "the existing paths are compared, because only one run's cost has a penalty for missing paths")));
    }

    private static ComparisonResult betweenAlike(
            ResultFolder a, ResultFolder b, ComparisonSettings comparison, double level, double tolerance) {
        String nameA = FolderNames.beside(FolderNames.shown(a), FolderNames.shown(b));
        String nameB = FolderNames.beside(FolderNames.shown(b), FolderNames.shown(a));
        ComparisonSettings ofEach =
                comparison.with("among", ComparisonSettings.POLICY).with("against", "");
        List<Candidate> candidates = new ArrayList<>();
        List<Note> limits = new ArrayList<>(MeasureVersions.notes(a, b, comparison.by()));
        limits.addAll(ModeChoice.notes(a, b));
        Map<Note, String> runsByLimit = new LinkedHashMap<>();
        for (boolean first : new boolean[] {true, false}) {
            String name = first ? nameA : nameB + (nameB.equals(nameA) ? " again" : "");
            ObservationTable observations = ObservationTable.of(first ? a : b, true);
            List<Candidate> own = ModeChoice.only(
                            first ? ModeChoice.of(a, b) : ModeChoice.of(b, a),
                            selectedIn(first ? a : b, observations, ofEach))
                    .toList();
            own.forEach(each -> candidates.add(each.at(ComparedAxis.FOLDER.with(name, each.treatment()))));
            ShownCaveats.of(first ? a : b, observations, own, "").stream()
                    .distinct()
                    .forEach(limit -> runsByLimit.merge(limit, name, (one, other) -> "both runs"));
        }
        runsByLimit.forEach((limit, runs) -> limits.add(limit.prefixed("in " + runs + ", ")));
        if (candidates.stream()
                .anyMatch(each -> each.mean(ExtraColumns.NO_PATH) > 0 && each.mean(ExtraColumns.DELIVERED) < 100)) {
            candidates.replaceAll(Candidate::countingMissingPaths);
        }
        RunNetworks networksA = new RunNetworks(a);
        RunNetworks networksB = new RunNetworks(b);
        Judge judge = new Judge(
                ObservationTable.of(a, false).column(comparison.by(), comparison.moreIsBetter()),
                level,
                tolerance,
                (treatment, seeds) -> networksA.pairing(networksB, treatment, seeds));
        return ComparisonResult.of(
                        candidates,
                        comparison.with("among", ComparedAxis.FOLDER.name()).with("against", nameA),
                        judge,
                        networksA.sameSeed(networksB),
                        true)
                .in(ModeChoice.described(a, b))
                .noting(limits);
    }

    /** Returns the ranking that every output of a run presents; empty if the results allow none. */
    public static Optional<ComparisonResult> ofStudy(ResultFolder folder, Consumer<String> notes) {
        return stored(folder, notes).or(() -> byDefault(folder, Ranking.LEVEL, 0));
    }

    /** Returns the comparison of a run that states none. */
    public static ComparisonSettings defaultComparison(ResultFolder folder) {
        return has(folder, ResultColumn.PATH_COST)
                ? ComparisonSettings.defaultIn(folder.manifest())
                : ComparisonSettings.DEFAULT;
    }

    /**
     * Ranks a run by its default comparison; empty if no simulation has a cost. The study of a real overlay compares
     * the paths that exist with those of its baseline.
     */
    public static Optional<ComparisonResult> byDefault(ResultFolder folder, double level, double tolerance) {
        if (!has(folder, ResultColumn.COST)) {
            return Optional.empty();
        }
        Optional<OverlayRows> overlay = OverlayRows.of(folder);
        ComparisonSettings comparison = overlay.map(rows -> ComparisonSettings.DEFAULT
                        .with("by", ResultColumn.PATH_COST.name())
                        .with("against", rows.baseline().policy()))
                .orElseGet(() -> defaultComparison(folder));
        return Optional.of(of(folder, comparison, level, tolerance, false, overlay)
                .with(hint(folder).stream().toList(), true));
    }

    /** Returns a note that suggests a comparison, unless the run has one. */
    public static Optional<Note> hint(ResultFolder folder) {
        return storedComparison(folder).isPresent()
                ? Optional.empty()
                : ShownCaveats.suggestedComparison(
                        folder, defaultComparison(folder).by());
    }

    private static boolean has(ResultFolder folder, ResultColumn column) {
        return folder.runs().stream().anyMatch(run -> !Double.isNaN(run.value(column)));
    }

    /** Returns the caveats on results that have no ranking. */
    public static List<Note> caveatsWithoutRanking(ResultFolder folder) {
        return Note.merged(ObservationTable.of(folder, false).limits());
    }

    /** Checks the comparison, and returns the candidates that its condition selects. */
    private static List<Candidate> selected(ObservationTable observations, ComparisonSettings comparison) {
        List<Candidate> candidates = new Candidates(observations, comparison).all();
        comparison.check(
                ComparedAxis.values(ComparisonResult.treatments(candidates).keySet()));
        Condition where = Condition.parse(comparison.where());
        candidates.removeIf(each -> !where.holds(ComparedAxis.coordinates(each.treatment())));
        if (candidates.isEmpty()) {
            throw new ComparisonSettings.InvalidException("where", "nothing has " + where);
        }
        comparison
                .with("where", "")
                .check(ComparedAxis.values(
                        ComparisonResult.treatments(candidates).keySet()));
        return candidates;
    }

    /** Selects the candidates of one of two runs, whose folder an error must name. */
    private static List<Candidate> selectedIn(
            ResultFolder folder, ObservationTable observations, ComparisonSettings comparison) {
        try {
            return selected(observations, comparison);
        } catch (ComparisonSettings.InvalidException e) {
            throw new ComparisonSettings.InvalidException(
                    e.key(),
                    String.valueOf(e.getMessage()),
                    FolderNames.shown(folder).toString());
        }
    }

    /** Returns the verdict of each row of a summary that a ranking covers. */
    public static Map<Treatment, Verdict> verdicts(List<Summary.Row> rows, List<ComparisonResult.Setting> ranked) {
        Set<Treatment> shown = rows.stream().map(Summary.Row::treatment).collect(Collectors.toSet());
        return ranked.stream()
                .flatMap(setting -> setting.entries().stream())
                .filter(entry -> shown.contains(entry.treatment()))
                .collect(Collectors.toMap(ComparisonResult.Entry::treatment, ComparisonResult.Entry::verdict));
    }
}
