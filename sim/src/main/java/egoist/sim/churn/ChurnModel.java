package egoist.sim.churn;

import egoist.sim.data.FileSummary;
import egoist.sim.random.SeedStreams;
import java.util.List;

/** Generates the joins and departures of peers. All policies that run with the same seed get the same events. */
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
