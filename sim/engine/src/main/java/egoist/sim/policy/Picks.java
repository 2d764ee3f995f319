package egoist.sim.policy;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.WiringProblem;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.IntUnaryOperator;

/**
 * Collects the neighbours that one peer selects while it builds its links in a structured overlay, such as Chord. It
 * also tells which peers can still be selected, and orders them by link cost. No method iterates over all peers, so
 * selection stays fast in large overlays.
 */
final class Picks {
    /** Stands for no peer. */
    static final int NONE = -1;

    private final WiringProblem problem;
    private final IntUnaryOperator costs;
    private final Set<Integer> picked = new LinkedHashSet<>();

    /** @param costs the cost of a link to each member, in place of the problem's link costs */
    Picks(WiringProblem problem, IntUnaryOperator costs) {
        this.problem = problem;
        this.costs = costs;
    }

    int self() {
        return problem.self();
    }

    /** Returns the number of links that the peer opens. */
    int degree() {
        return problem.degree();
    }

    /** Returns the neighbours from before this decision. */
    int[] current() {
        return problem.current().toArray();
    }

    /** Returns whether the deciding peer may link to a peer and has not picked it yet. */
    boolean free(int peer) {
        int[] candidates = problem.candidates();
        return peer != problem.self()
                && Arrays.binarySearch(candidates == null ? problem.members() : candidates, peer) >= 0
                && costs.applyAsInt(peer) != PathAlgebra.NO_LINK
                && !picked.contains(peer);
    }

    /** Orders linkable peers from the best direct link to the worst. */
    Comparator<Integer> byCost() {
        int sign = problem.algebra() == PathAlgebra.ADDITIVE ? 1 : -1;
        return Comparator.<Integer>comparingInt(peer -> sign * costs.applyAsInt(peer))
                .thenComparing(byTies());
    }

    /** Orders peers in the deciding peer's own fixed random order. */
    Comparator<Integer> byTies() {
        return Comparator.comparingLong(problem::tieOrder);
    }

    int count() {
        return picked.size();
    }

    boolean full() {
        return picked.size() >= problem.degree();
    }

    /** Picks a peer that is {@link #free}, unless it is {@link #NONE} or the wiring is full. Returns whether it did. */
    boolean add(int peer) {
        return peer != NONE && !full() && picked.add(peer);
    }

    Wiring wiring() {
        return Wiring.of(picked.stream().mapToInt(Integer::intValue).toArray());
    }
}
