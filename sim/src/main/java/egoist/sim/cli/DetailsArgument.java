package egoist.sim.cli;

import egoist.cli.internal.Terminal;
import egoist.sim.report.MeasureSummary;
import egoist.sim.report.MeasureTable;
import egoist.sim.report.ResultTable;
import egoist.sim.report.Summary;
import egoist.sim.report.compare.internal.Answer;
import egoist.sim.report.compare.internal.AnswerNotes;
import egoist.sim.report.compare.internal.AnswerSummary;
import egoist.sim.report.compare.internal.AnswerTable;
import egoist.sim.report.compare.internal.BriefNotes;
import egoist.sim.report.internal.GroupTable;
import egoist.sim.report.internal.ModeTables;
import egoist.sim.report.internal.Paragraphs;
import egoist.sim.report.internal.ResultNotes;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.results.internal.GroupSummary;
import egoist.sim.result.internal.Note;
import egoist.sim.result.internal.NoteTexts;
import egoist.sim.result.internal.Outcomes;
import egoist.sim.result.internal.Question;
import egoist.sim.run.RunFolder;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import picocli.CommandLine.Option;

/** The option that decides whether a run prints more than its table and its answer. */
final class DetailsArgument {
    /** The sources of the measures that a scenario has without asking for them. */
    private static final Set<String> ROUTINE = Set.of("figure", "overlay", "churn", "protocol");

    @Option(names = "--details", description = "also print the legend, all notes and all other tables")
    private boolean details;

    /** Returns whether routine notes are left to the report. */
    boolean isBrief(ResultTable.Format format) {
        return !details && format == ResultTable.Format.TABLE;
    }

    /** Prints the results of a finished run. */
    void print(
            RunFolder run,
            String reference,
            List<String> policyNotes,
            ResultTable.Format format,
            PrintWriter out,
            RunMessages messages) {
        ResultFolder folder = new ResultFolder(run.directory());
        List<Summary.Row> rows = run.summary(reference);
        Optional<Answer> asked = Answer.stored(folder, note -> messages.caveats(List.of(note)));
        Optional<Answer> answer = asked.or(() -> Answer.byCost(folder));
        Optional<AnswerNotes> selected = answer.map(
                each -> asked.isPresent() ? new AnswerNotes(each) : AnswerNotes.withoutQuestion(each, folder));
        Optional<AnswerTable> table = answer.map(each -> new AnswerTable(each, selected.orElseThrow()));
        List<Note> stored = answer.map(Answer::limits).orElseGet(() -> Answer.limitsWithoutAnswer(folder));
        List<String> limits = selected.map(each -> each.texts(details || format != ResultTable.Format.MARKDOWN))
                .orElseGet(() -> new NoteTexts(stored));
        List<Answer.Setting> ranked = answer.map(Answer::rankingOfCosts).orElse(List.of());
        messages.shown(new NoteTexts(stored));
        int columns = Terminal.columns(out);
        if (rows.isEmpty() && format == ResultTable.Format.TABLE) {
            out.print(BriefNotes.of(stored, columns));
        } else if (isBrief(format) && asked.isPresent()) {
            out.print(table.orElseThrow().brief(false, columns)
                    + ModeTables.ofLive(run.modes(), asked.get().question().by(), columns)
                    + table.orElseThrow().closing(columns));
        } else if (isBrief(format) && table.isPresent() && columns != Terminal.NONE) {
            out.print(table.get().brief(false, columns)
                    + furtherTables(run, reference, folder, columns)
                    + table.get().closing(columns));
        } else if (isBrief(format) && columns == Terminal.NONE) {
            out.print(ResultTable.bare(rows, ranked) + furtherTables(run, reference, folder, columns));
            out.print(table.map(each -> each.closing(columns)).orElseGet(() -> BriefNotes.of(stored, columns)));
        } else if (format == ResultTable.Format.TABLE) {
            List<String> notes = new ArrayList<>(policyNotes);
            if (answer.isEmpty() || !answer.get().question().among().equals(Question.POLICY)) {
                notes.addAll(new NoteTexts(ResultNotes.unequalTerms(rows, policy -> false)));
            }
            notes.removeAll(new NoteTexts(stored));
            if (asked.isPresent()) {
                out.print(table.orElseThrow().print(false, true, true, columns) + "\n");
            } else {
                notes.addAll(0, limits.stream().map(note -> "note: " + note).toList());
            }
            out.print(ResultTable.detailed(rows, notes, ranked, columns)
                    + furtherTables(run, reference, folder, columns));
            answer.filter(each -> asked.isEmpty())
                    .ifPresent(each -> out.print(Paragraphs.fitted(new AnswerSummary(each).sentences(), columns)));
        } else if (format == ResultTable.Format.MARKDOWN && asked.isPresent() && !details) {
            out.print(table.orElseThrow().print(true, true, false, columns));
        } else {
            if (format != ResultTable.Format.MARKDOWN) {
                messages.caveats(limits);
            } else if (asked.isPresent()) {
                out.print(table.orElseThrow().print(true, true, true, columns) + "\n");
            }
            if (format == ResultTable.Format.JSON && asked.isPresent()) {
                out.print(ResultTable.json(rows, table.orElseThrow().json()));
            } else if (format == ResultTable.Format.JSON && selected.isPresent() && !limits.isEmpty()) {
                out.print(ResultTable.json(
                        rows,
                        new TreeMap<>(Map.of(
                                "notes",
                                limits,
                                AnswerNotes.FIELD,
                                selected.get().data()))));
            } else {
                out.print(ResultTable.of(rows, format, asked.isPresent() ? List.of() : limits, ranked));
            }
            out.print(ModeTables.of(run.modes(), format, columns));
            if (format == ResultTable.Format.MARKDOWN && asked.isEmpty()) {
                table.ifPresent(each -> out.print("\n" + each.markdownAnswer()));
            }
            policyNotes.forEach(messages::note);
        }
        out.flush();
    }

    /** Returns the tables of the groups, of the measures and of the modes. */
    private String furtherTables(RunFolder run, String reference, ResultFolder folder, int columns) {
        List<MeasureSummary.Row> measures = run.measures(reference).stream()
                .filter(row -> details
                        || !Outcomes.find(row.measure())
                                .map(each -> ROUTINE.contains(each.source()))
                                .orElse(false))
                .toList();
        return GroupTable.of(GroupSummary.shown(folder), details, columns)
                + MeasureTable.of(measures, columns)
                + ModeTables.of(run.modes(), ResultTable.Format.TABLE, columns);
    }
}
