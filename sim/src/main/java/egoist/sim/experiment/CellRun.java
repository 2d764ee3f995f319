package egoist.sim.experiment;

import egoist.protocol.annotation.Internal;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs one cell. {@link Experiment} is the main implementation.
 *
 * @hidden
 */
@Internal
@FunctionalInterface
public interface CellRun {
    /**
     * Runs the cell to its end.
     *
     * @param stopped polled regularly; once it is true, the run ends and returns null
     * @throws RuntimeException if the cell cannot be run; the message is shown to the user
     */
    @Nullable
    Replication run(Cell cell, BooleanSupplier stopped);
}
