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
 * Lets a decision in mode {@code game} ({@link WiringGame}) take a time that does not grow with the overlay. A peer's
 * neighbour selection policy is offered only a short list of candidates, so that the costs of links to all other peers
 * need not be computed.
 *
 * <p>The candidates are the peer's current neighbours, a uniform sample of the peers that have room for a link, and as
 * many of the nearest such peers as the policy asks for ({@link PolicyInputs#nearestNeeded}). A policy therefore finds
 * the same nearest peers as it would without the list, and its random choices have the same distribution. The members
 * also include the peers that link to the deciding one. If a sample is hard to find, all peers are listed.
 *
 * <p>This class is not thread-safe. A list is drawn when it is first read, and its costs are computed when they
 * are. All lists share one array of costs, which is valid only until another list's costs are read.
 */
final class Shortlists {
    /** The number of draws for each peer of a sample after which too few peers seem to be suitable. */
    private static final int MAX_DRAWS = 16;

    private final WiringPolicy policy;
    private final CostTable costs;
    private final GameLinks links;
    private final IntPredicate accepts;
    private final @Nullable Proximity proximity;

    /** For each peer, the number of links at which it has no room; null if no peer has a limit. */
    private final int @Nullable [] limits;

    private final int highestLimit;

    /** The positions in {@link #proximity} of the peers that may have room. */
    private final BitSet withRoom = new BitSet();

    private final int[] linkCosts;

    /** The list whose costs {@link #linkCosts} holds. */
    private int[] priced = {};

    /** For each peer, whether it is in the sample that is being drawn. */
    private final boolean[] taken;

    /** The links that peers have opened, each in the opposite direction; null until a policy reads the members. */
    private @Nullable Overlay openers;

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
        int[] all = IntStream.range(0, degrees.length)
                .map(peer -> limit(PolicyHooks.forPeer(policy, peer), degrees[peer]))
                .toArray();
        this.highestLimit = Arrays.stream(all).max().orElse(0);
        this.limits = Arrays.stream(all).allMatch(limit -> limit == Integer.MAX_VALUE) ? null : all;
        this.taken = new boolean[degrees.length];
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
        if (openers != null) {
            for (int farEnd : before.neighboursNotIn(after)) {
                openers.remove(farEnd, peer);
            }
            for (int farEnd : after.neighboursNotIn(before)) {
                openers.add(farEnd, peer, 0);
            }
        }
        if (proximity == null || limits == null) {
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
            withRoom.set(proximity.position(peer), accepts.test(peer) && isBelow(peer, highestLimit));
        }
    }

    private int limitOf(int peer) {
        return limits == null ? Integer.MAX_VALUE : limits[peer];
    }

    /** Returns whether a deciding peer takes another for full. If it is wrong, its request is refused. */
    private boolean looksFull(int self, int peer) {
        return !isBelow(peer, limitOf(MixedPolicy.knowsOthersLimits(policy) ? peer : self));
    }

    private boolean isBelow(int peer, int limit) {
        return limit == Integer.MAX_VALUE || links.overlay().degree(peer) < limit;
    }

    /** Returns the peers that have opened a link to a peer, ascending. */
    private int[] openersOf(int peer) {
        if (openers == null) {
            Wiring[] wirings = links.wirings();
            openers = Overlay.compact(wirings.length, 1);
            for (int opener = 0; opener < wirings.length; opener++) {
                for (int farEnd : wirings[opener].toArray()) {
                    openers.add(farEnd, opener, 0);
                }
            }
        }
        int first = openers.first(peer);
        return Arrays.copyOfRange(openers.targets(), first, first + openers.degree(peer));
    }

    /**
     * Returns the problem with the shortlist as its members, and with the costs of the links to them.
     *
     * @param whole the problem with all members; its link costs are not read
     * @param nearest the number of nearest peers to list
     * @param hasRoom whether a peer's own limit lets it be a candidate
     */
    WiringProblem of(WiringProblem whole, int nearest, IntPredicate hasRoom, long nowMicros) {
        return whole.among(new Shortlist(whole, nearest, hasRoom, nowMicros));
    }

    /** Returns the candidates of a decision, ascending. */
    private int[] draw(WiringProblem whole, int nearest, IntPredicate hasRoom, long nowMicros) {
        int self = whole.self();
        int[] known = SortedIds.union(whole.current().toArray(), nearest(whole, nearest, hasRoom, nowMicros));
        Reads reads = PolicyHooks.forPeer(policy, self).reads(whole.degree());
        int[] sample = new int[Math.max(2 * whole.degree(), reads.has(Input.SAMPLE) ? reads.count(Input.SAMPLE) : 0)];
        SplitMix64 random = new SplitMix64(~whole.seed());
        int count = 0;
        for (int draws = MAX_DRAWS * sample.length; count < sample.length && draws > 0; draws--) {
            int peer = random.nextInt(linkCosts.length);
            boolean isNew = peer != self && !taken[peer] && Arrays.binarySearch(known, peer) < 0;
            boolean isOpen = accepts.test(peer) && !looksFull(self, peer);
            if (isNew && isOpen && hasRoom.test(peer) && costs.isPossible(self, peer, nowMicros)) {
                taken[peer] = true;
                sample[count++] = peer;
            }
        }
        for (int peer : sample) {
            taken[peer] = false;
        }
        return count == sample.length ? SortedIds.union(known, sample) : whole.linkable();
    }

    private int[] nearest(WiringProblem whole, int wanted, IntPredicate hasRoom, long nowMicros) {
        if (wanted == 0 || proximity == null) {
            return new int[0];
        }
        int self = whole.self();
        boolean bothWays = links.opensBothWays(self);
        NearestPeers found = new NearestPeers(
                whole,
                Math.min(wanted, linkCosts.length),
                peer -> costs.cost(self, peer, nowMicros),
                hasRoom,
                peer -> !whole.current().contains(peer)
                        && (looksFull(self, peer) || (bothWays && TwoWayLinks.linksHere(whole, peer))));
        // A full neighbour may stay. If it did not count, the next nearest peer would be listed, and drawn as a random
        // one.
        for (int neighbour : whole.current().toArray()) {
            if (accepts.test(neighbour) && !withRoom.get(proximity.position(neighbour))) {
                found.offer(neighbour);
            }
        }
        proximity.search(self, withRoom, found);
        return found.result();
    }

    /** The few peers that one peer knows in its turn. */
    private final class Shortlist implements Surroundings {
        private final WiringProblem whole;
        private final int nearest;
        private final IntPredicate hasRoom;
        private final long nowMicros;
        private int @Nullable [] candidates;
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
                listed = SortedIds.union(SortedIds.union(candidates(), openersOf(whole.self())), whole.self());
            }
            return listed;
        }

        @Override
        public int[] candidates() {
            if (candidates == null) {
                candidates = draw(whole, nearest, hasRoom, nowMicros);
            }
            return candidates;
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
                    if (peer != whole.self()) {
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
            return accepts.test(peer) && costs.isPossible(whole.self(), peer, nowMicros);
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
}
