package egoist.sim.network;

import egoist.sim.data.FileSummary;
import egoist.sim.random.SeedStreams;
import java.util.List;

/**
 * Places peers on a physical network, which determines the delays between them. Implementations are immutable and
 * thread-safe.
 */
public interface LatencyModel {
    /** Returns the maximum number of peers that the model can place. */
    int maxPeers();

    /**
     * Places peers; the same arguments give the same placement.
     *
     * @param peers 1 to {@link #maxPeers()}
     * @throws IllegalArgumentException if there are more; the message suggests a remedy
     */
    Placement place(int peers, SeedStreams seeds);

    /** Describes which measured nodes receive no peers, and why; empty if all can. */
    default String leftOut() {
        return "";
    }

    /** Returns the time after which the delays repeat, or {@code Long.MAX_VALUE} if they never do. */
    default long lastsMicros() {
        return Long.MAX_VALUE;
    }

    /** Describes how the model's files were read; empty if it has none. */
    default List<FileSummary> data() {
        return List.of();
    }
}
