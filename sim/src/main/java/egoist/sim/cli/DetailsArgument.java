package egoist.sim.cli;

import egoist.sim.report.ResultTable;
import egoist.sim.report.Summary;
import egoist.sim.report.compare.internal.Answer;
import egoist.sim.report.compare.internal.AnswerTable;
import egoist.sim.report.results.ResultFolder;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The option that decides whether a study with a question prints more than its answer. */
final class DetailsArgument {
    @Option(
            names = "--details",
            description = "after the answer to the scenario's question ('compare'), print all other tables and notes")
    private boolean details;

    /**
     * Prints the answer to the question of a run, and the summary of its costs if that should follow.
     *
     * @return whether the other tables should follow too
     */
    boolean print(
            Path directory,
            List<Summary.Row> rows,
            List<String> policyNotes,
            ResultTable.Format format,
            PrintWriter out,
            RunMessages messages) {
        ResultFolder folder = new ResultFolder(directory);
        Optional<Answer> stored = Answer.stored(folder, note -> messages.always("note: " + note + "\n"));
        Optional<AnswerTable> answer = stored.map(AnswerTable::new);
        List<String> limits = stored.map(Answer::limits).orElseGet(() -> Answer.limitsOfCosts(folder));
        messages.shown(limits);
        boolean markdown = format == ResultTable.Format.MARKDOWN;
        if (answer.isPresent() && (markdown || format == ResultTable.Format.TABLE)) {
            out.print(answer.get().print(markdown, details || markdown) + (details ? "\n" : ""));
            out.flush();
            if (!details) {
                messages.info("--details prints all rows, the costs, the other measures and the notes on the policies");
                return false;
            }
        } else if (!markdown && format != ResultTable.Format.TABLE) {
            messages.always(answer.map(table -> table.notes(false)).orElse(AnswerTable.notes(limits, false)));
        }
        List<String> notes = new ArrayList<>(format == ResultTable.Format.TABLE ? policyNotes : List.of());
        notes.removeAll(limits);
        if (answer.isEmpty()) {
            notes.addAll(0, limits.stream().map(note -> "note: " + note).toList());
        }
        out.print(
                format == ResultTable.Format.JSON && answer.isPresent()
                        ? ResultTable.json(rows, answer.get().json())
                        : ResultTable.of(
                                rows,
                                format,
                                notes,
                                stored.map(Answer::rankingOfCosts).orElse(List.of())));
        return true;
    }
}
