package egoist.sim.report.compare;

import egoist.sim.report.OutputTable;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import java.util.List;

/** Adds the share of estimated delays to a ranking as data, because a script that reads the CSV sees no notes. */
final class EstimatedShares {
    private EstimatedShares() {}

    /** Adds the column, unless all delays were measured. */
    static void addTo(OutputTable<ComparisonResult.Entry> table, ComparisonResult result) {
        List<Note> notes = result.limits().stream()
                .filter(note -> note.kind() == NoteKind.ESTIMATED_DELAYS)
                .toList();
        if (!notes.isEmpty()) {
            table.add(
                    "estimated_percent",
                    entry -> greatest(notes, entry.treatment().point().toString()));
        }
    }

    private static int greatest(List<Note> notes, String point) {
        return notes.stream()
                .filter(note ->
                        note.scope().points().isEmpty() || note.scope().points().contains(point))
                .flatMap(note -> note.statement().numbers().stream())
                .reduce(0, Math::max);
    }
}
