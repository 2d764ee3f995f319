package egoist.sim.run.internal;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import egoist.sim.report.internal.ModeTables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Compares the CSV files of a stored run with those of a repetition of that run. The same build of Egoist must write
 * the same bytes. A later build may add columns, but must reproduce the text of every stored field.
 *
 * @param differences a line for each file that is not reproduced
 * @param extended the names of the files that have new columns
 */
public record CsvComparison(List<String> differences, List<String> extended) {
    /** Compares two results folders. */
    public static CsvComparison of(Path stored, Path repeated, boolean sameBuild) throws IOException {
        List<String> differences = new ArrayList<>();
        List<String> extended = new ArrayList<>();
        List<Path> files;
        try (Stream<Path> list = Files.list(repeated)) {
            files = list.filter(path -> path.toString().endsWith(".csv"))
                    .sorted()
                    .toList();
        }
        for (Path now : files) {
            String name = String.valueOf(now.getFileName());
            Path then = stored.resolve(name);
            if (!Files.exists(then)) {
                // Versions up to 0.3 could sweep the mode, but did not compare the modes.
                if (sameBuild || !name.equals(ModeTables.FILE)) {
                    differences.add(name + " is missing");
                }
                continue;
            }
            long offset = Files.mismatch(then, now);
            if (offset >= 0 && sameBuild) {
                differences.add(name + " differs from byte " + offset + " on");
            } else if (offset >= 0) {
                String difference = firstDifference(then, now);
                if (difference.isEmpty()) {
                    extended.add(name);
                } else {
                    differences.add(name + " " + difference);
                }
            }
        }
        return new CsvComparison(differences, extended);
    }

    /**
     * Describes the first field of the stored file that has a different text in the repeated run. Returns an empty
     * text if there is no such field.
     */
    private static String firstDifference(Path stored, Path repeated) throws IOException {
        try (CsvReader<CsvRecord> first = CsvReader.builder().ofCsvRecord(stored);
                CsvReader<CsvRecord> second = CsvReader.builder().ofCsvRecord(repeated)) {
            Iterator<CsvRecord> then = first.iterator();
            Iterator<CsvRecord> now = second.iterator();
            if (!then.hasNext()) {
                return "is empty";
            }
            List<String> header = then.next().getFields();
            List<Integer> columns =
                    header.stream().map(now.next().getFields()::indexOf).toList();
            if (columns.contains(-1)) {
                return "has a column that is not written now: " + header.get(columns.indexOf(-1));
            }
            while (then.hasNext() && now.hasNext()) {
                CsvRecord before = then.next();
                CsvRecord after = now.next();
                for (int i = 0; i < columns.size(); i++) {
                    String field = after.getField(columns.get(i));
                    if (!before.getField(i).equals(field)) {
                        return "differs from line " + before.getStartingLineNumber() + " on: " + header.get(i) + " '"
                                + before.getField(i) + "' then, '" + field + "' now";
                    }
                }
            }
            return then.hasNext() ? "has fewer rows now" : now.hasNext() ? "has more rows now" : "";
        } catch (CsvParseException e) {
            return "is not a valid CSV file: " + e.getMessage();
        }
    }
}
