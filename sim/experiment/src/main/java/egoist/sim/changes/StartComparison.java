package egoist.sim.changes;

import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.FixedLinks;
import egoist.sim.changes.LinkChange.Kind;
import egoist.sim.measure.Measured;
import egoist.sim.network.PeerResolver;
import egoist.sim.policy.StartLinks;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/**
 * Compares the final overlay of a simulation with the file from which it started. It lists the links that were added
 * and removed, and tells those that the policy has replaced from those for which k had no room.
 */
public final class StartComparison {

    private final StartLinks start;
    private final Overlay before;
    private final Overlay after;
    private final int[] present;

    /** @param present the peers that are online at the end, ascending; the links of the others do not count */
    public StartComparison(StartLinks start, Overlay after, int[] present) {
        this.start = start;
        this.before = start.possibleLinks(present);
        this.after = after;
        this.present = present;
    }

    private boolean isRemoved(int from, int to) {
        return before.cost(from, to) >= 0 && after.cost(from, to) < 0;
    }

    private boolean isAdded(int from, int to) {
        return after.cost(from, to) >= 0 && !start.lists(from, to);
    }

    /** Returns the removed links and then the added ones. A link that changed in both directions is listed once. */
    public List<LinkChange> changes(PeerResolver network) {
        List<LinkChange> changes = new ArrayList<>();
        list(Kind.REMOVE, before, this::isRemoved, network, changes);
        list(Kind.ADD, after, this::isAdded, network, changes);
        return changes;
    }

    private void list(
            Kind kind,
            Overlay links,
            BiPredicate<Integer, Integer> changed,
            PeerResolver network,
            List<LinkChange> changes) {
        for (int peer : present) {
            for (int other : AllowedLinks.neighbours(links, peer)) {
                boolean bothWays = changed.test(other, peer);
                if (changed.test(peer, other) && (!bothWays || peer < other)) {
                    LinkChange.Link link = LinkChange.Link.of(peer, other, network, bothWays, links.cost(peer, other));
                    changes.add(new LinkChange(kind, link, 0, null));
                }
            }
        }
    }

    /**
     * Returns the share of the file's links that the policy has replaced, where each direction counts by itself. If
     * peers had to close links because of k, their number follows.
     *
     * @param degree k
     */
    public List<Measured> measures(WiringPolicy policy, int degree) {
        long all = IntStream.of(present).mapToLong(before::degree).sum();
        long replaced = IntStream.of(present)
                .flatMap(peer ->
                        IntStream.of(AllowedLinks.neighbours(before, peer)).filter(other -> isRemoved(peer, other)))
                .count();
        BitSet online = new BitSet();
        IntStream.of(present).forEach(online::set);
        long cut = 0;
        for (Map.Entry<Integer, Wiring> opened : start.opened(online::get).entrySet()) {
            int peer = opened.getKey();
            boolean bothWays = PolicyHooks.forPeer(policy, peer).linkUse() == WiringPolicy.LinkUse.BOTH_WAYS;
            int surplus =
                    FixedLinks.of(policy, peer) == null && AwaitingPlan.of(PolicyHooks.forPeer(policy, peer)) == null
                            ? opened.getValue().size() - policy.degree(degree, after.peers(), peer)
                            : 0;
            // A peer that has not chosen yet still has its surplus, and the other end may have opened a link again.
            int[] closed = IntStream.of(opened.getValue().toArray())
                    .filter(other -> after.cost(peer, other) < 0)
                    .limit(Math.max(0, surplus))
                    .toArray();
            for (int other : closed) {
                replaced -= (isRemoved(peer, other) ? 1 : 0) + (bothWays && isRemoved(other, peer) ? 1 : 0);
            }
            cut += closed.length;
        }
        Measured share = new Measured(Measured.REPLACED_SHARE, (double) replaced / all);
        return cut == 0 ? List.of(share) : List.of(share, new Measured(Measured.REMOVED_BY_K, (double) cut));
    }
}
