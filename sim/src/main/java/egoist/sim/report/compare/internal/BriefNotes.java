package egoist.sim.report.compare.internal;

import egoist.sim.report.internal.Paragraphs;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Shortens notes to one sentence each, so that they and the answer fit below a table. */
public final class BriefNotes {
    /** The notes below a table. Together with the lines of the answer, they should be no more either. */
    static final int MAX_NOTES = 10;

    private static final String PREFIX = "note: ";
    private static final Pattern DEGREE = Pattern.compile("((?:at )?k = )(\\d+)( .*)");

    /** A share of a policy's links, which differs between the settings of a sweep. */
    private static final Pattern SHARE =
            Pattern.compile("(|.* loses )(\\d{1,3})(?: to (\\d{1,3}))?( % of (?:the|its) links.*)");

    private BriefNotes() {}

    /** Returns as many notes as fit below a table. If they are more, the last line counts the rest. */
    public static String of(List<String> notes, int columns) {
        List<String> lines = lines(notes);
        int shown = lines.size() <= MAX_NOTES ? lines.size() : MAX_NOTES - 1;
        String rest =
                shown == lines.size() ? "" : PREFIX + "--details prints " + (lines.size() - shown) + " more notes\n";
        return Paragraphs.fitted(lines.subList(0, shown), columns) + rest;
    }

    /** Returns a line for the first sentence of each note, which must therefore stand alone. Warnings that differ only in k share one. */
    public static List<String> lines(List<String> notes) {
        Map<String, Set<String>> degrees = new LinkedHashMap<>();
        for (String note : withSharesMerged(notes)) {
            String sentence = note.lines().findFirst().orElse("").replaceFirst("\\.( .*|$)", "");
            Matcher warning = DEGREE.matcher(sentence);
            if (warning.matches()) {
                degrees.computeIfAbsent(warning.group(1) + "\n" + warning.group(3), key -> new LinkedHashSet<>())
                        .add(warning.group(2));
            } else {
                degrees.putIfAbsent(sentence, Set.of());
            }
        }
        return degrees.entrySet().stream()
                .map(each -> PREFIX + each.getKey().replace("\n", String.join(", ", each.getValue())))
                .distinct()
                .toList();
    }

    /** Replaces notes that differ only in a share by one note with the range of the shares. */
    private static List<String> withSharesMerged(List<String> notes) {
        Map<List<String>, SortedSet<Integer>> shares = new LinkedHashMap<>();
        for (String note : notes) {
            Matcher share = SHARE.matcher(note);
            if (share.matches()) {
                Set<Integer> values =
                        shares.computeIfAbsent(List.of(share.group(1), share.group(4)), words -> new TreeSet<>());
                values.add(Integer.valueOf(share.group(2)));
                values.add(Integer.valueOf(share.group(share.group(3) == null ? 2 : 3)));
            } else {
                shares.put(List.of(note), new TreeSet<>());
            }
        }
        return shares.entrySet().stream()
                .map(each -> String.join(range(each.getValue()), each.getKey()))
                .toList();
    }

    private static String range(SortedSet<Integer> values) {
        return values.isEmpty() ? "" : values.first() + (values.size() > 1 ? " to " + values.last() : "");
    }
}
