package egoist.sim.changes;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.PolicyHints;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.sim.policy.LinkRequest;
import egoist.sim.policy.LinksFromFile;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The policy of peers that leave their changes to a planner: each keeps the links that it has. A scenario's limits and
 * groups wrap it like any other policy, and the {@link ChangePlan} obeys them. The peers then follow {@link PlannedLinks}.
 *
 * @param file the policy that keeps the links to improve; null until the scenario has supplied it
 */
public record AwaitingPlan(BestChanges planner, @Nullable WiringPolicy file)
        implements WiringPolicy, PolicyHooks, PolicyHints {

    /** Returns this policy from inside its wrappers, or null if they wrap another one. */
    public static @Nullable AwaitingPlan of(WiringPolicy policy) {
        return PolicyDecorator.unwrap(policy) instanceof AwaitingPlan awaiting ? awaiting : null;
    }

    /** Returns this policy with the links to improve, and with those that the planner must not propose. */
    public AwaitingPlan improving(WiringPolicy links, Set<BestChanges.Rows> estimated) {
        return new AwaitingPlan(new BestChanges(planner.changes(), planner.moves(), estimated), links);
    }

    /** Returns this policy for the network of one seed. */
    public AwaitingPlan in(LinkRequest request) {
        return new AwaitingPlan(planner, ((LinksFromFile) Objects.requireNonNull(file)).in(request));
    }

    @Override
    public Wiring choose(WiringProblem problem) {
        return problem.current();
    }

    @Override
    public WiringPolicy forPeer(int peer) {
        return file == null ? this : new AwaitingPlan(planner, PolicyHooks.forPeer(file, peer));
    }

    @Override
    public LinkUse linkUse() {
        return file == null ? LinkUse.ONE_WAY : file.linkUse();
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
    public void admit(int peers, int degree) {
        planner.admit(peers);
    }
}
