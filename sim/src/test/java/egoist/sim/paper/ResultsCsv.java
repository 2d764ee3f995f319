package egoist.sim.paper;

import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A table in {@code scenarios/findings/tables}. The last row and the last column are called {@code source}, and
 * together give the {@link ResultSource} of each number; the row's pairs override the column's. A column whose heading
 * ends in {@code (ci95)} holds the intervals of the column before it. Other columns without a source hold labels, or
 * numbers that Egoist did not produce.
 */
record ResultsCsv(String text) implements ResultsFile {
    private static final Pattern NUMBER = Pattern.compile("\\d+(\\.\\d+)?");

    @Override
    public String filled(Function<String, @Nullable Path> folders) throws IOException {
        List<List<String>> rows = new ArrayList<>();
        try (CsvReader<CsvRecord> reader = CsvReader.builder().ofCsvRecord(text)) {
            reader.forEach(row -> rows.add(new ArrayList<>(row.getFields())));
        }
        List<String> headings = rows.get(0);
        List<String> sources = rows.get(rows.size() - 1);
        int last = headings.size() - 1;
        if (!headings.get(last).equals("source") || !sources.get(0).equals("source")) {
            throw new AssertionError("the last row and the last column must be called source: " + headings);
        }
        for (List<String> row : rows.subList(1, rows.size() - 1)) {
            for (int i = 1; i < last; i++) {
                if (!sources.get(i).isEmpty() && NUMBER.matcher(row.get(i)).matches()) {
                    boolean withInterval = headings.get(i + 1).endsWith("(ci95)")
                            && !row.get(i + 1).isEmpty();
                    Optional<ResultSource.Value> value = ResultSource.parse(sources.get(i) + " " + row.get(last))
                            .read(folders, row.get(i), withInterval);
                    if (value.isPresent()) {
                        row.set(i, value.get().mean());
                        if (withInterval) {
                            row.set(i + 1, value.get().interval());
                        }
                    }
                }
            }
        }
        StringWriter table = new StringWriter();
        try (CsvWriter writer =
                CsvWriter.builder().lineDelimiter(LineDelimiter.LF).build(table)) {
            rows.forEach(writer::writeRecord);
        }
        return table.toString();
    }
}
