package egoist.sim.harness;

import egoist.protocol.fullview.Peer;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;

/**
 * Builds the graph of the overlay as one peer believes it to be: the peer's own links, plus the links that other peers
 * have announced to it. This graph may be outdated or contain false announcements. The measuring code uses it to find
 * the routes that the peer would choose, which may differ from the best routes in the true overlay.
 */
public final class PeerView {
    private PeerView() {}

    /** Returns the overlay as a peer sees it: the links announced to it, and its own. */
    public static Overlay of(Peer peer, int peers) {
        Overlay heard = peer.countedLinks();
        Overlay view = heard.peers() == peers ? heard : resized(heard, peers);
        view.clear(peer.id());
        Wiring own = peer.carrying();
        for (int i = 0; i < own.size(); i++) {
            int cost = peer.linkCost(own.neighbour(i));
            if (cost != PathAlgebra.NO_LINK) {
                view.add(peer.id(), own.neighbour(i), cost);
            }
        }
        return view;
    }

    private static Overlay resized(Overlay heard, int peers) {
        Overlay copy = new Overlay(peers, Math.max(1, heard.stride()));
        for (int from = 0; from < heard.peers(); from++) {
            for (int link = heard.first(from), end = link + heard.degree(from); link < end; link++) {
                copy.add(from, heard.targets()[link], heard.costs()[link]);
            }
        }
        return copy;
    }
}
