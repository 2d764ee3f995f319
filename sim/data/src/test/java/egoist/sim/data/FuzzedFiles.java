package egoist.sim.data;

import egoist.sim.data.format.FileFormats;
import egoist.sim.input.DataException;
import java.nio.file.Path;

/**
 * The fuzz target for the reader of measured networks, run by {@link DamagedFilesTest}. Any exception other than
 * {@link DataException} is a finding.
 */
public final class FuzzedFiles {
    private static final Path NAME = Path.of("fuzzed.csv");

    private FuzzedFiles() {}

    /** Jazzer's entry point. */
    public static void fuzzerTestOneInput(byte[] input) {
        read(input, ReadOptions.LATENCY);
        read(input, ReadOptions.BANDWIDTH);
    }

    /** Returns whether the input was read rather than rejected. */
    static boolean read(byte[] input, ReadOptions options) {
        try {
            Measurements read = FileFormats.read(DataFile.inMemory(NAME, input), options);
            if (read.summary().line().isEmpty() || read.size() < 2) {
                throw new IllegalStateException("a network of " + read.size() + " nodes");
            }
            return true;
        } catch (DataException e) {
            if (String.valueOf(e.getMessage()).length() > 2_000) {
                throw new IllegalStateException("a message that nobody reads", e);
            }
            return false;
        }
    }
}
