package egoist.sim.run;

import egoist.sim.report.MeasureSummary;
import egoist.sim.report.Paragraphs;
import egoist.sim.report.Summary;
import egoist.sim.report.compare.BriefNotes;
import egoist.sim.report.compare.ComparisonResult;
import egoist.sim.report.compare.RankingNotes;
import egoist.sim.report.compare.RankingTable;
import egoist.sim.report.compare.ResultNotes;
import egoist.sim.report.results.GroupSummary;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.text.ChangeLists;
import egoist.sim.report.text.GroupTable;
import egoist.sim.report.text.MeasureTable;
import egoist.sim.report.text.ModeTables;
import egoist.sim.report.text.ResultTable;
import egoist.sim.report.whatif.AdviceText;
import egoist.sim.report.whatif.NoVerdict;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.Note;
import egoist.sim.result.Outcomes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Formats the results of a finished experiment for standard output, as text, Markdown, CSV or JSON. Text and
 * Markdown show the ranking, in a terminal and in a pipe alike.
 */
public final class RunOutput {
    /** The sources of the measures that a scenario has without asking for them. */
    private static final Set<String> ROUTINE = Set.of("figure", "overlay", "churn", "protocol", "timed faults");

    private static final String NO_RANKING = "No simulation has a cost, so there is no ranking.\n";

    private final RunFolder run;
    private final String reference;
    private final List<Summary.Row> rows;
    private final Optional<ComparisonResult> result;
    private final Optional<RankingTable> table;
    private final Optional<AdviceText> advice;
    private final Optional<String> noVerdict;
    private final ChangeLists changes;

    private final List<Note> limits;
    private final boolean details;
    private final int columns;

    public RunOutput(
            RunFolder run,
            String reference,
            Optional<ComparisonResult> result,
            List<Note> limits,
            boolean details,
            int columns) {
        this.run = run;
        this.reference = reference;
        this.rows = run.summary(reference);
        this.result = result;
        this.table = result.map(each -> new RankingTable(each, details ? rows : List.of()));
        ResultFolder folder = new ResultFolder(run.directory());
        this.advice = AdviceText.of(folder);
        this.noVerdict = NoVerdict.of(folder);
        this.changes = new ChangeLists(folder);

        this.limits = limits;
        this.details = details;
        this.columns = details ? columns : RankingTable.orUsual(columns);
    }

    public List<String> notes() {
        List<String> notes = new ArrayList<>(advice.map(AdviceText::notes).orElse(List.of()));
        notes.addAll(rankingNotes());
        noVerdict.ifPresent(notes::add);
        return notes;
    }

    private List<String> rankingNotes() {
        return result.map(each -> new RankingNotes(each).texts(details)).orElseGet(() -> Note.texts(limits));
    }

    /**
     * Returns any list of changes, and then the recommendation that ends the output about a real overlay, or why there
     * is none; empty for other studies.
     */
    public String verdict() {
        return changes.text(columns)
                + advice.map(each -> "\n" + each.closing(columns))
                        .or(() -> noVerdict.map(why -> AdviceText.wrapped(List.of(why), columns)))
                        .orElse("");
    }

    public String table(List<String> policyNotes) {
        if (table.isEmpty()) {
            return Paragraphs.blocks(rows.isEmpty() ? "" : NO_RANKING, furtherTables(), BriefNotes.of(limits, columns));
        }
        if (details) {
            return table.get()
                    .detailed(
                            Paragraphs.blocks(furtherTables(), Paragraphs.fitted(furtherNotes(policyNotes), columns)),
                            columns);
        }
        ComparisonResult ranking = result.orElseThrow();
        // A sweep prints one table.
        String further = ranking.isDefault() && ranking.settings().size() == 1 ? furtherTables() : "";
        return Paragraphs.blocks(
                table.get().brief(false, columns),
                further,
                advice.isPresent()
                        ? BriefNotes.ofNeverHidden(limits, columns)
                        : table.get().closing(columns));
    }

    /** Returns the notes on the columns that the summary adds, and those on the policies that the ranking lacks. */
    private List<String> furtherNotes(List<String> policyNotes) {
        List<String> notes = new ArrayList<>(ResultNotes.of(rows));
        notes.addAll(policyNotes);
        if (!result.orElseThrow().comparison().among().equals(ComparisonSettings.POLICY)) {
            notes.addAll(Note.texts(ResultNotes.unequalTerms(rows, policy -> false)));
        }
        notes.removeAll(Note.texts(limits));
        return notes.stream().distinct().toList();
    }

    public String markdown() {
        return table.map(each -> each.print(true, true, details, columns))
                        .orElseGet(() -> NO_RANKING + RankingTable.belowMarkdown(rankingNotes()))
                + (details ? ModeTables.of(run.modes(), ResultTable.Format.MARKDOWN, columns) : "")
                + changes.markdown()
                + advice.map(AdviceText::markdown).orElse("")
                + noVerdict.map(why -> "\n" + why + "\n").orElse("");
    }

    public String csv() {
        return ResultTable.csv(rows);
    }

    public String json() {
        Map<String, Object> fields = RankingTable.json(table, limits);
        advice.ifPresent(each -> fields.put(AdviceText.FIELD, each.json()));
        noVerdict.ifPresent(why -> fields.put(NoVerdict.FIELD, why));
        fields.putAll(changes.json());
        return ResultTable.json(rows, fields);
    }

    /** Returns the tables of the groups, of the measures and of the modes. */
    private String furtherTables() {
        List<MeasureSummary.Row> measures = run.measures(reference).stream()
                .filter(row -> details
                        || !Outcomes.find(row.measure())
                                .map(each -> ROUTINE.contains(each.source()))
                                .orElse(false))
                .toList();
        return Paragraphs.blocks(
                GroupTable.of(GroupSummary.shown(new ResultFolder(run.directory())), details, columns),
                MeasureTable.of(measures, columns),
                ModeTables.of(run.modes(), ResultTable.Format.TABLE, columns));
    }
}
