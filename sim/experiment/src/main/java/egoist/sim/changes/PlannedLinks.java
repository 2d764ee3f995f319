package egoist.sim.changes;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.PolicyHints;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import java.util.List;
import java.util.Map;

/**
 * The policy under which each peer replaces its first links with those of a {@link ChangePlan}. It has no limits,
 * because the plan has obeyed them, and the game would otherwise close links of a start that exceeds them.
 *
 * @param awaiting says in which directions each peer's links are used, and which peers accept links
 */
record PlannedLinks(WiringPolicy awaiting, Map<Integer, Wiring> first, List<Wiring> last)
        implements PolicyHooks, PolicyHints {

    @Override
    public Wiring choose(WiringProblem problem) {
        return last.get(problem.self());
    }

    @Override
    public int degree(int configured, int members, int peer) {
        int before = first.getOrDefault(peer, Wiring.EMPTY).size();
        return Math.max(1, Math.max(before, last.get(peer).size()));
    }

    @Override
    public WiringPolicy forPeer(int peer) {
        return new PlannedLinks(PolicyHooks.forPeer(awaiting, peer), first, last);
    }

    @Override
    public boolean acceptsLinks(int peer) {
        return PolicyHooks.acceptsLinks(awaiting, peer);
    }

    @Override
    public LinkUse linkUse() {
        return awaiting.linkUse();
    }

    @Override
    public Connectivity connectivity() {
        return Connectivity.SELFISH;
    }

    @Override
    public boolean drawsLots() {
        return false;
    }

    @Override
    public Reads reads(int degree) {
        return Reads.of();
    }
}
