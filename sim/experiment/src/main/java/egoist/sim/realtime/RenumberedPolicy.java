package egoist.sim.realtime;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.InLinkRule;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.Renumbering;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.Decision;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.protocol.policy.runtime.PolicyMessaging;
import egoist.sim.harness.LocalIds;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a neighbour selection policy that runs on a real node during an experiment, and translates peer ids in both
 * directions. The node numbers the peers in its own way, with itself as 0. The wrapped policy must see the ids that the
 * experiment's scenario uses. Those ids determine a peer's group, its key in a distributed hash table, and any links
 * that an input file prescribes for it.
 */
record RenumberedPolicy(WiringPolicy policy, LocalIds ids) implements PolicyDecorator {
    @Override
    public WiringPolicy around(WiringPolicy other) {
        return new RenumberedPolicy(other, ids);
    }

    @Override
    public Decision decide(WiringProblem problem) {
        return Decision.of(policy, inScenario(problem)).renumbered(ids::toLocal);
    }

    @Override
    public Wiring choose(WiringProblem problem) {
        return ids.toLocal(policy.choose(inScenario(problem)));
    }

    @Override
    public Memory remember(WiringProblem problem, Wiring chosen) {
        return policy.remember(inScenario(problem), ids.toScenario(chosen));
    }

    @Override
    public boolean acceptsLinks(int peer) {
        return PolicyHooks.acceptsLinks(policy, ids.toScenario(peer));
    }

    @Override
    public int degree(int configured, int members, int peer) {
        return policy.degree(configured, members, ids.toScenario(peer));
    }

    @Override
    public WiringPolicy forPeer(int peer) {
        return around(PolicyHooks.forPeer(policy, ids.toScenario(peer)));
    }

    @Override
    public @Nullable InLinkRule inLinkRule() {
        InLinkRule rule = policy.inLinkRule();
        return rule == null
                ? null
                : (problem, requester) -> Arrays.stream(rule.close(inScenario(problem), ids.toScenario(requester)))
                        .map(ids::toLocal)
                        .toArray();
    }

    private WiringProblem inScenario(WiringProblem problem) {
        int size =
                Math.max(problem.linkCosts().length, PolicyMessaging.of(problem).ids());
        return new Renumbering(ids::toScenario, ids.scenarioSize(size)).problem(problem);
    }
}
