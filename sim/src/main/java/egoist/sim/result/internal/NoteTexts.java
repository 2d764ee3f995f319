package egoist.sim.result.internal;

import java.util.AbstractList;
import java.util.Collection;
import java.util.List;

/** The texts of some notes, as an immutable list. It carries the notes through released types that have room only for strings. */
public final class NoteTexts extends AbstractList<String> {
    private final List<Note> notes;

    public NoteTexts(Collection<Note> notes) {
        this.notes = List.copyOf(notes);
    }

    /** Returns the notes behind some texts. Plain strings become notes of the kind {@link NoteKind#OTHER}. */
    public static List<Note> notesOf(List<String> texts) {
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
