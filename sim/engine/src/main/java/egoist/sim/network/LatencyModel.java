package egoist.sim.network;

import egoist.sim.data.FileSummary;
import egoist.sim.random.SeedStreams;
import java.util.List;

/**
 * A model of the physical network below a simulated overlay. It assigns each peer a position in that network, such as a
 * city or a measured host, and thereby determines the delays between the peers. Implementations are immutable and
 * thread-safe.
 */
public interface LatencyModel {
    /** Returns the maximum number of peers that the model can place. */
    int maxPeers();

    /**
     * Places peers on the network. The same arguments give the same placement.
     *
     * @param peers the number of peers, 1 to {@link #maxPeers()}
     * @throws IllegalArgumentException if there are more peers than the model can place; the message suggests a remedy
     */
    Placement place(int peers, SeedStreams seeds);

    /**
     * Describes the measured nodes on which no peer may be placed, and why. The result is empty if every node is
     * eligible.
     */
    default String leftOut() {
        return "";
    }

    /** Returns the time after which the delays repeat, or {@code Long.MAX_VALUE} if they never do. */
    default long lastsMicros() {
        return Long.MAX_VALUE;
    }

    /** Describes how the model's data files were read. The result is empty if the model reads no file. */
    default List<FileSummary> data() {
        return List.of();
    }
}
