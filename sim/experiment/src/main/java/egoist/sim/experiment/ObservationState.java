package egoist.sim.experiment;

import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.sim.game.EpochSample;
import egoist.sim.harness.Traffic;
import egoist.sim.history.HistoryWriter;
import egoist.sim.measure.MissingPaths;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds the measurements that {@link Observations} has collected so far in a running simulation, such as the samples of
 * path costs and the counts of changed links. The data are in a class of their own so that a checkpoint can save them
 * together with the simulator. A resumed simulation then reports the same results as an uninterrupted one.
 */
final class ObservationState {
    final List<EpochSample> samples = new ArrayList<>();
    /** The traffic sent up to the end of the warm-up. */
    Traffic warmup = new Traffic();
    /** The number of messages delivered by the end of the warm-up. */
    long warmupMessages;
    /**
     * The number of links that peers gave up to the ring that keeps the overlay connected, summed over the samples
     * after the warm-up.
     */
    long donatedLinks;
    /** The number of links that peers opened, summed over the same samples. */
    long openedLinks;

    /** The changes of links after the warm-up. */
    final EpochRewirings rewirings;

    /** The missing paths of all checks so far; null before the first that had two peers. */
    @Nullable
    MissingPaths missing;

    /** The number of those checks. */
    long checks;

    /** The number of online peers, summed over all checks after the warm-up. */
    long presentSum;

    /** The missing paths around the timed faults; empty without such faults. */
    final OutageSeries outages = new OutageSeries();

    /** Whether every user's policy has left its random start. A resumed run has new instances of them, which do not know. */
    boolean leftRandomStart;
    /** The size of the file of the history at the last checkpoint. */
    HistoryWriter.Sizes historyBytes = new HistoryWriter.Sizes(0, 0, 0);
    /** What the policies have recorded; null before the first checkpoint. */
    @Nullable
    RecordStatistics records;

    /** The wirings, the overlay and the online peers at the last sample. */
    Wiring[] wirings;

    Overlay overlay;
    BitSet online = new BitSet();
    /**
     * The routing efficiency that peers achieve when each routes by its own, possibly outdated, knowledge of the
     * overlay; null if it was not requested.
     */
    @Nullable
    RoutingViews views;
    /** The costs of misbehaving and of honest peers. */
    final MisbehaviourCosts misled = new MisbehaviourCosts();

    ObservationState(int peers, EpochRewirings rewirings) {
        this.rewirings = rewirings;
        this.wirings = new Wiring[peers];
        Arrays.fill(wirings, Wiring.EMPTY);
        this.overlay = new Overlay(peers, 1);
    }
}
