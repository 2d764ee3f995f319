package egoist.sim.game;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.SortedIds;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.Reads.Input;
import egoist.protocol.policy.Surroundings;
import egoist.protocol.policy.TwoWayLinks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.InLinkLimit;
import egoist.protocol.policy.runtime.PolicyInputs;
import egoist.protocol.random.SplitMix64;
import egoist.sim.group.MixedPolicy;
import egoist.sim.measure.CostTable;
import egoist.sim.network.Proximity;
import egoist.sim.policy.Baselines;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Speeds up the simulation of large overlays in mode {@code game} ({@link WiringGame}), in which peers choose their
 * links in turn. A peer's neighbour selection policy is offered only a short list of candidates, so that the costs of
 * links to all other peers need not be computed.
 *
 * <p>The list holds the peer's current neighbours and some random peers. It also holds the peer's successor in the
 * order of ids, because the simulator may have to link all peers in a ring to keep the overlay connected. If the policy
 * looks for nearby peers, the list includes as many of the nearest peers as the policy asks for
 * ({@link PolicyInputs#nearestNeeded}). Such a policy therefore finds the same nearest peers as it would without the
 * list. Only random choices differ, because they are drawn from the list instead of from all peers.
 *
 * <p>This class is not thread-safe. A list is drawn when it is first read, and its costs are computed when they
 * are. All lists share one array of costs, which is valid only until another list's costs are read.
 */
final class Shortlists {
    private final WiringPolicy policy;
    private final CostTable costs;
    private final GameLinks links;
    private final IntPredicate accepts;
    private final @Nullable Proximity proximity;
    /** The number of links at which a peer has no room, as judged by the peers that open the most links. */
    private final int limit;
    /** The positions in {@link #proximity} of the peers that have room. */
    private final BitSet withRoom = new BitSet();

    private final int[] linkCosts;

    /** The list whose costs {@link #linkCosts} holds. */
    private int[] priced = {};

    /**
     * Prepares the shortlists of a game that has no links yet.
     *
     * @param degrees the number of links that each peer opens
     * @param accepts whether a peer accepts any links
     */
    Shortlists(WiringPolicy policy, int[] degrees, CostTable costs, GameLinks links, IntPredicate accepts) {
        this.policy = policy;
        this.costs = costs;
        this.links = links;
        this.accepts = accepts;
        int most = Arrays.stream(degrees).max().orElse(0);
        boolean near = MixedPolicy.parts(policy).stream().anyMatch(part -> PolicyInputs.nearestNeeded(part, most) > 0);
        this.proximity = near ? costs.proximity() : null;
        this.limit = IntStream.range(0, degrees.length)
                .map(peer -> limit(PolicyHooks.forPeer(policy, peer), degrees[peer]))
                .max()
                .orElse(0);
        this.linkCosts = new int[degrees.length];
        Arrays.fill(linkCosts, PathAlgebra.NO_LINK);
        for (int peer = 0; peer < degrees.length; peer++) {
            update(peer);
        }
    }

    private static int limit(WiringPolicy policy, int degree) {
        int most = InLinkLimit.fullAt(policy, degree);
        return most == TwoWayLinks.ANY_LINKS ? Integer.MAX_VALUE : most;
    }

    /** Takes note that a peer's wiring has changed in the overlay. */
    void rewired(int peer, Wiring before, Wiring after) {
        if (proximity == null) {
            return;
        }
        update(peer);
        for (int i = 0; i < before.size(); i++) {
            update(before.neighbour(i));
        }
        for (int i = 0; i < after.size(); i++) {
            update(after.neighbour(i));
        }
    }

    private void update(int peer) {
        if (proximity != null) {
            withRoom.set(proximity.position(peer), links.overlay().degree(peer) < limit && accepts.test(peer));
        }
    }

    /**
     * Returns the problem with the shortlist as its members, and with the costs of the links to them.
     *
     * @param whole the problem with all members; its link costs are not read
     * @param nearest the number of nearest peers to list
     * @param hasRoom whether a peer's own limit lets it be among the nearest
     */
    WiringProblem of(WiringProblem whole, int nearest, IntPredicate hasRoom, long nowMicros) {
        return whole.among(new Shortlist(whole, nearest, hasRoom, nowMicros));
    }

    private int[] draw(WiringProblem whole, int nearest, IntPredicate hasRoom, long nowMicros) {
        int self = whole.self();
        Reads reads = PolicyHooks.forPeer(policy, self).reads(whole.degree());
        int drawn = Math.max(2 * whole.degree(), reads.has(Input.SAMPLE) ? reads.count(Input.SAMPLE) : 0);
        int[] list = new int[2 + nearest + drawn];
        int count = 0;
        list[count++] = self;
        list[count++] = successor(self, nowMicros);
        if (nearest > 0 && proximity != null) {
            NearestPeers found = new NearestPeers(whole, nearest, hasRoom, nowMicros);
            proximity.search(self, withRoom, found);
            System.arraycopy(found.peers, 0, list, count, found.count);
            count += found.count;
        }
        SplitMix64 random = new SplitMix64(~whole.seed());
        while (count < list.length) {
            list[count] = random.nextInt(linkCosts.length);
            count += accepts.test(list[count]) ? 1 : 0;
        }
        return SortedIds.union(whole.current().toArray(), list);
    }

    /** The few peers that one peer knows in its turn. */
    private final class Shortlist implements Surroundings {
        private final WiringProblem whole;
        private final int nearest;
        private final IntPredicate hasRoom;
        private final long nowMicros;
        private int @Nullable [] listed;

        Shortlist(WiringProblem whole, int nearest, IntPredicate hasRoom, long nowMicros) {
            this.whole = whole;
            this.nearest = nearest;
            this.hasRoom = hasRoom;
            this.nowMicros = nowMicros;
        }

        @Override
        public int[] members() {
            if (listed == null) {
                listed = draw(whole, nearest, hasRoom, nowMicros);
            }
            return listed;
        }

        @Override
        public int @Nullable [] candidates() {
            return null;
        }

        @Override
        public Overlay overlay() {
            return whole.overlay();
        }

        @Override
        public int[] linkCosts() {
            if (priced != members()) {
                for (int peer : priced) {
                    linkCosts[peer] = PathAlgebra.NO_LINK;
                }
                priced = members();
                for (int peer : priced) {
                    if (peer != whole.self() && accepts.test(peer)) {
                        linkCosts[peer] = costs.cost(whole.self(), peer, nowMicros);
                    }
                }
            }
            return linkCosts;
        }

        @Override
        public int costCount() {
            return linkCosts.length;
        }

        @Override
        public boolean reaches(int peer) {
            return (priced != members() && costs.isComplete())
                    ? accepts.test(peer) && Arrays.binarySearch(members(), peer) >= 0
                    : linkCost(peer) != PathAlgebra.NO_LINK;
        }
    }

    /** Returns the choice of a peer whose policy finds its few candidates itself, among all members. */
    Wiring choiceOfBaseline(WiringProblem whole, IntPredicate hasRoom, long nowMicros) {
        int self = whole.self();
        return Baselines.choose(
                PolicyHooks.forPeer(policy, self),
                whole,
                peer -> accepts.test(peer) && hasRoom.test(peer)
                        ? costs.cost(self, peer, nowMicros)
                        : PathAlgebra.NO_LINK);
    }

    /** Returns the next peer on the ring of ids that {@code self} can link to, or {@code self} if there is none. */
    private int successor(int self, long nowMicros) {
        int next = (self + 1) % linkCosts.length;
        while (next != self && (!accepts.test(next) || !costs.isPossible(self, next, nowMicros))) {
            next = (next + 1) % linkCosts.length;
        }
        return next;
    }

    /** The nearest peers found so far, in the deciding peer's order of preference. */
    private final class NearestPeers implements Proximity.Nearest {
        private final WiringProblem problem;
        private final long nowMicros;
        private final IntPredicate hasRoom;
        private final int ownLimit;
        private final int[] peers;
        private final int[] delays;
        private int count;

        NearestPeers(WiringProblem problem, int wanted, IntPredicate hasRoom, long nowMicros) {
            this.hasRoom = hasRoom;
            this.problem = problem;
            this.nowMicros = nowMicros;
            this.ownLimit = limit(PolicyHooks.forPeer(policy, problem.self()), problem.degree());
            this.peers = new int[wanted];
            this.delays = new int[wanted];
        }

        @Override
        public int worst() {
            return count < peers.length ? Integer.MAX_VALUE : delays[count - 1];
        }

        @Override
        public void offer(int peer) {
            int delay = costs.cost(problem.self(), peer, nowMicros);
            if (delay == PathAlgebra.NO_LINK || (count == peers.length && !precedes(peer, delay, count - 1))) {
                return;
            }
            boolean connected = PolicyHooks.forPeer(policy, problem.self()).linkUse() == WiringPolicy.LinkUse.BOTH_WAYS
                    && TwoWayLinks.linksHere(problem, peer);
            if (connected || links.overlay().degree(peer) >= ownLimit || !hasRoom.test(peer)) {
                return;
            }
            count = Math.min(count + 1, peers.length);
            int at = count - 1;
            for (; at > 0 && precedes(peer, delay, at - 1); at--) {
                peers[at] = peers[at - 1];
                delays[at] = delays[at - 1];
            }
            peers[at] = peer;
            delays[at] = delay;
        }

        private boolean precedes(int peer, int delay, int at) {
            return delay == delays[at] ? problem.tieOrder(peer) < problem.tieOrder(peers[at]) : delay < delays[at];
        }
    }
}
