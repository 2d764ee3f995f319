package egoist.sim.input;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A summary of how a data file was interpreted, such as its format, its unit and the range of its values. The simulator
 * shows the summary and its warnings, so that the user can check that the file was read as intended.
 *
 * @param format the name of the format
 * @param nodes the number of nodes
 * @param names where the node names came from, such as {@code "first row and column"}; empty if there are none
 * @param unit how the numbers were interpreted, such as {@code "round trips in ms"} or {@code "Mbit/s"}
 * @param range the smallest, median and largest value
 * @param missing the share of ordered pairs without a measurement, 0 to 1; NaN if the file does not describe pairs
 * @param notes further facts about the result, such as that one half of a matrix was mirrored
 * @param warnings suspicious findings, each with the setting that resolves it
 * @param choices the columns and rows that were used, and the origin of the unit
 */
public record ReadSummary(
        String format,
        int nodes,
        String names,
        String unit,
        ValueRange range,
        double missing,
        List<String> notes,
        List<String> warnings,
        ReadChoices choices) {
    /** The words in {@link #unit} that say that the file holds one-way delays. */
    public static final String ONE_WAY = "one-way delays";

    public ReadSummary {
        notes = List.copyOf(notes);
        warnings = List.copyOf(warnings);
    }

    /** Creates the summary of a file for which the reader did not have to choose columns, rows or a unit. */
    public ReadSummary(
            String format,
            int nodes,
            String names,
            String unit,
            ValueRange range,
            double missing,
            List<String> notes,
            List<String> warnings) {
        this(format, nodes, names, unit, range, missing, notes, warnings, ReadChoices.NONE);
    }

    /**
     * Creates the summary of a table that describes single nodes rather than pairs, such as their loads or online
     * periods.
     */
    public static ReadSummary ofNodes(
            String format, int nodes, String names, String unit, ValueRange range, List<String> notes) {
        return new ReadSummary(format, nodes, names, unit, range, Double.NaN, notes, List.of());
    }

    public ReadSummary withNames(String origin) {
        return new ReadSummary(format, nodes, origin, unit, range, missing, notes, warnings, choices);
    }

    public ReadSummary withChoices(ReadChoices other) {
        return new ReadSummary(format, nodes, names, unit, range, missing, notes, warnings, other);
    }

    /** Returns a copy with one more note. */
    public ReadSummary noted(String note) {
        List<String> all = new ArrayList<>(notes);
        all.add(note);
        return new ReadSummary(format, nodes, names, unit, range, missing, all, warnings, choices);
    }

    public ReadSummary warned(String warning) {
        List<String> all = new ArrayList<>(warnings);
        all.add(warning);
        return new ReadSummary(format, nodes, names, unit, range, missing, notes, all, choices);
    }

    /** Returns the summary as one line, without the warnings. */
    public String line() {
        StringBuilder line = new StringBuilder();
        line.append(format).append(", ").append(nodes).append(" nodes");
        line.append(names.isEmpty() ? " without names" : ", names from the " + names);
        // The range of delays is always shown as round trips, so that files of both kinds can be compared.
        boolean doubled = unit.contains(ONE_WAY) && !Double.isNaN(range.median());
        line.append(", ")
                .append(unit)
                .append(doubled ? ", as round trips " : ", ")
                .append(range.text());
        if (!Double.isNaN(missing)) {
            line.append(
                    missing == 0
                            ? ", nothing missing"
                            : String.format(Locale.ROOT, ", %.1f %% not measured", 100 * missing));
        }
        choices.clauses().forEach(clause -> line.append("; ").append(clause));
        notes.forEach(note -> line.append("; ").append(note));
        return line.toString();
    }
}
