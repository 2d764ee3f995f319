package egoist.sim.realtime.internal;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.PathSums;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.internal.ForwardingPolicy;
import egoist.sim.engine.internal.LocalIds;

/**
 * Poses a node's problems to a policy with the ids of the scenario. Groups, keys on a ring and links from files all
 * refer to those ids.
 */
record RenumberedPolicy(WiringPolicy policy, LocalIds ids) implements ForwardingPolicy {
    @Override
    public WiringPolicy around(WiringPolicy other) {
        return new RenumberedPolicy(other, ids);
    }

    @Override
    public Wiring choose(WiringProblem problem) {
        return ids.swap(policy.choose(swap(problem)));
    }

    @Override
    public Wiring chooseFirst(WiringProblem problem, PathSums others) {
        return choose(problem);
    }

    @Override
    public Memory remember(WiringProblem problem, Wiring chosen) {
        return policy.remember(swap(problem), ids.swap(chosen));
    }

    @Override
    public boolean acceptsLinks(int peer) {
        return policy.acceptsLinks(ids.swap(peer));
    }

    @Override
    public int degree(int configured, int members, int peer) {
        return policy.degree(configured, members, ids.swap(peer));
    }

    @Override
    public WiringPolicy forPeer(int peer) {
        return around(policy.forPeer(ids.swap(peer)));
    }

    private WiringProblem swap(WiringProblem problem) {
        int size = Math.max(problem.linkCosts().length, ids.self() + 1);
        int[] weights = problem.weights();
        int[] candidates = problem.candidates();
        return new WiringProblem(
                ids.swap(problem.self()),
                problem.degree(),
                problem.algebra(),
                ids.swap(problem.overlay(), size),
                ids.swapValues(problem.linkCosts(), size, PathAlgebra.NO_LINK),
                ids.swapSorted(problem.members()),
                ids.swap(problem.ring()),
                weights == null ? null : ids.swapValues(weights, size, 0),
                candidates == null ? null : ids.swapSorted(candidates),
                ids.swap(problem.current()),
                problem.seed(),
                problem.memory(),
                problem.ties());
    }
}
