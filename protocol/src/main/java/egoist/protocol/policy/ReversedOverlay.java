package egoist.protocol.policy;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;

/**
 * Caches a copy of the overlay graph in which every link points in the opposite direction. {@link BlockPaths} needs
 * this graph to find the shortest paths from all peers to one peer in a single search. The overlay changes little
 * between two calls, so each call updates only the links that have changed. Not thread-safe.
 */
final class ReversedOverlay {
    /** If the links of more than one in so many peers differ, it is faster to reverse all links. */
    private static final int PEERS_PER_CHANGE = 8;

    private Overlay forwards = new Overlay(0, 1);
    private Overlay backwards = new Overlay(0, 1);

    /** Returns the reverse of any overlay. The next call overwrites it, and the caller must not modify it. */
    Overlay of(Overlay overlay) {
        if (overlay.peers() != forwards.peers() || !update(overlay)) {
            forwards = overlay.copy();
            backwards = overlay.reversed();
        }
        return backwards;
    }

    /** Reverses the links that differ. Returns false if it gave up. */
    private boolean update(Overlay overlay) {
        int allowed = overlay.peers() / PEERS_PER_CHANGE;
        for (int peer = 0; peer < overlay.peers(); peer++) {
            if (differs(overlay, peer) && (allowed-- == 0 || !replaceLinks(overlay, peer))) {
                return false;
            }
        }
        return true;
    }

    private boolean differs(Overlay overlay, int peer) {
        if (overlay.degree(peer) != forwards.degree(peer)) {
            return true;
        }
        int now = overlay.first(peer);
        int before = forwards.first(peer);
        int difference = 0;
        for (int i = 0; i < overlay.degree(peer); i++) {
            difference |= overlay.targets()[now + i] ^ forwards.targets()[before + i];
            difference |= overlay.costs()[now + i] ^ forwards.costs()[before + i];
        }
        return difference != 0;
    }

    /** Returns false if the peer lists a link twice, which {@link Overlay#add} cannot insert in order. */
    private boolean replaceLinks(Overlay overlay, int peer) {
        for (int link = forwards.first(peer), end = link + forwards.degree(peer); link < end; link++) {
            backwards.remove(forwards.targets()[link], peer);
        }
        forwards.clear(peer);
        for (int link = overlay.first(peer), end = link + overlay.degree(peer); link < end; link++) {
            int target = overlay.targets()[link];
            if (backwards.cost(target, peer) != PathAlgebra.NO_LINK) {
                return false;
            }
            forwards.add(peer, target, overlay.costs()[link]);
            backwards.add(target, peer, overlay.costs()[link]);
        }
        return true;
    }
}
