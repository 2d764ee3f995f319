package egoist.sim.measure;

import egoist.protocol.metric.PathAlgebra;

/**
 * Computes the best paths between all pairs of peers in a full mesh, with the Floyd-Warshall algorithm. Its n^3 steps
 * run in a simple integer loop that the JIT compiler vectorises. One Dijkstra search from each peer would take n^3 log
 * n steps.
 */
final class CompleteGraphPaths {
    private CompleteGraphPaths() {}

    /**
     * Turns link costs into path costs, in place. No path is worse than its direct link, so ints suffice.
     *
     * @param costs n rows of n link costs from 0 to {@link PathAlgebra#MAX_LINK_COST}; the diagonal is ignored
     */
    static void close(int[][] costs, PathAlgebra algebra) {
        int n = costs.length;
        for (int i = 0; i < n; i++) {
            costs[i][i] = algebra == PathAlgebra.ADDITIVE ? 0 : Integer.MAX_VALUE;
        }
        for (int via = 0; via < n; via++) {
            for (int from = 0; from < n; from++) {
                if (from != via) {
                    if (algebra == PathAlgebra.ADDITIVE) {
                        relaxSums(costs[from], costs[via], costs[from][via]);
                    } else {
                        relaxWidths(costs[from], costs[via], costs[from][via]);
                    }
                }
            }
        }
    }

    private static void relaxSums(int[] row, int[] viaRow, int toVia) {
        for (int to = 0; to < row.length; to++) {
            row[to] -= positivePart(row[to] - toVia - viaRow[to]);
        }
    }

    private static void relaxWidths(int[] row, int[] viaRow, int toVia) {
        for (int to = 0; to < row.length; to++) {
            int width = toVia - positivePart(toVia - viaRow[to]);
            row[to] += positivePart(width - row[to]);
        }
    }

    /** Returns {@code max(0, value)} in a form that Java 17 vectorises, which it does not for {@link Math#max}. */
    private static int positivePart(int value) {
        return value & ~(value >> 31);
    }
}
