package egoist.sim.store;

import egoist.sim.result.internal.Note;
import egoist.sim.result.internal.NoteKind;
import java.util.AbstractList;
import java.util.Collection;
import java.util.List;

/** Holds the notes of a {@link CellRecord}, whose released components have room only for strings. */
final class NoteTexts extends AbstractList<String> {
    private final List<Note> notes;

    NoteTexts(Collection<Note> notes) {
        this.notes = List.copyOf(notes);
    }

    /** Returns the notes behind some texts. Plain strings become notes of the kind {@link NoteKind#OTHER}. */
    static List<Note> notesOf(List<String> texts) {
        return texts instanceof NoteTexts typed
                ? typed.notes
                : texts.stream().map(NoteKind.OTHER::note).toList();
    }

    @Override
    public String get(int index) {
        return notes.get(index).text();
    }

    @Override
    public int size() {
        return notes.size();
    }
}
