package egoist.sim.data.format;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import egoist.sim.data.DataFile;
import egoist.sim.data.Measurements;
import egoist.sim.data.Mirror;
import egoist.sim.data.NodeLabels;
import egoist.sim.data.Quantity;
import egoist.sim.data.ReadOptions;
import egoist.sim.data.Selection;
import egoist.sim.data.SpreadsheetText;
import egoist.sim.data.Statistic;
import egoist.sim.data.Unit;
import egoist.sim.input.DataException;
import egoist.sim.input.Node;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * Writes network measurements as a plain CSV matrix: n lines of n numbers for n nodes. The numbers are round-trip times
 * in ms or bandwidths in Mbit/s, and {@code nan} marks a pair that was not measured. Node names and locations are
 * written to a second file in the same folder.
 */
public final class PlainFormat {
    /**
     * A first line that turns off detection when the file is read. It is written only if some numbers would otherwise
     * be mistaken for placeholders or names, or their unit would be doubted.
     */
    private static final String EXACT = "# Egoist plain format: every number is a measurement\n";

    private PlainFormat() {}

    /** Returns the path of the file in which the reader looks for the node names and locations of a matrix file. */
    static Path labels(Path file) {
        Path name = file.getFileName();
        return file.resolveSibling(String.valueOf(name).replaceFirst(NodeLabels.EXTENSION, "") + ".nodes.csv");
    }

    /**
     * Writes the matrix, and its labels if the nodes have names.
     *
     * @return the files written
     * @throws java.nio.file.FileAlreadyExistsException if one of the files exists, in which case neither is changed
     */
    public static List<Path> write(Measurements network, Quantity quantity, Path file) throws IOException {
        Path labels = labels(file);
        boolean named = network.nodes().stream().anyMatch(node -> !node.name().isEmpty());
        if (named) {
            try (CsvWriter out = CsvWriter.builder()
                    .lineDelimiter(LineDelimiter.LF)
                    .build(labels, StandardCharsets.UTF_8, StandardOpenOption.CREATE_NEW)) {
                out.writeRecord("index", "name", "lat", "lon");
                for (int row = 0; row < network.size(); row++) {
                    Node node = network.nodes().get(row);
                    out.writeRecord(
                            Integer.toString(row),
                            SpreadsheetText.of(node.name()),
                            node.located() ? Double.toString(node.latitude()) : "",
                            node.located() ? Double.toString(node.longitude()) : "");
                }
            }
        }
        try {
            matrix(network, quantity, file, "", StandardOpenOption.CREATE_NEW);
            if (!readsBack(network, quantity, file)) {
                matrix(network, quantity, file, EXACT, StandardOpenOption.TRUNCATE_EXISTING);
            }
        } catch (IOException e) {
            if (named) {
                Files.delete(labels);
            }
            throw e;
        }
        return named ? List.of(file, labels) : List.of(file);
    }

    private static void matrix(Measurements network, Quantity quantity, Path file, String comment, OpenOption option)
            throws IOException {
        try (Writer out = Files.newBufferedWriter(file, StandardCharsets.UTF_8, option)) {
            out.write(comment);
            for (int row = 0; row < network.size(); row++) {
                line(network, row, quantity, out);
            }
        }
    }

    private static boolean readsBack(Measurements network, Quantity quantity, Path file) {
        try {
            Measurements read = FileFormats.read(
                    DataFile.of(file), new ReadOptions(quantity, null, null, Statistic.MEDIAN, null, null));
            return Arrays.deepEquals(read.values(), network.values())
                    && Arrays.equals(read.diagonal(), network.diagonal());
        } catch (DataException e) {
            return false;
        }
    }

    /** Returns the settings for a file: if it starts with {@link #EXACT}, nothing is left to detection. */
    static ReadOptions settings(DataFile file, ReadOptions given) {
        if (!file.beginning().startsWith(EXACT)) {
            return given;
        }
        Selection selection = given.selection();
        return new ReadOptions(
                given.quantity(),
                Objects.requireNonNullElse(
                        given.unit(), given.quantity() == Quantity.BANDWIDTH ? Unit.MEGABITS : Unit.MILLISECONDS),
                given.kind(),
                given.statistic(),
                Objects.requireNonNullElse(given.missing(), Double.NaN),
                Objects.requireNonNullElse(given.named(), false),
                selection.equals(Selection.AUTO) ? selection.withFormat("matrix") : selection,
                given.mirror() == Mirror.AUTO ? Mirror.NEVER : given.mirror());
    }

    private static void line(Measurements network, int row, Quantity quantity, Writer out) throws IOException {
        int[] values = network.values()[row];
        for (int column = 0; column < values.length; column++) {
            out.write(column == 0 ? "" : ",");
            int value = column == row ? network.diagonal()[row] : values[column];
            out.write(value < 0 ? "nan" : number(value, quantity));
        }
        out.write('\n');
    }

    /** Formats a value exactly. Stored values have at most three decimals in the display unit. */
    private static String number(int value, Quantity quantity) {
        long thousandths = Math.round(value * 1_000.0 / quantity.displayFactor());
        String text = Long.toString(thousandths / 1_000);
        long rest = thousandths % 1_000;
        return rest == 0
                ? text
                : text + "." + Long.toString(1_000 + rest).substring(1).replaceFirst("0+$", "");
    }
}
