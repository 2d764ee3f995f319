package egoist.sim.data;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * What a reader took a file for, so that a person can see whether it is right.
 *
 * @param form name of the form
 * @param nodes how many
 * @param names where the names of the nodes are from, such as {@code "first row and column"}; empty if they have none
 * @param unit the numbers as they were taken, such as {@code "round trips in ms"} or {@code "Mbit/s"}
 * @param spread smallest, median and largest value
 * @param missing share of ordered pairs without a measurement, 0 to 1; NaN where pairs are not what was measured
 * @param notes what else a reader of the results should know, such as that one half was mirrored
 * @param warnings what is odd, each with the setting that mends it
 */
public record Understood(
        String form,
        int nodes,
        String names,
        String unit,
        Spread spread,
        double missing,
        List<String> notes,
        List<String> warnings) {

    public Understood {
        notes = List.copyOf(notes);
        warnings = List.copyOf(warnings);
    }

    /** Of a table that says something of nodes, not of pairs: loads, sessions, places. */
    public static Understood ofNodes(
            String form, int nodes, String names, String unit, Spread spread, List<String> notes) {
        return new Understood(form, nodes, names, unit, spread, Double.NaN, notes, List.of());
    }

    /** The same of a network whose names are from elsewhere. */
    Understood named(String source) {
        return new Understood(form, nodes, source, unit, spread, missing, notes, warnings);
    }

    /** The same with one more note. */
    public Understood noted(String note) {
        List<String> all = new ArrayList<>(notes);
        all.add(note);
        return new Understood(form, nodes, names, unit, spread, missing, all, warnings);
    }

    /** One line, without the warnings. */
    public String line() {
        StringBuilder line = new StringBuilder();
        line.append(form).append(", ").append(nodes).append(" nodes");
        line.append(names.isEmpty() ? " without names" : ", names from the " + names);
        line.append(", ").append(unit).append(", ").append(spread.text());
        if (!Double.isNaN(missing)) {
            line.append(
                    missing == 0
                            ? ", nothing missing"
                            : String.format(Locale.ROOT, ", %.1f %% not measured", 100 * missing));
        }
        notes.forEach(note -> line.append("; ").append(note));
        return line.toString();
    }
}
