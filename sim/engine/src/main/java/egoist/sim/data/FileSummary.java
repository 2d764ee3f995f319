package egoist.sim.data;

import egoist.sim.input.ReadSummary;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The path of a data file, together with a summary of how the simulator interpreted the file, such as its format and
 * unit. The summary is shown to the user, who can then notice a misreading.
 *
 * @param bytes the heap that the file's contents take while a study runs; 0 if that is negligible
 */
public record FileSummary(Path file, ReadSummary understood, long bytes) {
    private static final int MAX_WARNINGS = 10;

    public FileSummary(Path file, ReadSummary understood) {
        this(file, understood, 0);
    }

    /**
     * Condenses the summaries of several files that are snapshots of one network. The result is the first file's
     * summary, together with the distinct warnings of all files.
     */
    public static List<FileSummary> series(List<FileSummary> all) {
        if (all.size() < 2) {
            return all;
        }
        FileSummary first = all.get(0);
        Path last = all.get(all.size() - 1).file;
        ReadSummary read = first.understood;
        List<String> notes = new ArrayList<>(read.notes());
        notes.add("the first of " + all.size() + " snapshots"
                + (last.equals(first.file) ? " in the file" : ", the last being " + last.getFileName()));
        List<String> warnings = all.stream()
                .flatMap(file -> file.understood.warnings().stream())
                .distinct()
                .limit(MAX_WARNINGS)
                .toList();
        return List.of(new FileSummary(
                first.file,
                new ReadSummary(
                        read.format(),
                        read.nodes(),
                        read.names(),
                        read.unit(),
                        read.range(),
                        read.missing(),
                        notes,
                        warnings,
                        read.choices()),
                all.stream().mapToLong(FileSummary::bytes).sum()));
    }

    /** Returns the summary as one line: {@code rtt.csv: matrix, 40 nodes, ...}. */
    public String line() {
        Path name = file.getFileName();
        return (name == null ? file : name) + ": " + understood.line();
    }
}
