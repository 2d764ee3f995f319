package egoist.sim.group;

import egoist.program.ScriptDebugger;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.PolicyHints;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.TwoWayLinks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.Decision;
import egoist.protocol.policy.runtime.InLinkLimit;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.protocol.policy.runtime.PolicyInputs;
import egoist.protocol.policy.runtime.PolicyMessaging;
import egoist.protocol.policy.runtime.SoftLimit;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.IntBinaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Combines several neighbour selection policies in one simulated overlay. The peers are divided into groups, and each
 * peer uses the policy and the number of links of its own group. Methods that describe the policy as a whole combine
 * the properties of all groups' policies. For example, {@code drawsLots} returns true if any of those policies uses
 * random numbers.
 *
 * <p>Whether a link carries traffic in one or both directions depends only on the policy of the peer that opened it.
 */
public final class MixedPolicy implements PolicyHooks, PolicyHints, Decision.Maker {
    private final Membership membership;
    /** The policy of each group, by index. */
    private final List<WiringPolicy> policies;
    /** The indices of the groups that the methods without a peer describe. */
    private final List<Integer> described;
    /** k of the peers whose group sets none. */
    private final int degree;

    /** By peer, the number of links that it opens, or a negative one if k decides; null if k decides for all peers. */
    private final int @Nullable [] opened;

    private final boolean anyOneWay;
    private final boolean anyRefuses;
    /** Null if a peer can assume that all others limit their links as it does. */
    private final @Nullable FarEndLimits limits;

    /**
     * Creates the policy of one simulation.
     *
     * @param policies the policy of each group of {@code membership}
     * @param degree k of the peers whose group sets none
     */
    public MixedPolicy(Membership membership, List<WiringPolicy> policies, int degree) {
        this(membership, policies, degree, null);
    }

    private MixedPolicy(Membership membership, List<WiringPolicy> policies, int degree, int @Nullable [] opened) {
        this.opened = opened;
        this.membership = membership;
        this.policies = List.copyOf(policies);
        this.degree = degree;
        this.described = IntStream.range(0, policies.size())
                .filter(group -> membership.ids(group).length > 0)
                .boxed()
                .toList();
        int peers = described.stream()
                .mapToInt(group -> membership.ids(group).length)
                .sum();
        IntStream most = described.stream()
                .mapToInt(group -> InLinkLimit.fullAt(
                        policies.get(group), policies.get(group).degree(configured(group), peers)));
        boolean limitsDiffer =
                (opened != null && parts().stream().anyMatch(own -> own.mostLinks(1) != TwoWayLinks.ANY_LINKS))
                        || most.distinct().count() > 1
                        || described.stream().anyMatch(group -> Attacker.is(policies.get(group)));
        this.limits = limitsDiffer ? new FarEndLimits(this, peers) : null;
        this.anyOneWay =
                described.stream().anyMatch(group -> policies.get(group).linkUse() == LinkUse.ONE_WAY);
        this.anyRefuses = described.stream()
                .anyMatch(group -> !membership.groups().get(group).acceptsLinks());
    }

    private MixedPolicy(MixedPolicy whole, int group) {
        this.membership = whole.membership;
        this.policies = whole.policies;
        this.degree = whole.degree;
        this.opened = whole.opened;
        this.described = List.of(group);
        this.anyOneWay = whole.anyOneWay;
        this.anyRefuses = whole.anyRefuses;
        this.limits = whole.limits;
    }

    /**
     * Returns a policy under which peers open their own numbers of links, whether or not they form groups.
     *
     * @param degree k
     * @param opened by peer, the number of links that it opens, or a negative one if k decides
     */
    public static MixedPolicy opening(WiringPolicy policy, int degree, int[] opened) {
        return policy instanceof MixedPolicy mixed
                ? new MixedPolicy(mixed.membership, mixed.policies, degree, opened)
                : new MixedPolicy(
                        new Membership(List.of(Group.others()), new int[opened.length]),
                        List.of(policy),
                        degree,
                        opened);
    }

    /** Returns {@code other} for all peers, keeping the k and the refusal of links of any groups of {@code policy}. */
    public static WiringPolicy replace(WiringPolicy policy, WiringPolicy other) {
        return policy instanceof MixedPolicy mixed ? mixed.map(own -> other) : other;
    }

    /**
     * Returns this policy without its {@linkplain SoftLimit soft limits} if they leave no room for all links. Otherwise
     * they are firm in mode {@code game}, whose peers never fail. Partial views have only firm limits, and must not
     * call this method.
     */
    public MixedPolicy withRoomForAll(int peers, boolean game) {
        boolean soft = parts().stream()
                .anyMatch(own -> PolicyDecorator.unwrap(own) instanceof SoftLimit limit && limit.isSoft());
        if (soft && LinkRoom.of(this, peers).withoutRoom() > 0) {
            return map(SoftLimit::without);
        }
        return soft && game ? map(SoftLimit::firm) : this;
    }

    private MixedPolicy map(UnaryOperator<WiringPolicy> change) {
        return new MixedPolicy(membership, policies.stream().map(change).toList(), degree, opened);
    }

    /** Returns a copy in which the policy of each group is replaced by a function of that policy and the group's k. */
    public MixedPolicy withEach(BiFunction<WiringPolicy, Integer, WiringPolicy> change) {
        List<WiringPolicy> changed = IntStream.range(0, policies.size())
                .mapToObj(group -> change.apply(policies.get(group), configured(group)))
                .toList();
        return new MixedPolicy(membership, changed, degree, opened);
    }

    /** Returns the index of a peer's group. */
    public int group(int peer) {
        return membership.of(peer);
    }

    /** Returns this policy as the peers of one group run it: the methods without a peer describe only that group. */
    public WiringPolicy inGroup(int group) {
        return new MixedPolicy(this, group);
    }

    /** Returns the policies of the groups that have peers. */
    List<WiringPolicy> parts() {
        return described.stream().map(policies::get).toList();
    }

    /** Returns the policies that the peers of any policy follow: its {@link #parts()} if it is mixed, or else itself. */
    public static List<WiringPolicy> parts(WiringPolicy policy) {
        return policy instanceof MixedPolicy mixed ? mixed.parts() : List.of(policy);
    }

    /**
     * Returns whether a script decides for any peer. Its decisions must then be computed one after another: each
     * further thread would get another process with its own variables, and the result could depend on timing.
     */
    public static boolean hasScript(WiringPolicy policy) {
        return parts(policy).stream().anyMatch(own -> PolicyDecorator.unwrap(own) instanceof ScriptDebugger.Target);
    }

    @Override
    public WiringPolicy forPeer(int peer) {
        // Links from a file may be one-way for some peers of a group and two-way for others.
        WiringPolicy own = PolicyHooks.forPeer(policies.get(membership.of(peer)), peer);
        return opened != null && opened[peer] == 0 ? new NoOwnLinks(own.linkUse()) : own;
    }

    @Override
    public boolean acceptsLinks(int peer) {
        return membership.groups().get(membership.of(peer)).acceptsLinks();
    }

    @Override
    public Decision decide(WiringProblem problem) {
        return Decision.of(deciding(problem.self()), problem.isBrief() ? problem : limited(adapted(problem)));
    }

    @Override
    public boolean talks() {
        return parts().stream().anyMatch(PolicyMessaging::isUsedBy);
    }

    @Override
    public Wiring choose(WiringProblem problem) {
        return deciding(problem.self()).choose(limited(adapted(problem)));
    }

    @Override
    public Memory remember(WiringProblem problem, Wiring chosen) {
        WiringPolicy own = deciding(problem.self());
        return PolicyHints.of(own).remembers() ? own.remember(limited(adapted(problem)), chosen) : Memory.NONE;
    }

    /** Returns whether a peer with a policy takes another for full by that one's limit, and not by its own. */
    public static boolean knowsOthersLimits(WiringPolicy policy) {
        return policy instanceof MixedPolicy mixed && mixed.limits != null;
    }

    private WiringPolicy deciding(int peer) {
        return limits != null ? PolicyDecorator.unlimited(forPeer(peer)) : forPeer(peer);
    }

    private WiringProblem limited(WiringProblem problem) {
        WiringPolicy own = forPeer(problem.self());
        return limits != null && own.linkUse() == LinkUse.BOTH_WAYS ? limits.withRoom(problem, own) : problem;
    }

    /** Removes from a problem the links that a policy written for uniform peers would wrongly rely on. */
    private WiringProblem adapted(WiringProblem problem) {
        WiringPolicy own = forPeer(problem.self());
        if (PolicyInputs.nearestNeeded(own, problem.degree()) != PolicyInputs.ALL_PEERS) {
            // Such a policy evaluates no paths and links only to candidates. Its decisions must not take linear time.
            return problem;
        }
        if (own.linkUse() == LinkUse.ONE_WAY) {
            return anyRefuses ? withoutRefusingPeers(problem) : problem;
        }
        // A policy that scores arrivals needs all in-links, because messages arrive over them.
        return anyOneWay && !PolicyInputs.observesDeliveries(own) ? withoutOneWayInLinks(problem) : problem;
    }

    /** Takes the peers that accept no links off the ring, because a policy may link to its ring neighbours unasked. */
    private WiringProblem withoutRefusingPeers(WiringProblem problem) {
        int[] costs = problem.linkCosts().clone();
        for (int peer : problem.members()) {
            costs[peer] = acceptsLinks(peer) ? costs[peer] : PathAlgebra.NO_LINK;
        }
        int[] ring = Arrays.stream(problem.ring())
                .filter(peer -> peer == problem.self() || acceptsLinks(peer))
                .toArray();
        return problem.withCosts(problem.overlay(), costs).onRing(ring);
    }

    /** Hides the in-links over which the deciding peer cannot send. No path from that peer uses them. */
    private WiringProblem withoutOneWayInLinks(WiringProblem problem) {
        Overlay known = problem.overlay();
        int[] openers = Arrays.stream(problem.members())
                .filter(peer -> forPeer(peer).linkUse() == LinkUse.ONE_WAY
                        && !problem.current().contains(peer)
                        && known.cost(peer, problem.self()) != PathAlgebra.NO_LINK)
                .toArray();
        if (openers.length == 0) {
            return problem;
        }
        Overlay usable = known.copy();
        for (int peer : openers) {
            usable.clear(peer);
            int first = known.first(peer);
            for (int link = first; link < first + known.degree(peer); link++) {
                if (known.targets()[link] != problem.self()) {
                    usable.add(peer, known.targets()[link], known.costs()[link]);
                }
            }
        }
        return problem.withCosts(usable, problem.linkCosts());
    }

    @Override
    public WiringPolicy withAllCosts(IntBinaryOperator costs) {
        return map(own -> PolicyHooks.withAllCosts(own, costs));
    }

    @Override
    public boolean drawsLots() {
        return parts().stream().anyMatch(own -> PolicyHints.of(own).drawsLots());
    }

    @Override
    public boolean explores() {
        return parts().stream().anyMatch(own -> PolicyHints.of(own).explores());
    }

    @Override
    public boolean followsMembershipAlone() {
        return parts().stream().allMatch(own -> PolicyHints.of(own).followsMembershipAlone());
    }

    @Override
    public Connectivity connectivity() {
        boolean ring = parts().stream().anyMatch(own -> own.connectivity() == Connectivity.RING);
        return ring ? Connectivity.RING : Connectivity.SELFISH;
    }

    @Override
    public LinkUse linkUse() {
        boolean bothWays = parts().stream().anyMatch(own -> own.linkUse() == LinkUse.BOTH_WAYS);
        return bothWays ? LinkUse.BOTH_WAYS : LinkUse.ONE_WAY;
    }

    /** Returns the limit of the first policy. A scenario cannot mix policies whose limits differ. */
    @Override
    public int mostRelays() {
        return parts().get(0).mostRelays();
    }

    /** Returns the largest number of links of any group. {@code configured} is ignored. */
    @Override
    public int degree(int configured, int members) {
        return described.stream()
                .mapToInt(group -> policies.get(group).degree(configured(group), members))
                .max()
                .orElseThrow();
    }

    /** Returns a peer's own number of links, or else that for the k of its group. {@code configured} is ignored. */
    @Override
    public int degree(int configured, int members, int peer) {
        return opened != null && opened[peer] >= 0
                ? Math.max(1, opened[peer])
                : forPeer(peer).degree(configured(membership.of(peer)), members, peer);
    }

    private int configured(int group) {
        return membership.groups().get(group).degree(degree);
    }

    @Override
    public boolean anyPart(Predicate<WiringPolicy> test) {
        return parts().stream().anyMatch(test);
    }
}
