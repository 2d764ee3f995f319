package egoist.sim.engine;

import egoist.protocol.forwarding.Topology;
import egoist.protocol.forwarding.dissemination.Profiles;
import egoist.protocol.fullview.Peer;
import egoist.protocol.message.Announcement;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import java.util.ArrayDeque;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Saves time when simulated peers forward published messages along trees that they compute from their link-state
 * databases. Most peers have identical databases, so this cache gives those peers one shared graph ({@link Topology}).
 * Each tree is then computed once, instead of once at every peer.
 *
 * <p>The cache does not affect results, and is not saved in checkpoints.
 */
final class TopologyCache {
    /** While announcements are being flooded, this many different views are in use at once. */
    private static final int CAPACITY = 32;

    /** The newest first. */
    private transient @Nullable ArrayDeque<Entry> entries;

    private record Entry(long digest, @Nullable Announcement[] announcements, Topology topology) {}

    /** @param hopMicros what each hop takes besides its link; like the profiles, the same in all calls */
    Topology of(Peer peer, int peers, long hopMicros, Profiles profiles) {
        @Nullable Announcement[] announcements = new @Nullable Announcement[peers];
        for (int origin = 0; origin < peers; origin++) {
            Announcement newest = peer.announcement(origin);
            announcements[origin] = newest == null || newest.departed() ? null : newest;
        }
        entries = entries == null ? new ArrayDeque<>() : entries;
        for (Entry entry : entries) {
            // Equal digests are not enough: a peer that lies sends other links than it stores.
            if (entry.digest() == peer.linkStateDigest() && Arrays.equals(entry.announcements(), announcements)) {
                return entry.topology();
            }
        }
        if (entries.size() == CAPACITY) {
            entries.removeLast();
        }
        // Unused ids can change a tree, so the size must not depend on the peer that happens to ask first.
        Topology links = peer.topology(peers, id -> true);
        entries.addFirst(new Entry(peer.linkStateDigest(), announcements, profiles.addTo(withHops(links, hopMicros))));
        return entries.getFirst().topology();
    }

    private static Topology withHops(Topology known, long hopMicros) {
        if (hopMicros == 0) {
            return known;
        }
        Overlay links = Overlay.compact(known.peers(), 1);
        for (int peer = 0; peer < known.peers(); peer++) {
            for (int i = 0; i < known.costs(peer).length; i++) {
                long cost = Math.min(known.costs(peer)[i] + hopMicros, PathAlgebra.MAX_LINK_COST);
                links.add(peer, known.neighbours(peer)[i], (int) cost);
            }
        }
        return Topology.of(links);
    }
}
