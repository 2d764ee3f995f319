package egoist.sim.report.results;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if the files in a result folder of the simulator are missing or invalid. The message names the file and, where
 * known, the line and column.
 */
public final class InvalidResultsException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public InvalidResultsException(String message) {
        super(message);
    }

    InvalidResultsException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
