package egoist.sim.report.compare.internal;

import egoist.sim.report.internal.Paragraphs;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shortens notes to one line each, so that they and the answer fit below a table. */
public final class BriefNotes {
    /** The lines below a table, with those of the answer. */
    static final int MAX_LINES = 10;

    private static final String PREFIX = "note: ";
    private static final String CUT = " ...";
    private static final Pattern DEGREE = Pattern.compile("(Warning: (?:at )?k = )(\\d+)( .*)");

    private BriefNotes() {}

    /** Returns at most the given number of lines. If the notes are more, the last line counts the rest. */
    public static String of(List<String> notes, int room) {
        List<String> lines = lines(notes);
        int shown = lines.size() <= room ? lines.size() : Math.max(0, room - 1);
        String rest =
                shown == lines.size() ? "" : PREFIX + "--details prints " + (lines.size() - shown) + " more notes\n";
        return lines.stream().limit(shown).map(line -> line + "\n").collect(Collectors.joining()) + rest;
    }

    /** Returns as many lines as fit below a table without an answer. */
    public static String of(List<String> notes) {
        return of(notes, MAX_LINES - 2);
    }

    /** Returns a line for the first sentence of each note, which must therefore stand alone. Warnings that differ only in k share one. */
    static List<String> lines(List<String> notes) {
        Map<String, Set<String>> degrees = new LinkedHashMap<>();
        for (String note : notes) {
            String sentence = note.lines().findFirst().orElse("").replaceFirst("\\. .*", ".");
            Matcher warning = DEGREE.matcher(sentence);
            if (warning.matches()) {
                degrees.computeIfAbsent(warning.group(1) + "\n" + warning.group(3), key -> new LinkedHashSet<>())
                        .add(warning.group(2));
            } else {
                degrees.putIfAbsent(sentence, Set.of());
            }
        }
        return degrees.entrySet().stream()
                .map(each -> shortened(PREFIX + each.getKey().replace("\n", String.join(", ", each.getValue()))))
                .distinct()
                .toList();
    }

    private static String shortened(String line) {
        if (line.length() <= Paragraphs.WIDTH) {
            return line;
        }
        String start = line.substring(0, Paragraphs.WIDTH - CUT.length() + 1);
        int clause =
                Stream.of("; ", ", ", " (").mapToInt(start::lastIndexOf).max().orElse(-1);
        return start.substring(0, clause > start.length() / 2 ? clause : start.lastIndexOf(' ')) + CUT;
    }
}
