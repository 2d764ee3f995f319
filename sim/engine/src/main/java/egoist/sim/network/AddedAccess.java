package egoist.sim.network;

import egoist.protocol.metric.PathAlgebra;
import java.util.List;

/**
 * Wraps a simulated network to give each peer an access delay, which is the delay of the peer's last-mile link. The
 * delay between two peers is then their delay in the wrapped network plus both of their access delays.
 *
 * @param access the one-way delay at each peer's end of its links, in microseconds
 */
public record AddedAccess(Placement core, int[] access) implements Placement, Nodes.Source {
    /** See {@link NetworkInstance#withAccess}. */
    public static Placement to(Placement core, int[] micros) {
        return new AddedAccess(core, AccessLinks.replaced(new int[core.peers()], micros));
    }

    @Override
    public Nodes nodes() {
        return core instanceof Nodes.Source source ? source.nodes() : Nodes.NONE;
    }

    @Override
    public int peers() {
        return core.peers();
    }

    @Override
    public int row(int peer) {
        return core.row(peer);
    }

    @Override
    public Place place(int peer) {
        return core.place(peer);
    }

    @Override
    public int oneWayMicros(int from, int to, long atMicros) {
        int micros = core.oneWayMicros(from, to, atMicros);
        return from == to || micros == PathAlgebra.NO_LINK
                ? micros
                : (int) Math.min((long) micros + access[from] + access[to], PathAlgebra.MAX_LINK_COST);
    }

    @Override
    public boolean isComplete() {
        return core.isComplete();
    }

    @Override
    public boolean changes() {
        return core.changes();
    }

    @Override
    public List<String> notes() {
        return core.notes();
    }
}
