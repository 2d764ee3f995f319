package egoist.sim.report.compare;

import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.node.NullNode;

/**
 * Formats the lines below a ranking table that say what the faults injected into the simulations did, such as
 * {@code faults[0]: at 10m, 6 of 20 peers crashed}.
 */
public final class FaultLines {
    private static final int MAX_LINES = 4;

    private final List<Note> effects;

    public FaultLines(ComparisonResult result) {
        this.effects = result.limits().stream()
                .filter(note -> note.kind() == NoteKind.FAULT_EFFECT)
                .toList();
    }

    /** Returns a line for each fault. A number that differs between seeds or points of the sweep becomes a range. */
    public List<String> all() {
        Set<String> points =
                effects.stream().flatMap(note -> note.scope().points().stream()).collect(Collectors.toSet());
        return Note.merged(effects).stream()
                .map(note -> note.summary() + where(note.scope().points(), points.size()))
                .toList();
    }

    private static String where(List<String> own, int points) {
        if (own.size() == points) {
            return "";
        }
        return own.size() == 1
                ? ", with " + own.get(0)
                : ", at " + own.size() + " of " + points + " points of the sweep";
    }

    /** Returns a few lines. A long list keeps its first and its last fault, and counts the others. */
    public List<String> brief() {
        List<String> lines = new ArrayList<>(all());
        if (lines.size() > MAX_LINES) {
            List<String> middle = lines.subList(MAX_LINES - 2, lines.size() - 1);
            String rest = "... " + middle.size() + " more, which --details lists";
            middle.clear();
            middle.add(rest);
        }
        return lines;
    }

    /** Returns an object for each fault at each point, with the least and the greatest number of peers that it hit, if known. */
    List<Map<String, Object>> json() {
        return effects.stream()
                .<Map<String, Object>>map(note -> {
                    List<Integer> counts = note.statement().numbers();
                    Map<String, Object> fields = new TreeMap<>();
                    fields.put("text", note.summary());
                    fields.put("point", String.join("", note.scope().points()));
                    fields.put("min_peers", counts.isEmpty() ? NullNode.getInstance() : Collections.min(counts));
                    fields.put("max_peers", counts.isEmpty() ? NullNode.getInstance() : Collections.max(counts));
                    return fields;
                })
                .toList();
    }
}
