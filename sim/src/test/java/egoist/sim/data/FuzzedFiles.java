package egoist.sim.data;

import java.nio.file.Path;

/**
 * The reader of measured networks as a fuzzer calls it: the input is a file. It may be refused with a {@link DataException};
 * anything else is a finding. {@link DamagedFilesTest} feeds it.
 */
public final class FuzzedFiles {
    private static final Path NAME = Path.of("fuzzed.csv");

    private FuzzedFiles() {}

    /** What Jazzer calls. */
    public static void fuzzerTestOneInput(byte[] input) {
        read(input, Wanted.LATENCY);
        read(input, Wanted.BANDWIDTH);
    }

    /** Whether the input was understood. */
    static boolean read(byte[] input, Wanted wanted) {
        try {
            Measurements read = Forms.read(DataFile.inMemory(NAME, input), wanted);
            if (read.understood().line().isEmpty() || read.size() < 2) {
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
