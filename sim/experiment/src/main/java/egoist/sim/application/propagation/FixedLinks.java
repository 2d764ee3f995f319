package egoist.sim.application.propagation;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.sim.engine.Carriage;
import egoist.sim.network.LinkCosts;
import java.util.Arrays;

/**
 * Provides the links and delays for simulating a broadcast on an overlay that does not change. All delays are those of
 * one fixed moment. A packet is lost only if the underlying network has no path between its sender and its receiver.
 */
final class FixedLinks implements Carriage {
    private static final int SLOTS = 4_096;

    private final Overlay links;
    private final LinkCosts delays;
    private final long nowMicros;
    /**
     * The links of the peer whose neighbours were listed last, indexed by the low bits of their targets. This saves a
     * search.
     */
    private final int[] listed = new int[SLOTS];

    private int listedPeer;
    private int listedFirst;
    private int listedEnd;

    /** @param links the overlay, with delays as link costs */
    FixedLinks(Overlay links, LinkCosts delays, long nowMicros) {
        this.links = links;
        this.delays = delays;
        this.nowMicros = nowMicros;
    }

    @Override
    public int peers() {
        return links.peers();
    }

    @Override
    public long nowMicros() {
        return nowMicros;
    }

    @Override
    public int[] neighbours(int peer, long atMicros) {
        int first = links.first(peer);
        int[] neighbours = Arrays.copyOfRange(links.targets(), first, first + links.degree(peer));
        for (int i = 0; i < neighbours.length; i++) {
            listed[neighbours[i] % SLOTS] = first + i;
        }
        listedPeer = peer;
        listedFirst = first;
        listedEnd = first + neighbours.length;
        return neighbours;
    }

    @Override
    public long delayMicros(int from, int to, long atMicros) {
        int link = listed[to % SLOTS];
        if (from == listedPeer && link >= listedFirst && link < listedEnd && links.targets()[link] == to) {
            return links.costs()[link];
        }
        int delay = from == listedPeer ? links.cost(from, to) : PathAlgebra.NO_LINK;
        delay = delay == PathAlgebra.NO_LINK ? delays.cost(from, to, nowMicros) : delay;
        return delay == PathAlgebra.NO_LINK ? LOST : delay;
    }
}
