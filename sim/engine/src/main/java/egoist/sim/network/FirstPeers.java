package egoist.sim.network;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A view of a simulated network that contains only the peers with the lowest ids. Those peers keep their locations and
 * the delays between them.
 *
 * @param peers the number of peers in the view, at most the size of {@code all}
 */
record FirstPeers(Placement all, int peers) implements Placement, Proximity.Indexed {
    @Override
    public @Nullable Proximity proximity(int first) {
        return Proximity.of(all, first);
    }

    @Override
    public int row(int peer) {
        return all.row(peer);
    }

    @Override
    public Place place(int peer) {
        return all.place(peer);
    }

    @Override
    public int oneWayMicros(int from, int to, long atMicros) {
        return all.oneWayMicros(from, to, atMicros);
    }

    @Override
    public boolean isComplete() {
        return all.isComplete();
    }

    @Override
    public boolean changes() {
        return all.changes();
    }

    @Override
    public List<String> notes() {
        return all.notes();
    }
}
