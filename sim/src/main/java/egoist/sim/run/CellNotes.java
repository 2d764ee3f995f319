package egoist.sim.run;

import egoist.sim.experiment.Cell;
import egoist.sim.result.internal.Limit;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Collects the notes of all cells for the answer. Notes of one policy at one point that differ only in their numbers, as
 * those of several seeds do, become one note with ranges. The result does not depend on the order of the cells.
 */
final class CellNotes {
    /** A number that is not part of a name. */
    private static final Pattern NUMBER = Pattern.compile("(?<![^ (])[0-9]+(\\.[0-9]+)?(?![^ ,;)])");

    /** @param words the text around the numbers */
    private record Kind(Point point, String policy, List<String> words) {}

    private final Map<Kind, Set<String>> notes = new HashMap<>();

    void add(Cell cell, List<String> ofCell) {
        for (String note : ofCell) {
            Kind kind = new Kind(cell.point(), cell.label(), List.of(NUMBER.split(note, -1)));
            notes.computeIfAbsent(kind, key -> new TreeSet<>()).add(note);
        }
    }

    void clear() {
        notes.clear();
    }

    /** Returns each note once, with the points at which it applies, in alphabetical order. */
    List<Limit> limits() {
        Map<String, Set<String>> points = new TreeMap<>();
        notes.forEach((kind, alike) -> points.computeIfAbsent(merged(kind.words, alike), key -> new TreeSet<>())
                .add(kind.point.toString()));
        List<Limit> limits = new ArrayList<>();
        points.forEach((note, at) -> limits.add(new Limit(note, "", List.copyOf(at))));
        return limits;
    }

    private static String merged(List<String> words, Set<String> alike) {
        List<List<String>> numbers = alike.stream()
                .map(note ->
                        NUMBER.matcher(note).results().map(MatchResult::group).toList())
                .toList();
        StringBuilder text = new StringBuilder(words.get(0));
        for (int i = 1; i < words.size(); i++) {
            TreeSet<String> values = new TreeSet<>(Comparator.comparingDouble(Double::parseDouble));
            for (List<String> ofNote : numbers) {
                values.add(ofNote.get(i - 1));
            }
            text.append(values.first())
                    .append(values.size() > 1 ? " to " + values.last() : "")
                    .append(words.get(i));
        }
        return text.toString();
    }
}
