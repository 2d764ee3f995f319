package egoist.sim.policy;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Chooser;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.Surroundings;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.random.SplitMix64;
import java.util.function.IntBinaryOperator;
import java.util.stream.IntStream;

/** Lets the peers of a structure choose their links without a game. */
final class Overlays {
    static final int MAX_COST = 100_000;

    private Overlays() {}

    static int[] all(int peers) {
        return IntStream.range(0, peers).toArray();
    }

    /** Returns an independent cost for each pair, uniform from 0 to {@link #MAX_COST}. */
    static int cost(int from, int to) {
        return new SplitMix64(SplitMix64.mix((long) from << 32 | to)).nextInt(MAX_COST);
    }

    static WiringProblem problem(int self, int degree, int[] members, Wiring current) {
        return new WiringProblem(
                new Chooser(self, degree, PathAlgebra.ADDITIVE),
                Surroundings.of(new Overlay(0, 1), new int[0], members),
                current,
                0,
                Memory.NONE);
    }

    static Wiring links(Structure structure, int self, int degree, int[] members) {
        return links(structure, problem(self, degree, members, Wiring.EMPTY), Overlays::cost);
    }

    static Wiring links(Structure structure, WiringProblem problem, IntBinaryOperator costs) {
        Picks picks = new Picks(problem, peer -> costs.applyAsInt(problem.self(), peer));
        structure.pick(picks);
        return picks.wiring();
    }
}
