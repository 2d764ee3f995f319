package egoist.protocol;

import egoist.protocol.message.Announcement;
import egoist.protocol.overlay.IdSet;
import egoist.protocol.overlay.LinkStateDatabase;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Orphans are members without in-links: newcomers, and dead members that some peers still consider alive. No path leads to them,
 * so under the papers' cost every peer that decides next must link to them first. That gives many links where one is enough, or
 * none.
 *
 * <p>Here only peers linked with an orphan care for it at first. One of the peers it links to, the same in every view, decides at
 * once. A peer not linked with the orphan links to it only after seeing it orphaned for two epochs. With {@code orphans: all},
 * every peer follows the papers' cost.
 */
final class Orphans {
    private final int self;
    private final PeerConfig config;
    private final LinkStateDatabase database;
    private final Membership membership;
    private final LinkProber prober;
    private IdSet seen = new IdSet();
    private IdSet seenBefore = new IdSet();

    Orphans(PeerContext context, LinkStateDatabase database, Membership membership, LinkProber prober) {
        this.self = context.id();
        this.config = context.config();
        this.database = database;
        this.membership = membership;
        this.prober = prober;
    }

    /** An epoch begins. */
    void nextEpoch() {
        seenBefore = seen;
        seenBefore.trim();
        seen = new IdSet();
    }

    /** Remembers the orphans of a view. New ones are pinged, because they may be dead. */
    void note(Overlay view, int[] members, Wiring chosen) {
        BitSet orphans = among(view, members, chosen);
        for (int id = orphans.nextSetBit(0); id >= 0; id = orphans.nextSetBit(id + 1)) {
            if (!seen.get(id)) {
                seen.set(id);
                prober.checkOrphan(id);
            }
        }
    }

    /**
     * The weights of all targets for this peer, with 0 for the orphans that others care for.
     *
     * @param weights as in a problem, null for one each
     */
    int @Nullable [] weights(Overlay view, int[] members, Wiring chosen, int @Nullable [] weights) {
        if (config.rewiring().orphansForAll()) {
            return weights;
        }
        BitSet orphans = among(view, members, chosen);
        for (int id = seenBefore.nextSetBit(0); id >= 0; id = seenBefore.nextSetBit(id + 1)) {
            orphans.clear(id);
        }
        if (orphans.isEmpty()) {
            return weights;
        }
        int[] cares = weights == null ? new int[view.peers()] : weights.clone();
        if (weights == null) {
            Arrays.fill(cares, 1);
        }
        for (int id = orphans.nextSetBit(0); id >= 0; id = orphans.nextSetBit(id + 1)) {
            cares[id] = 0;
        }
        return cares;
    }

    /** Members without in-links that are not linked with this peer in either direction. */
    private BitSet among(Overlay view, int[] members, Wiring chosen) {
        boolean[] linked = new boolean[view.peers()];
        int[] targets = view.targets();
        for (int member : members) {
            int link = member * view.stride();
            for (int end = member == self ? link : link + view.degree(member); link < end; link++) {
                linked[targets[link] == self ? member : targets[link]] = true;
            }
        }
        BitSet orphans = new BitSet();
        for (int member : members) {
            if (!linked[member]) {
                orphans.set(member);
            }
        }
        for (int i = 0; i < chosen.size(); i++) {
            orphans.clear(chosen.neighbour(i));
        }
        orphans.clear(self);
        return orphans;
    }

    /**
     * Whether a peer that lost a link by a new announcement {@link #waits} for this one now. {@code next} is null if the origin
     * died.
     */
    boolean leftWaiting(Announcement before, @Nullable Announcement next, Wiring chosen) {
        Announcement after = next == null || next.draining() ? null : next;
        if (!takesTurns() || (after != null && after.hasLinksOf(before))) {
            return false;
        }
        for (int i = 0; i < before.degree(); i++) {
            int target = before.neighbour(i);
            if ((after == null || !after.linksTo(target)) && waits(target, chosen)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether that peer waits for a link from this one: it is an orphan, it links to this peer, and it is this peer's turn.
     */
    boolean waits(int id, Wiring chosen) {
        Announcement announcement = database.live(id);
        if (!takesTurns() || announcement == null || announcement.draining() || !announcement.linksTo(self)) {
            return false;
        }
        if (turn(announcement) != self || prober.cost(id) < 0 || chosen.contains(id)) {
            return false;
        }
        for (int origin = 0; origin < database.ids(); origin++) {
            Announcement other = database.live(origin);
            if (other != null && other.linksTo(id) && !other.draining() && membership.alive(origin)) {
                return false;
            }
        }
        return true;
    }

    /** Whether orphans can wait for this peer: they are left to their neighbours, and it ever chooses links. */
    private boolean takesTurns() {
        return !config.rewiring().orphansForAll() && config.rewiring().epochMicros() > 0;
    }

    /**
     * The neighbour whose turn it is to link back to an orphan, given the orphan's announcement. Neighbours that leave soon are
     * skipped. Places on the ring decide, because small ids differ between live nodes.
     */
    private int turn(Announcement announcement) {
        RingOrder ring = config.ring().ordersOrphanTurns() ? config.ring() : RingOrder.BY_ID;
        int[] neighbours = neighbours(announcement, ring);
        int first = Math.floorMod(ring.place(announcement.origin()), neighbours.length);
        for (int i = 0; i < neighbours.length; i++) {
            int neighbour = neighbours[(first + i) % neighbours.length];
            if (!database.draining(neighbour)) {
                return neighbour;
            }
        }
        return neighbours[first];
    }

    private static int[] neighbours(Announcement announcement, RingOrder ring) {
        int[] ascending = new int[announcement.degree()];
        Arrays.setAll(ascending, announcement::neighbour);
        return ring.sorted(ascending);
    }
}
