package egoist.sim.changes;

import egoist.sim.network.LatencyModel;
import egoist.sim.network.LinkedPairs;
import egoist.sim.network.Placement;
import egoist.sim.random.SeedStreams;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Gives a delay to the links of a real overlay whose ends were not measured. Without one, such a link would be missing
 * from the baseline, and every policy would get credit for replacing it.
 */
public final class LinkedDelays {
    private final LatencyModel latency;
    private final Placement measured;
    private final List<LinkedPairs.Link> links = new ArrayList<>();
    private final Set<BestChanges.Rows> estimated = new HashSet<>();

    /** Each linked pair of peers, with the smaller id first. */
    private final Set<List<Integer>> linked = new HashSet<>();

    public LinkedDelays(LatencyModel latency, int peers, SeedStreams seeds) {
        this.latency = latency;
        this.measured = latency.place(peers, seeds);
    }

    private boolean isMeasured(int from, int to) {
        return measured.oneWayMicros(from, to, 0) >= 0;
    }

    /**
     * Notes a link between two peers, both of whose directions then get a delay.
     *
     * @param micros the delay that the overlay has announced for it, or -1
     */
    public void add(int from, int to, int micros) {
        linked.add(List.of(Math.min(from, to), Math.max(from, to)));
        links.add(new LinkedPairs.Link(measured.row(from), measured.row(to), micros));
        noteIfUnmeasured(from, to);
        noteIfUnmeasured(to, from);
    }

    /** Notes a link of which only the directions that carry traffic need a delay. */
    public void addUsed(int from, int to, boolean bothWays) {
        if (isMeasured(from, to) && (!bothWays || isMeasured(to, from))) {
            linked.add(List.of(Math.min(from, to), Math.max(from, to)));
        } else {
            add(from, to, -1);
        }
    }

    private void noteIfUnmeasured(int from, int to) {
        if (!isMeasured(from, to)) {
            estimated.add(new BestChanges.Rows(measured.row(from), measured.row(to)));
        }
    }

    /** Returns the directions that have a delay only because of this class. */
    public Set<BestChanges.Rows> estimated() {
        return estimated;
    }

    /** Returns the model with these delays, for the baseline and the other policies alike. */
    public LatencyModel completed() {
        return !links.isEmpty() && latency instanceof LinkedPairs pairs ? pairs.linking(links, linked.size()) : latency;
    }
}
