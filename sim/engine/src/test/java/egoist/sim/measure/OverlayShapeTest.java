package egoist.sim.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.sim.network.LinkCosts;
import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OverlayShapeTest {
    private static CostTable network(int[][] costs) {
        return new CostTable(
                new LinkCosts() {
                    @Override
                    public int peers() {
                        return costs.length;
                    }

                    @Override
                    public boolean changes() {
                        return false;
                    }

                    @Override
                    public int cost(int from, int to, long atMicros) {
                        return costs[from][to];
                    }

                    @Override
                    public void row(int from, long atMicros, int[] row) {
                        System.arraycopy(costs[from], 0, row, 0, costs.length);
                    }
                },
                PathAlgebra.ADDITIVE);
    }

    @Test
    void aRingOfFourByHand() {
        int[][] costs = new int[4][4];
        for (int[] row : costs) {
            Arrays.fill(row, 20);
        }
        Overlay ring = new Overlay(4, 1);
        for (int peer = 0; peer < 4; peer++) {
            costs[peer][peer] = PathAlgebra.NO_LINK;
            ring.add(peer, (peer + 1) % 4, 20);
        }
        OverlayShape shape =
                OverlayShape.of(ring, new int[] {0, 1, 2, 3}, network(costs), 0, Integer.MAX_VALUE, SilentPeers.none());
        assertEquals(4, shape.directedLinks());
        assertEquals(0.0, shape.inDegreeDeviation());
        assertEquals(1, shape.inDegreeLargest());
        assertEquals(40.0, shape.pathMean(), "20, 40 and 60");
        assertEquals(60.0, shape.path95());
        assertEquals(2.0, shape.stretchMean());
        assertEquals(3.0, shape.stretch95());
        OverlayShape direct = OverlayShape.of(ring, new int[] {0, 1, 2, 3}, network(costs), 0, 0, SilentPeers.none());
        assertEquals(1.0, direct.stretch95(), "without relays only the links themselves");
    }

    @Test
    void detoursWinAndStarsAreUneven() {
        int[][] costs = {{-1, 10, 10, 10}, {10, -1, 50, 50}, {10, 50, -1, 50}, {10, 50, 50, -1}};
        Overlay star = new Overlay(4, 3);
        for (int leaf = 1; leaf < 4; leaf++) {
            star.add(0, leaf, 10);
            star.add(leaf, 0, 10);
        }
        OverlayShape shape =
                OverlayShape.of(star, new int[] {0, 1, 2, 3}, network(costs), 0, Integer.MAX_VALUE, SilentPeers.none());
        assertEquals(3, shape.inDegreeLargest());
        assertEquals(Math.sqrt(0.75), shape.inDegreeDeviation(), 1e-12);
        assertTrue(shape.stretchMean() < 1, "20 ms by way of the hub instead of 50: " + shape.stretchMean());
    }

    @Test
    void aBestPathThroughASilentPeerDoesNotCount() {
        int[][] costs = {{-1, 10, 50}, {10, -1, 10}, {50, 10, -1}};
        Overlay mesh = new Overlay(3, 2);
        for (int from = 0; from < 3; from++) {
            for (int to : new int[] {(from + 1) % 3, (from + 2) % 3}) {
                mesh.add(from, to, costs[from][to]);
            }
        }
        int[] all = {0, 1, 2};
        BitSet silent = new BitSet();
        silent.set(1);
        for (int relays : new int[] {1, Integer.MAX_VALUE}) {
            OverlayShape shape = OverlayShape.of(mesh, all, network(costs), 0, relays, new SilentPeers(silent, false));
            assertEquals(10.0, shape.pathMean(), "only the pairs with peer 1 remain");
            assertEquals(1.0, shape.stretchMean());
        }
        assertEquals(
                50.0,
                OverlayShape.of(mesh, all, network(costs), 0, 0, new SilentPeers(silent, false))
                        .pathLongest(),
                "no relay is used");
    }

    @Test
    void withoutPathsThereAreNoFigures() {
        OverlayShape shape = OverlayShape.of(
                new Overlay(2, 1),
                new int[] {0, 1},
                network(new int[][] {{-1, 5}, {5, -1}}),
                0,
                Integer.MAX_VALUE,
                SilentPeers.none());
        assertEquals(0, shape.directedLinks());
        assertTrue(Double.isNaN(shape.pathMean()) && Double.isNaN(shape.stretch95()));
    }

    @Test
    void theTailIsThatOfTheWorstPathsUnderEveryMetric() {
        double[] values = IntStream.rangeClosed(1, 100).asDoubleStream().toArray();
        for (PathAlgebra algebra : PathAlgebra.values()) {
            OverlayShape shape = OverlayShape.of(
                    new Overlay(2, 1), new int[] {0, 1}, algebra, new OverlayShape.Paths(values, values, values));
            assertEquals(5, Math.abs(shape.pathLongest() - shape.path95()), "five paths are worse");
            assertEquals(shape.path95(), shape.stretch95());
        }
    }
}
