package egoist.sim.result;

import java.util.Collection;
import java.util.List;

/** The shares of estimated delays in a study, for the outputs that show no notes, such as CSV files and charts. */
public record EstimatedShares(List<Note> notes) {
    public static final String COLUMN = "estimated_percent";
    public static final EstimatedShares NONE = new EstimatedShares(List.of());

    /** Picks the shares from all notes of a study. */
    public static EstimatedShares in(Collection<Note> notes) {
        return new EstimatedShares(notes.stream()
                .filter(note -> note.kind() == NoteKind.ESTIMATED_DELAYS)
                .toList());
    }

    public boolean isEmpty() {
        return notes.isEmpty();
    }

    /** Returns the greatest share at a point of the sweep, in per cent. */
    public int percent(String point) {
        return notes.stream()
                .filter(note -> applies(note, point))
                .flatMap(note -> note.statement().numbers().stream())
                .reduce(0, Math::max);
    }

    /** Returns the footnotes of a chart. A share that holds at only some of the given points names them. */
    public List<String> footnotes(List<String> points) {
        return notes.stream()
                .filter(note -> points.stream().anyMatch(point -> applies(note, point)))
                .map(note -> points.stream().allMatch(point -> applies(note, point))
                        ? note.summary()
                        : note.summary() + " (" + String.join("; ", note.scope().points()) + ")")
                .toList();
    }

    private static boolean applies(Note note, String point) {
        return note.scope().points().isEmpty() || note.scope().points().contains(point);
    }
}
