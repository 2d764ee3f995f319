package egoist.sim.network.model;

import egoist.sim.network.AccessLinks;
import egoist.sim.network.Nodes;
import egoist.sim.network.Place;
import egoist.sim.network.Placement;
import egoist.sim.network.Proximity;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The peers of a user's table on a matrix of delays. Each peer is a node of its own, under its name in the table, although
 * it shares its row of the matrix with others.
 */
record TablePlacement(MatrixPlacement delays, Nodes nodes)
        implements Placement, Proximity.Indexed, Nodes.Source, AccessLinks {

    @Override
    public int peers() {
        return delays.peers();
    }

    @Override
    public Place place(int peer) {
        return nodes.places().get(peer);
    }

    @Override
    public int oneWayMicros(int from, int to, long atMicros) {
        return delays.oneWayMicros(from, to, atMicros);
    }

    @Override
    public void row(int from, long atMicros, int[] micros) {
        delays.row(from, atMicros, micros);
    }

    @Override
    public boolean isComplete() {
        return delays.isComplete();
    }

    @Override
    public boolean changes() {
        return delays.changes();
    }

    @Override
    public List<String> notes() {
        return delays.notes();
    }

    @Override
    public Placement withAccess(int[] micros) {
        return new TablePlacement((MatrixPlacement) delays.withAccess(micros), nodes);
    }

    @Override
    public @Nullable Proximity proximity(int peers) {
        return delays.proximity(peers);
    }
}
