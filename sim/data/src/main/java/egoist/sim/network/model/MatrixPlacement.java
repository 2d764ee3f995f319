package egoist.sim.network.model;

import egoist.protocol.metric.PathAlgebra;
import egoist.sim.network.AccessLinks;
import egoist.sim.network.AddedAccess;
import egoist.sim.network.Nodes;
import egoist.sim.network.Place;
import egoist.sim.network.Placement;
import egoist.sim.network.Proximity;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A simulated network in which each peer is assigned to one host of a delay matrix, or of a time series of such
 * matrices. The delay between two peers is looked up in the matrix, which is shared rather than copied. Optionally, the
 * delay of each peer's access link is added.
 */
final class MatrixPlacement implements Placement, Proximity.Indexed, Nodes.Source, AccessLinks {
    /** A time series of matrices: how long each applies, and whether the series repeats after the last. */
    record Series(List<Matrix> matrices, long periodMicros, boolean repeats) {
        /** Returns a series with a single matrix that never changes. */
        static Series of(Matrix matrix) {
            return new Series(List.of(matrix), Long.MAX_VALUE, false);
        }

        Matrix at(long atMicros) {
            if (matrices.size() == 1) {
                return matrices.get(0);
            }
            long step = Math.max(0, atMicros) / periodMicros;
            long last = matrices.size() - 1L;
            return matrices.get((int) (repeats ? step % (last + 1) : Math.min(step, last)));
        }
    }

    private final Series series;
    private final int[] rows;
    private final int @Nullable [] accessMicros;
    private final Nodes nodes;
    private final List<String> notes;
    private final boolean complete;

    /**
     * Creates a placement.
     *
     * @param rows the row of each peer
     * @param accessMicros the one-way delay between each peer and its row's node, added at both ends; null for none
     */
    MatrixPlacement(Series series, int[] rows, int @Nullable [] accessMicros, Nodes nodes, List<String> notes) {
        this.series = series;
        this.rows = rows;
        this.accessMicros = accessMicros;
        this.nodes = nodes;
        this.notes = notes;
        int[] used = Arrays.stream(rows).distinct().toArray();
        this.complete = series.matrices().stream().allMatch(matrix -> hasAllPairs(matrix, used, accessMicros != null));
    }

    /** @param shared whether two peers may be on the same row */
    private static boolean hasAllPairs(Matrix matrix, int[] used, boolean shared) {
        for (int from : used) {
            int[] measured = matrix.row(from);
            for (int to : used) {
                if (from == to
                        ? shared && matrix.diagonal(from) == PathAlgebra.NO_LINK
                        : measured[to] == PathAlgebra.NO_LINK) {
                    return false;
                }
            }
        }
        return true;
    }

    @Override
    public int peers() {
        return rows.length;
    }

    @Override
    public boolean isComplete() {
        return complete;
    }

    @Override
    public boolean changes() {
        return series.matrices().size() > 1;
    }

    @Override
    public int row(int peer) {
        return rows[peer];
    }

    @Override
    public Place place(int peer) {
        return rows[peer] < nodes.places().size() ? nodes.places().get(rows[peer]) : Place.UNKNOWN;
    }

    @Override
    public Nodes nodes() {
        return nodes;
    }

    @Override
    public int oneWayMicros(int from, int to, long atMicros) {
        return from == to ? 0 : delay(series.at(atMicros).row(rows[from]), from, to);
    }

    @Override
    public void row(int from, long atMicros, int[] delays) {
        int[] measured = series.at(atMicros).row(rows[from]);
        for (int to = 0; to < rows.length; to++) {
            delays[to] = delay(measured, from, to);
        }
        delays[from] = 0;
    }

    private int delay(int[] measured, int from, int to) {
        int core = measured[rows[to]];
        if (accessMicros == null) {
            return core;
        }
        if (rows[from] == rows[to]) {
            // The delay within a node is that of the first matrix at all times.
            core = series.matrices().get(0).diagonal(rows[from]);
        }
        return core == PathAlgebra.NO_LINK
                ? PathAlgebra.NO_LINK
                : Math.max(1, Math.min(core + accessMicros[from] + accessMicros[to], PathAlgebra.MAX_LINK_COST));
    }

    @Override
    public Placement withAccess(int[] micros) {
        return accessMicros == null
                ? AddedAccess.to(this, micros)
                : new MatrixPlacement(series, rows, AccessLinks.replaced(accessMicros, micros), nodes, notes);
    }

    @Override
    public @Nullable Proximity proximity(int peers) {
        Matrix matrix = series.at(0);
        return accessMicros == null
                ? null
                : new Proximity.BySite(
                        peers,
                        rows,
                        accessMicros,
                        matrix.size(),
                        (a, b) -> a == b ? matrix.diagonal(a) : matrix.value(a, b));
    }

    @Override
    public List<String> notes() {
        return notes;
    }
}
