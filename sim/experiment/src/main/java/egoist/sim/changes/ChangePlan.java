package egoist.sim.changes;

import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.TwoWayLinks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringPolicy.LinkUse;
import egoist.protocol.policy.runtime.LimitedLinks;
import egoist.sim.changes.ChangeSearch.Change;
import egoist.sim.changes.LinkChange.Kind;
import egoist.sim.changes.PairPaths.Objective;
import egoist.sim.measure.CostTable;
import egoist.sim.measure.OverlayCosts;
import egoist.sim.network.PeerResolver;
import egoist.sim.policy.StartLinks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the search of {@link BestChanges} for one simulation, and keeps its result: the list of changes, and
 * the links that each peer has to open for them. The simulation then begins with the unchanged links, and all peers
 * adopt the new ones in its first epoch. The result is therefore measured and drawn like that of any other policy.
 */
public final class ChangePlan {

    private final WiringPolicy policy;
    private final BestChanges settings;
    private final CostTable costs;
    private final PeerResolver network;
    private final int[] peers;
    private final Map<Integer, Wiring> first;
    private final Wiring[] last;
    private final Overlay overlay;
    private final boolean bothWays;
    private final List<LinkChange> changes = new ArrayList<>();

    /**
     * @param policy an {@link AwaitingPlan} with any limits and groups
     * @param network knows the peers' names, and their rows in the network's data
     */
    public ChangePlan(WiringPolicy policy, StartLinks start, CostTable costs, PeerResolver network) {
        this.policy = policy;
        this.settings = Objects.requireNonNull(AwaitingPlan.of(PolicyHooks.forPeer(policy, 0)))
                .planner();
        this.costs = costs;
        this.network = network;
        this.peers = IntStream.range(0, costs.peers()).toArray();
        this.first = new HashMap<>(start.opened(peer -> true));
        this.last = IntStream.of(peers)
                .mapToObj(peer -> first.computeIfAbsent(peer, unlisted -> Wiring.EMPTY))
                .toArray(Wiring[]::new);
        this.overlay = start.overlay(first);
        this.bothWays = policy.linkUse() == LinkUse.BOTH_WAYS || StartLinks.isMutual(mutualShare());
    }

    private double mutualShare() {
        return IntStream.of(peers)
                .flatMap(peer -> IntStream.of(AllowedLinks.neighbours(overlay, peer))
                        .map(other -> overlay.cost(other, peer) < 0 ? 0 : 1))
                .average()
                .orElse(0);
    }

    /**
     * Finds the changes. The list is incomplete if the search was stopped.
     *
     * @param weights for each peer its row of preference weights, or null for uniform preferences
     * @param penalty the cost of an unreachable target
     */
    public void search(int @Nullable [] @Nullable [] weights, long penalty, BooleanSupplier stopped) {
        Objective objective = new Objective(costs.algebra(), weights, penalty);
        ChangeSearch search = new ChangeSearch(
                overlay,
                costs,
                objective,
                new Limits(),
                new ChangeSearch.Settings(bothWays, settings.moves(), peers.length <= ChangeSearch.EXACT_PEERS));
        changes.add(new LinkChange(Kind.START, null, 0, measured(objective)));
        for (int step = 1; step <= settings.changes(); step++) {
            Optional<Change> change = search.next(stopped);
            if (change.isEmpty()) {
                return;
            }
            record(change.get(), step, measured(objective));
        }
    }

    private OverlayCosts measured(Objective objective) {
        return OverlayCosts.of(overlay, objective.algebra(), peers, objective.weights(), objective.penalty());
    }

    private void record(Change change, int step, OverlayCosts after) {
        int peer = change.peer();
        if (change.removed() >= 0) {
            changes.add(new LinkChange(Kind.REMOVE, link(peer, change.removed()), step, after));
            last[peer] = last[peer].without(change.removed());
            if (bothWays) {
                last[change.removed()] = last[change.removed()].without(peer);
            }
        }
        changes.add(new LinkChange(Kind.ADD, link(peer, change.added()), step, after));
        int opener = PolicyHooks.acceptsLinks(policy, change.added()) ? peer : change.added();
        int farEnd = opener == peer ? change.added() : peer;
        last[opener] = last[opener].with(farEnd);
        if (bothWays && PolicyHooks.forPeer(policy, opener).linkUse() == LinkUse.ONE_WAY) {
            last[farEnd] = last[farEnd].with(opener);
        }
    }

    private LinkChange.Link link(int peer, int other) {
        return LinkChange.Link.of(peer, other, network, bothWays, costs.cost(peer, other, 0));
    }

    /** Returns the changes in their order, after an entry for the start. */
    public List<LinkChange> changes() {
        return List.copyOf(changes);
    }

    /** Returns the links that each peer opens before the changes. */
    public Map<Integer, Wiring> firstLinks() {
        return first;
    }

    /** Returns the policy by which the peers adopt the changes. */
    public WiringPolicy policy() {
        return new PlannedLinks(policy, first, List.of(last));
    }

    /** The limits of the policy's entry. One that depends on a peer's own links counts those of the start. */
    private final class Limits implements AllowedLinks.Rules {
        @Override
        public boolean mayOpen(int from, int to) {
            boolean backToo = bothWays && PolicyHooks.forPeer(policy, from).linkUse() == LinkUse.ONE_WAY;
            return PolicyHooks.acceptsLinks(policy, to)
                    && (!backToo || PolicyHooks.acceptsLinks(policy, from))
                    && isMeasured(from, to)
                    && (!bothWays || isMeasured(to, from));
        }

        private boolean isMeasured(int from, int to) {
            int sender = costs.pulls() ? to : from;
            int receiver = costs.pulls() ? from : to;
            return settings.estimated().isEmpty()
                    || !settings.estimated().contains(new BestChanges.Rows(network.row(sender), network.row(receiver)));
        }

        @Override
        public int mostLinks(int peer) {
            int most = PolicyHooks.forPeer(policy, peer).mostLinks(opened(peer));
            return most == TwoWayLinks.ANY_LINKS ? Integer.MAX_VALUE : most;
        }

        @Override
        public int mostInLinks(int peer) {
            return LimitedLinks.mostOneWayInLinks(PolicyHooks.forPeer(policy, peer), opened(peer));
        }

        private int opened(int peer) {
            return Math.max(1, first.getOrDefault(peer, Wiring.EMPTY).size());
        }
    }
}
