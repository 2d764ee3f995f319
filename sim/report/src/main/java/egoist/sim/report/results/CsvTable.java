package egoist.sim.report.results;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import egoist.sim.data.SpreadsheetText;
import egoist.sim.report.Treatment;
import egoist.sim.result.ResultColumn;
import egoist.sim.result.StoredHeader;
import egoist.sim.sweep.Point;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads one CSV file of a result folder, and gives the caller each row with its fields by column name. The file may be
 * compressed with gzip. An invalid field is reported with its file, line and column.
 */
final class CsvTable {
    private CsvTable() {}

    /**
     * Returns all rows of a file, or an empty list if the file does not exist.
     *
     * @param axes names of the columns that hold the point of the sweep
     * @throws InvalidResultsException if the file is not valid CSV or {@code parse} rejects a field
     */
    static <T> List<T> read(List<String> axes, Path file, Function<Row, T> parse) {
        List<T> rows = new ArrayList<>();
        forEach(axes, file, row -> rows.add(parse.apply(row)));
        return rows;
    }

    /** Like {@link #read}, but passes each row to {@code reader} instead of keeping it. */
    static void forEach(List<String> axes, Path file, Consumer<Row> reader) {
        if (!Files.exists(file)) {
            return;
        }
        try (InputStream bytes = Files.newInputStream(file);
                CsvReader<CsvRecord> lines = CsvReader.builder()
                        .ofCsvRecord(new InputStreamReader(
                                file.toString().endsWith(".gz")
                                        ? new GZIPInputStream(new BufferedInputStream(bytes))
                                        : bytes,
                                StandardCharsets.UTF_8))) {
            StoredHeader header = null;
            for (CsvRecord line : lines) {
                if (header == null) {
                    header = StoredHeader.of(file, line.getFields(), axes);
                } else {
                    reader.accept(new Row(axes, file, header, line));
                }
            }
        } catch (CsvParseException e) {
            throw new InvalidResultsException(file + " is not a CSV file: " + e.getMessage(), e);
        } catch (IOException | UncheckedIOException e) {
            throw new InvalidResultsException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    /** One row of a CSV file, with access to its fields by column name. */
    static final class Row {
        private final List<String> axes;
        private final Path file;
        private final StoredHeader header;
        private final CsvRecord line;

        private Row(List<String> axes, Path file, StoredHeader header, CsvRecord line) {
            this.axes = axes;
            this.file = file;
            this.header = header;
            this.line = line;
        }

        private Optional<String> field(Map<String, Integer> positions, String column) {
            return Optional.ofNullable(positions.get(column)).map(line::getField);
        }

        String text(String column) {
            return text(header.others(), column);
        }

        private String text(Map<String, Integer> positions, String column) {
            return field(positions, column)
                    .map(SpreadsheetText::read)
                    .orElseThrow(() -> new InvalidResultsException(
                            file + ":" + line.getStartingLineNumber() + ": there is no '" + column
                                    + "'; the columns are " + header.others().keySet()));
        }

        int integer(String column) {
            String text = text(column);
            try {
                return Integer.parseInt(text);
            } catch (NumberFormatException e) {
                throw invalidField(column, text, "a whole number", e);
            }
        }

        /** Returns a field that names one of the peers of the row's simulation. */
        int peer(String column) {
            try {
                return Objects.checkIndex(integer(column), integer("n"));
            } catch (IndexOutOfBoundsException e) {
                throw invalidField(column, text(column), "a peer of the simulation", e);
            }
        }

        /** Returns a field as a number, or NaN if it is empty because the quantity does not apply. */
        double number(String column) {
            String text = text(column);
            return text.isEmpty() ? Double.NaN : parse(column, text);
        }

        /** Returns a field, which is empty if the file lacks the column. */
        String textIfAny(String column) {
            return field(header.others(), column).orElse("");
        }

        /** Returns a field as a number, or NaN if it is empty or the file predates the column. */
        double numberIfAny(String column) {
            String text = textIfAny(column);
            return text.isEmpty() ? Double.NaN : parse(column, text);
        }

        /**
         * Returns the values of the given quantities. The function {@code name} gives each quantity's column in this
         * file.
         */
        Map<ResultColumn, Double> figures(List<ResultColumn> figures, Function<ResultColumn, String> name) {
            Map<ResultColumn, Double> values = new LinkedHashMap<>();
            for (ResultColumn figure : figures) {
                String column = name.apply(figure);
                String flag = field(header.others(), column).orElse("");
                values.put(figure, flag.equals("true") ? 1 : flag.equals("false") ? 0 : numberIfAny(column));
            }
            return values;
        }

        /** Parses a list of links, which is empty if the file predates the column. */
        List<Link> linksIfAny(String column) {
            return field(header.others(), column).isPresent() ? links(column) : List.of();
        }

        /** Checks that the row's peer can have a link to a peer that a field names, and returns the latter. */
        int neighbour(String column, int neighbour) {
            if (neighbour < 0 || neighbour >= integer("n") || neighbour == peer("peer")) {
                throw invalidField(column, Integer.toString(neighbour), "another peer of the simulation", null);
            }
            return neighbour;
        }

        /** Parses links in the notation of {@code rewirings.csv}, such as {@code 3:12.5 17*:40}. */
        List<Link> links(String column) {
            String text = text(column);
            List<Link> links = new ArrayList<>();
            if (text.isEmpty()) {
                return links;
            }
            for (String part : text.split(" ")) {
                int colon = part.indexOf(':');
                String peer = colon < 0 ? part : part.substring(0, colon);
                boolean donated = peer.endsWith("*");
                try {
                    int neighbour = Integer.parseInt(donated ? peer.substring(0, peer.length() - 1) : peer);
                    double cost = colon < 0 ? Double.NaN : Double.parseDouble(part.substring(colon + 1));
                    links.add(new Link(neighbour(column, neighbour), donated, cost));
                } catch (NumberFormatException e) {
                    throw invalidField(column, part, "a link such as 3:12.5 or 17*:40", e);
                }
            }
            return List.copyOf(links);
        }

        Treatment treatment() {
            return new Treatment(text("policy"), integer("k"), integer("n"), text("metric"), point());
        }

        /** Returns the point of the sweep that the row belongs to. */
        Point point() {
            if (axes.isEmpty()) {
                return Point.NONE;
            }
            Map<String, String> values = new LinkedHashMap<>();
            axes.forEach(axis -> values.put(axis, text(header.axes(), axis)));
            return new Point(values);
        }

        private double parse(String column, String text) {
            try {
                return Double.parseDouble(text);
            } catch (NumberFormatException e) {
                throw invalidField(column, text, "a number", e);
            }
        }

        private InvalidResultsException invalidField(
                String column, String text, String expected, @Nullable Exception cause) {
            return new InvalidResultsException(
                    file + ":" + line.getStartingLineNumber() + ": '" + text + "' in column '" + column + "' is not "
                            + expected,
                    cause);
        }
    }
}
