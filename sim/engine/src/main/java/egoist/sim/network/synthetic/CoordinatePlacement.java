package egoist.sim.network.synthetic;

import egoist.protocol.metric.PathAlgebra;
import egoist.sim.network.AccessLinks;
import egoist.sim.network.Nodes;
import egoist.sim.network.Placement;
import egoist.sim.network.Proximity;
import org.jspecify.annotations.Nullable;

/**
 * A simulated network in which each peer is a point in Euclidean space. The delay between two peers is the distance
 * between their points, plus the delay of each peer's access link. Delays are computed on demand, so memory use is
 * linear in the number of peers.
 */
public final class CoordinatePlacement implements Placement, Proximity.Indexed, Nodes.Source, AccessLinks {
    private final double[][] axes;
    private final int[] accessMicros;
    private final int @Nullable [] rows;
    private final Nodes nodes;

    /**
     * Creates a placement.
     *
     * @param axes coordinates in one-way microseconds, {@code axes[dimension][peer]}
     * @param accessMicros the one-way delay between each peer and its point
     * @param rows the row of the data file for each peer; null to use the peer's id
     */
    public CoordinatePlacement(double[][] axes, int[] accessMicros, int @Nullable [] rows, Nodes nodes) {
        this.axes = axes;
        this.accessMicros = accessMicros;
        this.rows = rows;
        this.nodes = nodes;
    }

    @Override
    public int peers() {
        return accessMicros.length;
    }

    @Override
    public int row(int peer) {
        return rows == null ? peer : rows[peer];
    }

    @Override
    public int oneWayMicros(int from, int to, long atMicros) {
        if (from == to) {
            return 0;
        }
        double square = 0;
        for (double[] axis : axes) {
            double difference = axis[from] - axis[to];
            square += difference * difference;
        }
        // sqrt is correctly rounded by IEEE 754, so this is the same on every machine.
        long micros = Math.round(Math.sqrt(square)) + accessMicros[from] + accessMicros[to];
        return (int) Math.max(1, Math.min(micros, PathAlgebra.MAX_LINK_COST));
    }

    @Override
    public Placement withAccess(int[] micros) {
        return new CoordinatePlacement(axes, AccessLinks.replaced(accessMicros, micros), rows, nodes);
    }

    @Override
    public boolean isComplete() {
        return true;
    }

    @Override
    public Proximity proximity(int peers) {
        return new Proximity.ByAxis(peers, axes[0]);
    }

    @Override
    public Nodes nodes() {
        return nodes;
    }
}
