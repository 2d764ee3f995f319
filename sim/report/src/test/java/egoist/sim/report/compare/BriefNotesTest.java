package egoist.sim.report.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BriefNotesTest {
    @Test
    void noLimitHidesANoteOnASettingWithoutEffect() {
        List<Note> notes = Stream.of(NoteKind.MISSING_RESULTS, NoteKind.NO_EFFECT)
                .flatMap(kind -> Stream.generate(() -> kind.note(kind.id())).limit(12))
                .toList();

        for (String text : List.of(BriefNotes.urgent(notes, 80), BriefNotes.of(notes, 80))) {
            assertEquals(12, text.lines().filter("note: no-effect"::equals).count(), text);
            long hidden =
                    12 - text.lines().filter("note: missing-results"::equals).count();
            assertTrue(text.endsWith("--details prints " + hidden + " more notes\n"), text);
        }
    }

    @Test
    void everyNoteTakesTwoLinesAndKeepsItsFactAndAdvice() {
        Random random = new Random(1);
        for (NoteKind kind : NoteKind.values()) {
            String fact = words(random, 8);
            String advice = words(random, 6);
            String explained = fact + ", because " + words(random, 1 + random.nextInt(40));
            Note advised = kind.note(explained).advising(advice);
            for (Note note : List.of(advised, kind.note(advised.summary()))) {
                String text = printed(note);
                List<String> sentences = List.of("note: " + advised.summary(), "note: " + fact + "; " + advice);
                assertTrue(sentences.contains(text), text);
            }
            assertEquals(
                    "note: " + fact + "; see --details",
                    printed(kind.note(fact + ", because " + words(random, 100)).advising(words(random, 100))));
            assertTrue(printed(kind.note(words(random, 100)).advising(advice)).endsWith(" ...; see --details"));
            assertEquals("note: ...; see --details", printed(kind.note("x".repeat(500))));
        }
    }

    private static String printed(Note note) {
        String text = BriefNotes.of(List.of(note), 80);
        assertTrue(text.lines().count() <= 2, text);
        return text.replaceAll("\\s+", " ").strip();
    }

    private static String words(Random random, int count) {
        return random.ints(count, 2, 9).mapToObj("w"::repeat).collect(Collectors.joining(" "));
    }
}
