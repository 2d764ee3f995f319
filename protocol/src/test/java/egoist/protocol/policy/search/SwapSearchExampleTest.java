package egoist.protocol.policy.search;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.BestResponse;
import egoist.protocol.policy.Chooser;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.Surroundings;
import egoist.protocol.policy.WiringCost;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.bestresponse.OptimalWiring;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** Checks the numbers of the five-peer example in the package's comment. */
class SwapSearchExampleTest {
    private final ResidualGraph graph = new ResidualGraph();
    private final LinkSlots links = new LinkSlots();
    private final TargetLengths lengths = new TargetLengths();
    private final CandidateSearch search = new CandidateSearch();

    private static WiringProblem problem(int... neighbours) {
        Overlay overlay = new Overlay(5, 2);
        overlay.add(1, 2, 10);
        overlay.add(2, 1, 20);
        overlay.add(2, 3, 30);
        overlay.add(3, 4, 10);
        overlay.add(4, 1, 20);
        int[] direct = {PathAlgebra.NO_LINK, 10, 15, 20, 35};
        int[] members = {0, 1, 2, 3, 4};
        return new WiringProblem(
                new Chooser(0, 2, PathAlgebra.ADDITIVE),
                Surroundings.of(overlay, direct, members),
                Wiring.of(neighbours),
                0,
                Memory.NONE);
    }

    private void startRound(int... neighbours) {
        WiringProblem problem = problem(neighbours);
        graph.read(problem);
        links.read(problem, new int[0], graph);
        LinkLabels labels = new LinkLabels();
        labels.start(graph, links.count, links.fixed);
        labels.addAll(links.peers, links.count);
        lengths.read(graph, labels, links.count);
        search.open(graph);
        search.start(lengths, links.count);
    }

    private static int[] targets(int[] byPeer) {
        return Arrays.copyOfRange(byPeer, 1, 5);
    }

    private static long cost(int... neighbours) {
        return WiringCost.of(problem(), Wiring.of(neighbours)).sum();
    }

    @Test
    void pathLengthsThroughEachFirstHop() {
        startRound(1, 2);
        HopRows rows = new HopRows();
        rows.open(graph);
        assertArrayEquals(new int[] {10, 20, 50, 60}, targets(rows.row(1)));
        assertArrayEquals(new int[] {35, 15, 45, 55}, targets(rows.row(2)));
        assertArrayEquals(new int[] {50, 60, 20, 30}, targets(rows.row(3)));
        assertArrayEquals(new int[] {55, 65, 95, 35}, targets(rows.row(4)));
    }

    @Test
    void firstRoundReplacesPeerTwoWithPeerThree() {
        startRound(1, 2);
        assertArrayEquals(new int[] {10, 15, 45, 55}, targets(lengths.nearest));
        assertArrayEquals(new int[] {35, 20, 50, 60}, targets(lengths.second));
        assertArrayEquals(new long[] {25, 15}, lengths.lossSum);

        FirstHops firstHops = new FirstHops();
        firstHops.searchBelow(graph, lengths.second);
        assertTrue(firstHops.mayWin(3));
        assertFalse(firstHops.mayWin(4));

        assertEquals(60, search.find(3, 20));
        assertEquals(2, search.found.count);
        search.split();
        assertEquals(50, search.gains.sum);
        assertArrayEquals(new long[] {0, 10}, search.gains.recoveredSum);
        assertEquals(125, cost(1, 2));
        assertEquals(125 - 25, cost(2, 3));
        assertEquals(125 - 45, cost(1, 3));
    }

    @Test
    void secondRoundFindsNoImprovement() {
        startRound(1, 3);
        assertArrayEquals(new int[] {10, 20, 20, 30}, targets(lengths.nearest));
        assertArrayEquals(new int[] {50, 60, 50, 60}, targets(lengths.second));
        assertArrayEquals(new long[] {80, 60}, lengths.lossSum);

        assertEquals(70, search.find(2, 15));
        search.split();
        assertEquals(5, search.gains.sum);
        assertArrayEquals(new long[] {55, 10}, search.gains.recoveredSum);
        assertEquals(80 + 20, cost(2, 3));
        assertEquals(80 + 45, cost(1, 2));
    }

    @Test
    void theLocalOptimumIsTheGlobalOne() {
        assertEquals(Wiring.of(1, 3), new BestResponse().choose(problem(1, 2)));
        assertEquals(Wiring.of(1, 3), new OptimalWiring().choose(problem(1, 2)));
    }
}
