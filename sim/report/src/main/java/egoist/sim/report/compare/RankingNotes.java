package egoist.sim.report.compare;

import egoist.sim.measure.RecoveryMeasures;
import egoist.sim.report.results.FolderModes;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import egoist.sim.result.Outcomes;
import egoist.sim.result.ResultColumn;
import egoist.sim.result.StoredNotes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Collects the caveats on a ranking of simulation results, merges similar ones, and decides which are important. A
 * caveat is important if it could change the ranking, or if a displayed number would mislead without it. The other
 * caveats appear only with {@code --details}, and in a collapsed section of the HTML report.
 */
public final class RankingNotes {
    /** The field of JSON output with an object for each note. */
    public static final String FIELD = "note_data";

    /** Shares of missing paths count as equal if they differ by at most this many percentage points. */
    static final double EQUAL_SHARES = 0.1;

    /** A cost still describes the paths if the penalty changes it by at most this share. */
    private static final double SLIGHT_PENALTY = 0.01;

    private final ComparisonResult result;
    private final List<Note> mattering = new ArrayList<>();
    private final List<Note> further = new ArrayList<>();

    public RankingNotes(ComparisonResult result) {
        this.result = result;
        for (Note note : Note.merged(result.limits())) {
            if (note.kind() == NoteKind.FAULT_EFFECT) {
                continue;
            }
            // A run without a comparison of its own shows all its measures.
            boolean isShown =
                    result.isDefault() || note.scope().includes(result.outcome().name());
            (isShown && matters(note) ? mattering : further).add(note);
        }
        new ValueNotes(result).all().forEach(note -> (matters(note) ? mattering : further).add(note));
        SeedsNeeded.note(result).ifPresent(mattering::add);
        mattering.sort(Comparator.comparing(Note::kind));
        further.sort(Comparator.comparing(Note::kind));
    }

    /** Returns the notes that matter. */
    public List<Note> brief() {
        return List.copyOf(mattering);
    }

    /** Returns the notes that do not matter. */
    public List<Note> further() {
        return List.copyOf(further);
    }

    /** Returns the texts of all notes, starting with those that matter. */
    public List<String> all() {
        return texts(true);
    }

    /** Returns the texts of the notes that matter, and with {@code details} those of the others too. */
    public List<String> texts(boolean details) {
        return Stream.concat(mattering.stream(), further.stream().filter(note -> details))
                .map(Note::text)
                .toList();
    }

    /** Returns the fields of JSON output that hold all notes. */
    Map<String, Object> json() {
        return json(mattering, further);
    }

    /** Returns those fields for any notes. */
    static Map<String, Object> json(List<Note> mattering, List<Note> further) {
        List<Note> all = Stream.concat(mattering.stream(), further.stream()).toList();
        List<Map<String, Object>> data = all.stream()
                .map(note -> {
                    Map<String, Object> fields = StoredNotes.fields(note);
                    fields.put("matters", mattering.contains(note));
                    return fields;
                })
                .toList();
        return new TreeMap<>(Map.of("notes", Note.texts(all), FIELD, data));
    }

    /** Judges a note on a result that is shown. */
    private boolean matters(Note note) {
        return switch (note.kind()) {
            case KNOWLEDGE, TWO_WAY_LINKS, SMALL_RING, EXCUSED -> false;
            case RING -> result.settings().stream().anyMatch(RankingNotes::ringMatters);
            case NO_PATH ->
                !showsMissingPaths() && result.settings().stream().anyMatch(RankingNotes::missingPathsMatter);
            // Built-in results leave out the warm-up. If the start still shows in one, it has not settled.
            case FIRST_LINKS -> Outcomes.find(result.outcome().name()).isEmpty();
            case FEWER_LINKS, LOST_LINKS, NO_ROOM -> !winsDespite(note);
            // If the study cannot be run in mode game instead, the joins are part of what it measures.
            case JOIN_ORDER -> !note.remedy().settings().isEmpty() && (!comparesModes() || lacksManyPaths(note));
            // The interval over the seeds includes the sampling error.
            case SAMPLED_SOURCES ->
                !comparesPaths()
                        || result.entries()
                                .anyMatch(entry -> entry.mean().count() < 2 || entry.verdict() == Verdict.UNCLEAR);
            default -> true;
        };
    }

    /** Returns whether the missing paths are the outcome, or stand beside it as the share delivered. */
    private boolean showsMissingPaths() {
        String name = result.outcome().name();
        return result.ranksPaths()
                || RecoveryMeasures.ALL.contains(name)
                || ResultColumn.UNREACHABLE_SHARE.isCalled(name)
                || ResultColumn.UNREACHABLE_SHARE.isCalled(
                        Outcomes.describe(name).omits());
    }

    private boolean comparesPaths() {
        return Stream.of(ResultColumn.COST, ResultColumn.PATH_COST)
                .anyMatch(cost -> cost.isCalled(result.outcome().name()));
    }

    private boolean comparesModes() {
        return result.entries()
                        .map(entry -> FolderModes.of(entry.treatment()))
                        .distinct()
                        .count()
                > 1;
    }

    /** Returns whether a policy of the note leaves so many pairs without a path that the modes' costs disagree. */
    private boolean lacksManyPaths(Note note) {
        return result.entries()
                .filter(entry ->
                        note.scope().policies().contains(entry.treatment().policy()))
                .anyMatch(entry -> entry.candidate().paths().missingPercent() > Judge.LARGE_SHORTFALL);
    }

    /** Returns whether the one policy that lacks links has the best paths in every setting, so that more links would only widen its lead. */
    private boolean winsDespite(Note note) {
        return comparesPaths()
                && result.comparison().among().equals(ComparisonSettings.POLICY)
                && result.settings().stream()
                        .map(setting -> setting.entries().get(0))
                        .allMatch(leader -> leader.verdict() == Verdict.BEST
                                && note.scope().policies().equals(List.of(leader.name())));
    }

    /**
     * Returns whether a competitor with a ring is not clearly behind the leader. Its own links could hardly improve its result by more
     * than the share that the ring takes.
     */
    private static boolean ringMatters(ComparisonResult.Setting setting) {
        List<ComparisonResult.Entry> competitors = setting.entries().stream()
                .filter(ComparisonResult.Entry::competes)
                .toList();
        return competitors.size() > 1
                && competitors.stream().anyMatch(entry -> {
                    double share = entry.candidate().paths().ringShare();
                    return share > ResultNotes.LARGE_RING_SHARE
                            && (entry.verdict() == Verdict.UNCLEAR
                                    || !(Math.abs(entry.margin().percent()) > 100 * share));
                });
    }

    private static boolean missingPathsMatter(ComparisonResult.Setting setting) {
        return setting.entries().stream().anyMatch(entry -> missingPathsMatter(entry, setting));
    }

    private static boolean missingPathsMatter(ComparisonResult.Entry entry, ComparisonResult.Setting setting) {
        Candidate.Paths paths = entry.candidate().paths();
        boolean unequal = setting.entries().stream()
                .filter(ComparisonResult.Entry::competes)
                .anyMatch(alternative ->
                        paths.missingPercent() - alternative.candidate().paths().missingPercent() > EQUAL_SHARES);
        boolean slight = Math.abs(entry.mean().mean() - paths.cost()) <= SLIGHT_PENALTY * paths.cost();
        return unequal
                || paths.missingPercent() > Judge.LARGE_SHORTFALL
                || (entry.candidate().mean(ExtraColumns.NO_PATH) > 0 && !slight)
                || entry.caveats().contains(Caveat.BEST_PATHS);
    }
}
