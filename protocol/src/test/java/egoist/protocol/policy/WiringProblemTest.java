package egoist.protocol.policy;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WiringProblemTest {
    private static final int PEERS = 4;

    private final List<Consumer<WiringProblem>> searches = List.of(
            new BestResponse()::choose,
            new BestResponse().bothWays()::choose,
            problem -> WiringCost.of(problem, Wiring.of(PEERS - 1)));

    /** Returns a problem of four members whose arguments have the given sizes. */
    private static WiringProblem problem(int overlay, int linkCosts, int weights) {
        return new WiringProblem(
                new Chooser(
                        0,
                        2,
                        PathAlgebra.ADDITIVE,
                        IntStream.rangeClosed(1, weights).toArray()),
                Surroundings.of(
                        new Overlay(overlay, 1),
                        IntStream.range(0, linkCosts)
                                .map(peer -> peer == 0 ? PathAlgebra.NO_LINK : peer)
                                .toArray(),
                        IntStream.range(0, PEERS).toArray()),
                Wiring.of(),
                0,
                Memory.NONE);
    }

    private static String failure(Consumer<WiringProblem> use, WiringProblem problem) {
        return String.valueOf(assertThrows(ArrayIndexOutOfBoundsException.class, () -> use.accept(problem))
                .getMessage());
    }

    @Test
    void problemsAreEqualIfTheyShareTheirParts() {
        WiringProblem problem = problem(PEERS, PEERS, PEERS);
        WiringProblem copy =
                problem.withDegree(1).withCandidates(new int[0]).withDegree(2).withCandidates(null);
        assertEquals(problem, copy);
        assertEquals(problem.hashCode(), copy.hashCode());
        List.of(
                        problem(PEERS, PEERS, PEERS),
                        problem.withDegree(1),
                        problem.withTies(7),
                        problem.withCandidates(new int[0]),
                        problem.onRing(problem.ring().clone()),
                        problem.withCosts(problem.overlay().copy(), problem.linkCosts()),
                        problem.withCosts(problem.overlay(), problem.linkCosts().clone()),
                        problem.after(Wiring.of(1), Memory.NONE))
                .forEach(other -> assertNotEquals(problem, other));
    }

    @Test
    void partsOnDemandAreBuiltOnceAndOnlyIfTheyAreRead() {
        AtomicInteger built = new AtomicInteger();
        Observations observed = Observations.ofCall(null, new Call(PEERS, 1, 1, null));
        WiringProblem problem = BriefProblems.talkingOnDemand(
                new Chooser(0, 2, PathAlgebra.ADDITIVE),
                () -> new int[] {built.incrementAndGet()},
                Wiring.EMPTY,
                0,
                Memory.NONE,
                observed);
        WiringProblem copy = problem.withDegree(1).after(Wiring.of(2), Memory.NONE);
        copy.withCandidates(new int[0]).newOutbox();
        assertEquals(0, built.get());
        assertArrayEquals(new int[] {0, 1}, copy.members());
        assertArrayEquals(new int[] {1}, problem.linkable());
        assertEquals(problem, copy.withDegree(2).after(Wiring.EMPTY, Memory.NONE));
        assertEquals(1, built.get());
    }

    /** The upgrade step in {@code compatibility.md}, applied to the example of release 0.2. */
    @Test
    void theConstructorPosesTheProblemOfAnEarlierProgram() {
        Overlay ring = new Overlay(5, 1);
        IntStream.range(1, 5).forEach(peer -> ring.add(peer, peer % 4 + 1, 30_000));
        int[] costs = {PathAlgebra.NO_LINK, 20_000, 25_000, 35_000, 60_000};
        Surroundings others = Surroundings.of(ring, costs, new int[] {0, 1, 2, 3, 4});
        WiringProblem problem =
                new WiringProblem(new Chooser(0, 2, PathAlgebra.ADDITIVE, null), others, Wiring.EMPTY, 1, Memory.NONE);
        assertEquals(Wiring.of(1, 3), new BestResponse().choose(problem));
    }

    @Test
    void aShortArgumentIsNamed() {
        for (int size = 1; size < PEERS; size++) {
            String need = " for each peer id from 0 to 3, but has " + size;
            String costs = "linkCosts needs a cost (for delays, in microseconds)" + need;
            for (var search : searches) {
                assertEquals("overlay needs a peer" + need, failure(search, problem(size, PEERS, PEERS)));
                assertEquals(costs, failure(search, problem(PEERS, size, PEERS)));
                assertEquals("weights needs a number" + need, failure(search, problem(PEERS, PEERS, size)));
            }
            for (WiringPolicy policy : List.of(new KClosest(), new KRandom())) {
                assertEquals(costs, failure(policy::choose, problem(PEERS, size, PEERS)));
            }
        }
    }

    @Test
    void anArgumentThatIsNotReadMayBeShort() {
        assertEquals(Wiring.of(1, 2), new KClosest().choose(problem(0, PEERS, 0)));
        assertEquals(Wiring.of(1, 2), new KRandom().choose(problem(0, 3, 0).withCandidates(new int[] {1, 2})));
    }
}
