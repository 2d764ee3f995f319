package egoist.sim.game;

import egoist.protocol.landmark.LandmarkVectors;
import egoist.protocol.landmark.LinkTable;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.bounded.BoundedSearch;
import egoist.protocol.policy.bounded.TableSearchContext;
import egoist.protocol.random.SplitMix64;
import egoist.sim.measure.CostTable;
import java.util.BitSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Answers the queries that the policy {@link egoist.protocol.policy.bounded.BoundedBestResponse} makes about
 * other peers in mode {@code game} ({@link WiringGame}), where no messages are sent. That policy pings possible
 * neighbours. It also estimates path costs from each peer's distances to a few reference peers, called
 * <em>landmarks</em>.
 *
 * <p>The answers contain only what a real peer could find out. A ping yields half the round-trip time, never the true
 * one-way delay. The distances to the landmarks are computed from the link costs that peers announce, even if those
 * costs are false.
 */
final class GameSearchContext extends TableSearchContext {
    /** The number of random pairs from which the mean length of a direct link is estimated. */
    private static final int SAMPLED_PAIRS = 1_024;

    /** The longest rows that the table lays out in advance. Longer ones would waste memory if few peers need them. */
    private static final int MOST_USUAL_LINKS = 31;

    private final LinkTable table;
    private final CostTable network;
    private final CostTable seen;
    private final long nowMicros;
    private final boolean honest;
    /** For each peer, the number of further in-links that it accepts. */
    private final int[] room;
    /** The peers that accept links; null if all do. */
    private final int @Nullable [] accepting;

    private final BitSet refusing = new BitSet();

    /**
     * The link costs of an epoch.
     *
     * @param network the true costs, which peers measure on their open links
     * @param seen the costs that peers find for the links that they could open
     * @param believed the announced links after any audit; null if no peer lies
     */
    record Costs(
            CostTable network, CostTable seen, @Nullable Overlay believed, long nowMicros) {}

    private GameSearchContext(LinkTable table, LandmarkVectors vectors, Costs costs, int[] room, WiringPolicy policy) {
        super(table, vectors);
        this.table = table;
        this.network = costs.network();
        this.seen = costs.seen();
        this.nowMicros = costs.nowMicros();
        this.honest = costs.believed() == null;
        this.room = room;
        IntStream.range(0, room.length)
                .filter(peer -> !PolicyHooks.acceptsLinks(policy, peer))
                .forEach(refusing::set);
        this.accepting = refusing.isEmpty()
                ? null
                : IntStream.range(0, room.length)
                        .filter(peer -> PolicyHooks.acceptsLinks(policy, peer))
                        .toArray();
    }

    /**
     * Lays out the links of a game.
     *
     * @param inLinkLimits for each peer, the number of in-links that it accepts in all
     */
    static GameSearchContext of(
            Wiring[] wirings,
            WiringPolicy policy,
            int[] inLinkLimits,
            int usualLinks,
            LandmarkVectors vectors,
            Costs costs) {
        LinkTable table = new LinkTable(wirings.length, Math.min(usualLinks, MOST_USUAL_LINKS));
        int[] room = inLinkLimits.clone();
        for (int peer = 0; peer < wirings.length; peer++) {
            for (int i = 0; i < wirings[peer].size(); i++) {
                int partner = wirings[peer].neighbour(i);
                boolean mutual = wirings[partner].contains(peer);
                int flags =
                        mutual && bothWays(policy, partner) ? LinkTable.OPENED | LinkTable.ACCEPTED : LinkTable.OPENED;
                table.append(peer, partner, announced(costs, peer, partner), flags);
                if (!mutual && bothWays(policy, peer)) {
                    table.append(partner, peer, announced(costs, partner, peer), LinkTable.ACCEPTED);
                }
                room[partner]--;
            }
        }
        return new GameSearchContext(table, vectors, costs, room, policy);
    }

    private static boolean bothWays(WiringPolicy policy, int opener) {
        return PolicyHooks.forPeer(policy, opener).linkUse() == WiringPolicy.LinkUse.BOTH_WAYS;
    }

    /** Returns the length that a peer adds to its partner's vector. A lie distorts it by the same factor as the cost. */
    private static int announced(Costs costs, int from, int to) {
        int length = measured(costs.network(), from, to, costs.nowMicros());
        Overlay believed = costs.believed();
        if (believed == null || length == PathAlgebra.MAX_LINK_COST) {
            return length;
        }
        int claimed = believed.cost(from, to);
        if (claimed == PathAlgebra.NO_LINK) {
            return PathAlgebra.MAX_LINK_COST;
        }
        PathAlgebra algebra = costs.network().algebra();
        int cost = costs.network().cost(from, to, costs.nowMicros());
        long distorted = (long) length * Math.max(1, LinkTable.length(algebra, claimed, claimed));
        return (int)
                Math.min(PathAlgebra.MAX_LINK_COST, distorted / Math.max(1, LinkTable.length(algebra, cost, cost)));
    }

    /** Returns the length of an open link. One that does not work in both directions is as long as possible. */
    private static int measured(CostTable costs, int from, int to, long nowMicros) {
        int length = ping(costs, from, to, nowMicros);
        return length == PathAlgebra.NO_LINK ? PathAlgebra.MAX_LINK_COST : length;
    }

    private static int ping(CostTable costs, int from, int to, long nowMicros) {
        return LinkTable.length(costs.algebra(), costs.cost(from, to, nowMicros), costs.cost(to, from, nowMicros));
    }

    LinkTable table() {
        return table;
    }

    /** Estimates the mean length of a direct link. */
    static double meanLength(CostTable network, int peers, long nowMicros, SplitMix64 random) {
        long sum = 0;
        int count = 0;
        for (int i = 0; i < SAMPLED_PAIRS; i++) {
            int length = ping(network, below(peers, random.nextInt()), below(peers, random.nextInt()), nowMicros);
            if (length != PathAlgebra.NO_LINK) {
                sum += length;
                count++;
            }
        }
        return (double) sum / Math.max(1, count);
    }

    @SuppressWarnings("ReferenceEquality") // The tables are the same object unless peers decide by coordinates.
    void apply(int peer, BoundedSearch.Change change) {
        int length = seen == network ? change.length() : measured(network, peer, change.opened(), nowMicros);
        table.replace(peer, change.closed(), change.opened(), length);
        room[change.opened()]--;
        if (change.closed() != BoundedSearch.NOBODY) {
            room[change.closed()]++;
        }
    }

    @Override
    public int randomPeer(int bits) {
        return accepting == null ? below(room.length, bits) : accepting[below(accepting.length, bits)];
    }

    @Override
    public int length(int self, int link) {
        return honest ? super.length(self, link) : measured(network, self, neighbour(self, link), nowMicros);
    }

    @Override
    public int ping(int self, int other) {
        return refusing.get(other) ? PathAlgebra.NO_LINK : ping(seen, self, other, nowMicros);
    }

    @Override
    public long prefetch(int self, int[] peers, int count) {
        return seen.prefetch(self, peers, count) + super.prefetch(self, peers, count);
    }

    @Override
    public boolean hasRoom(int peer) {
        return room[peer] > 0;
    }
}
