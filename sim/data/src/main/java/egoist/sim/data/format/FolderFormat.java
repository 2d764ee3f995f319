package egoist.sim.data.format;

import egoist.sim.data.DataFile;
import egoist.sim.data.EndRole;
import egoist.sim.data.FileFormat;
import egoist.sim.data.Measurements;
import egoist.sim.data.ReadOptions;
import egoist.sim.data.Selection;
import egoist.sim.data.Table;
import egoist.sim.data.TableBuilder;
import egoist.sim.data.ValueScale;
import egoist.sim.input.DataException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reads network measurements from a folder that has one table for each sender, such as the ping statistics saved from
 * WonderNetwork's website. The file name identifies the sender: {@code AthensPing.csv} has a row for each city that
 * Athens pinged.
 *
 * <p>By default, the first column names the receiver. If a receiver's name starts with the name of a sender, both are
 * the same node. For example, "Athens Greece, Eurasia" is the node Athens.
 */
final class FolderFormat implements FileFormat {
    @Override
    public String id() {
        return "folder";
    }

    @Override
    public String name() {
        return "folder of tables";
    }

    @Override
    public String describes() {
        return "a folder with a table for each sender, named after it, and a row for each receiver, as saved from WonderNetwork";
    }

    @Override
    public Set<String> settings() {
        return Set.of("to", "value", "where");
    }

    @Override
    public boolean recognises(DataFile file) {
        return file.isFolder();
    }

    @Override
    public Measurements read(DataFile folder, ReadOptions options) {
        Map<String, Path> files = new LinkedHashMap<>();
        Map<String, String> names = new HashMap<>();
        for (Path file : folder.isFolder() ? folder.paths() : List.<Path>of()) {
            String fileName = String.valueOf(file.getFileName()).replaceFirst("(?i)\\.gz$", "");
            String sender = fileName.replaceFirst("\\.[^.]*$", "")
                    .replaceFirst("(?i)[-_ ]?(pings?|latency|rtt)$", "")
                    .replaceAll("(?<=\\p{Ll})(?=\\p{Lu})|_", " ");
            if (fileName.matches("(?i).*\\.(csv|tsv|txt|xlsx)") && !key(sender).isEmpty()) {
                files.put(sender, file);
                names.put(key(sender), sender);
            }
        }
        if (files.size() < 2) {
            throw DataException.in(
                    folder.path(),
                    (folder.isFolder() ? "is a directory; a file is needed, or" : "is not a directory with")
                            + " a table for each node in it, such as AthensPing.csv");
        }
        TableBuilder table = new TableBuilder(folder);
        Map<String, String> receivers = new HashMap<>();
        files.forEach((sender, file) -> add(
                DataFile.of(file),
                sender,
                options.selection().to(),
                table,
                text -> receivers.computeIfAbsent(text, unused -> node(text, names)),
                files.keySet()));
        Selection given = options.selection();
        Selection selection = new Selection(
                null, "file", "receiver", given.value(), given.where(), null, given.transpose(), null, null);
        return PairListFormat.read(table.build(), options.with(selection), name());
    }

    private static void add(
            DataFile file,
            String sender,
            @Nullable String to,
            TableBuilder rows,
            UnaryOperator<String> node,
            Set<String> senders) {
        PairTable table = PairTable.open(file, Selection.AUTO);
        List<Column> columns = table.previewColumns();
        Column receiver = to != null
                ? Column.require(file, columns, "to", to)
                : columns.stream()
                        .filter(FolderFormat::namesReceiver)
                        .findFirst()
                        .orElse(columns.get(0));
        if (!table.header.isPresent() && columns.size() > 2) {
            throw DataException.in(file.path(), "has no header that names its columns, such as City,Average");
        }
        try (Table lines = new Table(file)) {
            for (Table.Row row = lines.next(); row != null; row = lines.next()) {
                // A row with only the name of another sender is a lost probe, and not a line of text.
                if (table.isData(row)
                        || (row.line() > table.header.lastLine()
                                && senders.contains(node.apply(row.text(receiver.index))))) {
                    Map<String, String> cells = new LinkedHashMap<>();
                    cells.put("file", sender);
                    cells.put("receiver", node.apply(row.text(receiver.index)));
                    for (Column column : columns) {
                        if (!column.equals(receiver)) {
                            String cell = row.text(column.index);
                            cells.putIfAbsent(
                                    column.displayName(),
                                    column.isNumeric() ? ValueScale.normalize(cell, table.dialect.decimal()) : cell);
                        }
                    }
                    rows.add(cells);
                }
            }
        }
    }

    private static boolean namesReceiver(Column column) {
        EndRole role = EndRole.of(column.heading);
        return role != null && !role.sender() && role.strength() == 0;
    }

    /** Reduces a name to its letters and digits, so that spellings that differ only in spaces or punctuation match. */
    private static String key(String name) {
        return Normalizer.normalize(name, Normalizer.Form.NFC)
                .replaceAll("[^\\p{L}\\p{N}]+", "")
                .toLowerCase(Locale.ROOT);
    }

    /**
     * Returns the longest sender name that matches whole words at the start of the given text. If no sender name
     * matches, returns the text itself.
     */
    private static String node(String text, Map<String, String> senders) {
        for (int end = text.length(); end > 0; end--) {
            boolean inWord = end < text.length()
                    && Character.isLetterOrDigit(text.charAt(end - 1))
                    && (Character.isLowerCase(text.charAt(end)) || Character.isDigit(text.charAt(end)));
            String sender = inWord ? null : senders.get(key(text.substring(0, end)));
            if (sender != null) {
                return sender;
            }
        }
        return text;
    }
}
