package egoist.sim.data;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import egoist.protocol.annotation.Internal;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * Writes a measured network in the plain format: n lines of n comma-separated numbers, which are round trips in ms or
 * bandwidths in Mbit/s, with {@code nan} for unmeasured pairs. Node names go to a file of labels beside it.
 *
 * @hidden
 */
@Internal
public final class PlainForm {
    private PlainForm() {}

    /** Returns the path of the file in which the reader looks for the node names and locations of a matrix file. */
    public static Path labels(Path file) {
        Path name = file.getFileName();
        return file.resolveSibling(String.valueOf(name).replaceFirst("(?i)\\.csv$", "") + ".nodes.csv");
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
        try (Writer out = Files.newBufferedWriter(file, StandardCharsets.UTF_8, StandardOpenOption.CREATE_NEW)) {
            for (int row = 0; row < network.size(); row++) {
                line(network.values()[row], row, quantity, out);
            }
        } catch (IOException e) {
            if (named) {
                Files.delete(labels);
            }
            throw e;
        }
        return named ? List.of(file, labels) : List.of(file);
    }

    private static void line(int[] values, int row, Quantity quantity, Writer out) throws IOException {
        for (int column = 0; column < values.length; column++) {
            out.write(column == 0 ? "" : ",");
            int value = values[column];
            out.write(column == row ? "0" : value < 0 ? "nan" : number(value, quantity));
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
