package egoist.node;

import egoist.node.files.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * The file {@code life} in the data directory, which stores an upper bound on the timestamps that the node has used in
 * announcements. The next run starts its clock above this bound, even if the system clock was set back.
 */
final class IncarnationFile {
    private static final long MARGIN_MICROS = 60_000_000;
    /**
     * Matches a complete timestamp in microseconds since 1970: at least 16 digits, as for any date since 2001. Fewer
     * digits indicate a truncated file.
     */
    private static final String WHOLE = "[0-9]{16,18}";

    private final Path file;

    IncarnationFile(Path dataDirectory) {
        this.file = dataDirectory.resolve("life");
    }

    /** Returns whether the file exists but holds no valid timestamp. */
    boolean isDamaged() throws IOException {
        return Files.exists(file) && !text().matches(WHOLE);
    }

    private String text() throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1).strip();
    }

    /**
     * Returns the earliest time at which this run's clock may start, in microseconds since 1970, or 0 on the first
     * run. If the file is damaged, the bound is derived from its modification time.
     */
    long earliestMicros() throws IOException {
        if (!Files.exists(file)) {
            return 0;
        }
        return isDamaged()
                ? Files.getLastModifiedTime(file).to(TimeUnit.MICROSECONDS) + MARGIN_MICROS
                : Long.parseLong(text()) + 1;
    }

    /** Stores a bound one minute ahead of the clock, so that the node may use timestamps up to that bound. */
    void lived(long nowMicros) throws IOException {
        byte[] text = ((nowMicros + MARGIN_MICROS) + "\n").getBytes(StandardCharsets.US_ASCII);
        DurableFiles.write(file, text, DurableFiles.Readers.OWNER);
    }
}
