package egoist.sim.data;

import egoist.sim.input.DataException;
import java.util.List;
import java.util.Set;

/**
 * A reader for one format of files that hold measured delays or bandwidths between network nodes. An implementation can
 * tell whether a file has its format, and converts the file to a matrix ({@link Measurements}).
 */
public interface FileFormat {
    /** Returns the name that summaries show, such as {@code "list of pairs"}. */
    String name();

    /** Returns the short name by which the setting {@code format} selects this format, such as {@code "pairs"}. */
    default String id() {
        return name();
    }

    /** Returns one sentence that describes what files of this format hold and which programs write them. */
    String describes();

    /** Returns which of the settings {@code from}, {@code to}, {@code value}, {@code where} and {@code paths} this format supports. */
    default Set<String> settings() {
        return Set.of();
    }

    /** Returns whether a file has this format, judging by its first part. Does not throw for a file of another format. */
    boolean recognises(DataFile file);

    /** @throws DataException if the file violates the format or is ambiguous */
    Measurements read(DataFile file, ReadOptions options);

    /** Reads all snapshots in a file. A snapshot is one matrix of measurements; most formats hold only one. */
    default List<Measurements> readSeries(DataFile file, ReadOptions options) {
        return List.of(read(file, options));
    }
}
