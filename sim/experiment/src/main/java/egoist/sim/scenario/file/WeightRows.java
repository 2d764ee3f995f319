package egoist.sim.scenario.file;

import egoist.sim.data.DataFile;
import egoist.sim.data.FileSummary;
import egoist.sim.data.Table;
import egoist.sim.input.ReadSummary;
import egoist.sim.input.ValueRange;
import egoist.sim.network.PeerResolver;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A table of weights from a user's file, which says how important each destination is to each peer. A row belongs to a
 * sending peer, and a column to a destination. A table with a single row applies to all peers, and so does a file with
 * a single column. If both rows and columns have names, the columns are sorted into the order of the rows.
 *
 * <p>The weights are used in the Maven module {@code protocol}, but that module does no I/O, so the simulator reads the
 * file.
 *
 * @param rows the weights; an entry without a number is 0
 * @param names the name of each column; empty if the file has none
 */
public record WeightRows(Path file, List<double[]> rows, List<String> names) {
    private static final long MAX_NUMBERS = 40_000_000;

    /** Returns the rows of a file as numbers separated by commas. */
    public static List<String> of(String file) {
        return read(Path.of(file)).rows.stream()
                .map(row -> Arrays.stream(row).mapToObj(Double::toString).collect(Collectors.joining(",")))
                .toList();
    }

    /**
     * Reads a table of weights.
     *
     * @throws egoist.sim.input.DataException if the file is missing, too large, or not a table of weights
     */
    public static WeightRows read(Path file) {
        List<double[]> rows = new ArrayList<>();
        List<String> header = List.of();
        List<String> rowNames = new ArrayList<>();
        long numbers = 0;
        DataFile data = DataFile.of(file);
        Numbered numbered = numbered(data);
        try (Table table = new Table(data)) {
            for (Table.Row row = table.next(); row != null; row = table.next()) {
                numbers += row.size();
                if (numbers > MAX_NUMBERS) {
                    throw table.wrong("contains more than " + MAX_NUMBERS + " numbers");
                }
                if (rows.isEmpty()
                        && (row.isHeader()
                                || (numbered == Numbered.BOTH && !row.amount(0).isNumber()))) {
                    header = row.cells();
                    continue;
                }
                boolean named = !row.text(0).isEmpty()
                        && (numbered != Numbered.NONE || !row.amount(0).isNumber())
                        && row.size() > 1;
                double[] weights = weights(row, named ? 1 : 0);
                if (!rows.isEmpty() && weights.length != rows.get(0).length) {
                    throw row.wrong(weights.length + " numbers, but the first row has " + rows.get(0).length);
                }
                rows.add(weights);
                if (named) {
                    rowNames.add(row.text(0));
                }
            }
            WeightRows read = arranged(file, rows, header, rowNames.size() == rows.size() ? rowNames : List.of());
            Set<String> seen = new HashSet<>();
            for (String name : read.names) {
                if (!seen.add(PeerResolver.key(name))) {
                    throw table.wrong("names '" + name + "' twice");
                }
            }
            return read;
        }
    }

    /** Where a table has numbers as the names of nodes. */
    private enum Numbered {
        NONE,
        ROWS,
        BOTH
    }

    /**
     * Recognizes numbers as names where they cannot be weights: in a first row and column that list the same numbers
     * around a corner without one, or in the first of two columns if the table is not square or that column is headed
     * as names.
     */
    private static Numbered numbered(DataFile file) {
        try (Table table = new Table(file)) {
            Table.Row first = table.next();
            if (first == null || first.size() < 2) {
                return Numbered.NONE;
            }
            List<String> column = new ArrayList<>();
            boolean corner = !first.isHeader() && !first.amount(0).isNumber();
            if (!corner && first.size() > 2) {
                return Numbered.NONE;
            }
            for (Table.Row row = table.next(); row != null; row = table.next()) {
                column.add(row.text(0));
            }
            if (corner
                    && column.size() > 1
                    && column.size() == first.size() - 1
                    && Set.copyOf(column).equals(Set.copyOf(first.cells().subList(1, first.size())))) {
                return Numbered.BOTH;
            }
            int rows = column.size() + (first.isHeader() ? 0 : 1);
            return first.size() == 2 && (rows > 2 || first.column("name", "node", "peer", "id") == 0)
                    ? Numbered.ROWS
                    : Numbered.NONE;
        }
    }

    private static double[] weights(Table.Row row, int first) {
        double[] weights = new double[row.size() - first];
        for (int cell = first; cell < row.size(); cell++) {
            double number = row.number(cell);
            if (number < 0) {
                throw row.wrong(cell, "the weight '" + row.text(cell) + "' is negative");
            }
            weights[cell - first] = Double.isNaN(number) ? 0 : number;
        }
        return weights;
    }

    private static WeightRows arranged(Path file, List<double[]> rows, List<String> header, List<String> rowNames) {
        int width = rows.isEmpty() ? 0 : rows.get(0).length;
        if (width == 1 && rows.size() > 1) {
            return new WeightRows(
                    file, List.of(rows.stream().mapToDouble(row -> row[0]).toArray()), rowNames);
        }
        List<String> columns = header.size() < width ? List.of() : header.subList(header.size() - width, header.size());
        if (rowNames.size() != width) {
            return new WeightRows(file, rows, columns);
        }
        int[] order = columns.containsAll(rowNames)
                ? rowNames.stream().mapToInt(columns::indexOf).toArray()
                : IntStream.range(0, width).toArray();
        List<double[]> ordered = rows.stream()
                .map(row ->
                        IntStream.of(order).mapToDouble(column -> row[column]).toArray())
                .toList();
        return new WeightRows(file, ordered, rowNames);
    }

    /** Returns the number of columns. */
    public int entries() {
        return rows.isEmpty() ? 0 : rows.get(0).length;
    }

    /** Describes how the file was read. */
    public FileSummary summary() {
        ValueRange range =
                ValueRange.of(rows.stream().flatMapToDouble(Arrays::stream).toArray(), "");
        return new FileSummary(
                file,
                ReadSummary.ofNodes(
                        "preferences", entries(), names.isEmpty() ? "" : "table", "weights", range, List.of()));
    }
}
