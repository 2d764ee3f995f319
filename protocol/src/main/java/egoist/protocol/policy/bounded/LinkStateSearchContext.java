package egoist.protocol.policy.bounded;

import static egoist.protocol.metric.PathAlgebra.NO_LINK;

import egoist.protocol.landmark.LandmarkVectors;
import egoist.protocol.landmark.LinkTable;
import egoist.protocol.landmark.Workers;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.TwoWayLinks;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.SoftLimit;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;

/**
 * Runs the neighbour selection policy {@link BoundedBestResponse} on a peer that has all of the overlay's links in its
 * link-state database, as a real node does. The policy is designed to ping other peers, and to ask them for the lengths
 * of their shortest paths to a few landmark peers. This implementation of {@link SearchContext} sends no such requests.
 * It computes the path lengths from the database, and answers each ping with the link cost that the peer has already
 * measured.
 */
final class LinkStateSearchContext extends TableSearchContext {
    private final int[] linkable;
    private final int[] lengths;
    private final int mostLinks;

    private LinkStateSearchContext(
            LinkTable table, LandmarkVectors vectors, int[] linkable, int[] lengths, int mostLinks) {
        super(table, vectors);
        this.linkable = linkable;
        this.lengths = lengths;
        this.mostLinks = mostLinks;
    }

    /** Fills the peer's empty slots, or makes at most one swap. */
    static Wiring decide(BoundedBestResponse rule, WiringProblem problem, int[] linkable, int period) {
        int self = problem.self();
        int[] members = problem.members();
        int[] lengths = new int[problem.linkCosts().length];
        Arrays.fill(lengths, NO_LINK);
        double sum = 0;
        for (int other : linkable) {
            lengths[other] = length(problem, problem.linkCosts()[other], NO_LINK);
            sum += lengths[other];
        }
        LinkTable table = table(problem, lengths);
        LandmarkVectors vectors = new LandmarkVectors(table.peers(), Math.min(rule.landmarks(), members.length));
        int[] elected = LandmarkVectors.elect(vectors.landmarks(), members.length, i -> members[i], period);
        vectors.spread(table, elected, sum / linkable.length, Workers.ONE);
        // Ids differ between real nodes, but the ring does not, so all peers measure heights from the same root.
        vectors.rank(table, problem.ring()[0], Workers.ONE);
        int limit = rule.mostLinks(problem.degree());
        SearchContext context = new LinkStateSearchContext(
                table, vectors, linkable, lengths, rule.isSoft() ? SoftLimit.inDecision(problem, limit) : limit);
        BoundedSearch search = new BoundedSearch(rule, vectors.words(), problem.degree());
        SplitMix64 seeds = new SplitMix64(problem.seed());
        BoundedSearch.Change change;
        do {
            change = search.decide(context, self, problem.degree(), seeds.nextLong());
            if (change != null) {
                table.replace(self, change.closed(), change.opened(), change.length());
            }
        } while (change != null && table.opened(self).length < problem.degree());
        return Wiring.of(table.opened(self));
    }

    private static int length(WiringProblem problem, int there, int back) {
        return LinkTable.length(problem.algebra(), there, back == NO_LINK ? there : back);
    }

    /** Copies the known links, except that the peer's own wiring replaces what the database holds of it. */
    private static LinkTable table(WiringProblem problem, int[] lengths) {
        Overlay overlay = problem.overlay();
        int self = problem.self();
        LinkTable table = new LinkTable(overlay.peers(), 4 * problem.degree());
        boolean[] opened = new boolean[overlay.peers()];
        Arrays.stream(problem.current().toArray())
                .filter(other -> other < lengths.length && lengths[other] != NO_LINK)
                .limit(problem.degree())
                .forEach(other -> opened[other] = true);
        boolean[] accepted = TwoWayLinks.linksHere(problem);
        for (int peer : problem.members()) {
            if (peer == self) {
                continue;
            }
            for (int link = 0; link < overlay.degree(peer); link++) {
                int at = overlay.first(peer) + link;
                int neighbour = overlay.targets()[at];
                if (neighbour != self) {
                    int length = length(problem, overlay.costs()[at], overlay.cost(neighbour, peer));
                    table.append(peer, neighbour, length, LinkTable.OPENED);
                }
            }
            if (opened[peer] || accepted[peer]) {
                int length =
                        lengths[peer] != NO_LINK ? lengths[peer] : length(problem, overlay.cost(peer, self), NO_LINK);
                table.append(self, peer, length, opened[peer] ? LinkTable.OPENED : LinkTable.ACCEPTED);
                table.append(peer, self, length, opened[peer] ? LinkTable.ACCEPTED : LinkTable.OPENED);
            }
        }
        return table;
    }

    @Override
    public int randomPeer(int bits) {
        return linkable[below(linkable.length, bits)];
    }

    @Override
    public int ping(int self, int other) {
        return other < lengths.length ? lengths[other] : NO_LINK;
    }

    @Override
    public boolean hasRoom(int peer) {
        return mostLinks == TwoWayLinks.ANY_LINKS || links(peer) < mostLinks;
    }
}
