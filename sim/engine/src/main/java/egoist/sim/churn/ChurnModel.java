package egoist.sim.churn;

import egoist.sim.data.FileSummary;
import egoist.sim.random.SeedStreams;
import java.util.List;

/**
 * Generates churn for a simulation: the times at which peers join and leave the overlay. The events depend on the
 * random seed but not on the peers' behaviour, so all algorithms that are compared with one seed face the same churn.
 */
public interface ChurnModel {
    /**
     * Returns all events before {@code untilMicros} for peers 0 to {@code peers - 1}, sorted by time. All peers are
     * present at the start, except those whose first event is a join.
     */
    List<ChurnEvent> events(int peers, long untilMicros, SeedStreams seeds);

    /** Returns the summary of the model's data file; empty if it has none. */
    default List<FileSummary> data() {
        return List.of();
    }
}
