package egoist.sim.input;

import egoist.config.ErrorWording;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Records how a data file was interpreted: which format was used, which columns were read, where the unit came from,
 * and what was left out. These facts are shown to the user. A string is empty if the file's format leaves nothing to
 * choose.
 *
 * @param format the value of the setting {@code format} that selects the format
 * @param from where the senders were taken from, such as a column's heading or {@code rows}
 * @param to where the receivers were taken from
 * @param value where the measurements were taken from
 * @param unitOrigin where the unit came from, such as {@code "the heading"}
 * @param rowsLeftOut a count and a reason for each group of unused rows, such as {@code "2 lost probes"}
 * @param columnsLeftOut the headings of unused columns
 * @param nodesLeftOut the nodes that the file has but the matrix lacks, and that other files may name
 * @param estimates the shares of the delays that were not in the file
 */
public record ReadChoices(
        String format,
        String from,
        String to,
        String value,
        String unitOrigin,
        List<String> rowsLeftOut,
        List<String> columnsLeftOut,
        List<Node> nodesLeftOut,
        List<Estimate> estimates) {
    /** No choices were made: the format of the file fixes the meaning of its columns. */
    public static final ReadChoices NONE =
            new ReadChoices("", "", "", "", "", List.of(), List.of(), List.of(), List.of());

    private static final int MAX_COLUMNS_SHOWN = 12;

    public ReadChoices {
        rowsLeftOut = List.copyOf(rowsLeftOut);
        columnsLeftOut = List.copyOf(columnsLeftOut);
    }

    public ReadChoices withFormat(String id) {
        return new ReadChoices(id, from, to, value, unitOrigin, rowsLeftOut, columnsLeftOut, nodesLeftOut, estimates);
    }

    public ReadChoices withColumns(String sender, String receiver, String measurement) {
        return new ReadChoices(
                format,
                sender,
                receiver,
                measurement,
                unitOrigin,
                rowsLeftOut,
                columnsLeftOut,
                nodesLeftOut,
                estimates);
    }

    public ReadChoices withUnitOrigin(String origin) {
        return new ReadChoices(format, from, to, value, origin, rowsLeftOut, columnsLeftOut, nodesLeftOut, estimates);
    }

    public ReadChoices withoutNodes(List<Node> nodes) {
        return new ReadChoices(format, from, to, value, unitOrigin, rowsLeftOut, columnsLeftOut, nodes, estimates);
    }

    /** Returns a copy with a further estimate, unless nothing was estimated. */
    public ReadChoices withEstimate(Estimate more) {
        return more.estimated() == 0
                ? this
                : new ReadChoices(
                        format,
                        from,
                        to,
                        value,
                        unitOrigin,
                        rowsLeftOut,
                        columnsLeftOut,
                        nodesLeftOut,
                        Stream.concat(estimates.stream(), Stream.of(more)).toList());
    }

    /** Returns a copy with further unused rows and columns. */
    public ReadChoices withLeftOut(List<String> rows, List<String> columns) {
        return new ReadChoices(
                format,
                from,
                to,
                value,
                unitOrigin,
                Stream.concat(rowsLeftOut.stream(), rows.stream()).toList(),
                Stream.concat(columnsLeftOut.stream(), columns.stream()).toList(),
                nodesLeftOut,
                estimates);
    }

    /** Returns the phrases that describe the reader's choices in the one-line summary of a file. */
    List<String> clauses() {
        List<String> clauses = new ArrayList<>();
        if (!from.isEmpty()) {
            clauses.add("from: " + from + ", to: " + to + (value.isEmpty() ? "" : ", value: " + value));
        }
        if (!unitOrigin.isEmpty()) {
            clauses.add("unit from " + unitOrigin);
        }
        if (!rowsLeftOut.isEmpty()) {
            clauses.add("rows left out: " + String.join(", ", rowsLeftOut));
        }
        if (!columnsLeftOut.isEmpty()) {
            clauses.add("columns left out: " + ErrorWording.list(columnsLeftOut, MAX_COLUMNS_SHOWN));
        }
        return clauses;
    }
}
