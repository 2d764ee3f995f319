package egoist.sim.application.propagation;

import egoist.protocol.forwarding.dissemination.FixedOverlay;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * A snapshot of an overlay's links, for simulating the broadcast of a message that is split into pieces. A peer that no
 * longer needs a piece sends a <em>cancellation</em> to the neighbours that might still send it that piece. This class
 * knows who those neighbours are. It also tells whether two peers without a link could open a direct connection.
 */
final class PieceLinks {
    /** For each peer, the peers that have a link to it, in ascending order. */
    private final int[][] incoming;
    /** Those of {@link #incoming} that get the peer's cancellations. */
    private final int[][] pushers;

    private final BitSet accepting;

    /**
     * @param meshOnly whether only links of the mesh carry cancellations
     * @param accepting the peers to which a connection can be opened
     */
    PieceLinks(int peers, IntFunction<FixedOverlay.Neighbours> neighbours, boolean meshOnly, BitSet accepting) {
        this.incoming = reversed(peers, neighbours, false);
        this.pushers = meshOnly ? reversed(peers, neighbours, true) : incoming;
        this.accepting = accepting;
    }

    private static int[][] reversed(int peers, IntFunction<FixedOverlay.Neighbours> neighbours, boolean meshOnly) {
        IntStream.Builder[] senders = new IntStream.Builder[peers];
        Arrays.setAll(senders, peer -> IntStream.builder());
        for (int peer = 0; peer < peers; peer++) {
            FixedOverlay.Neighbours own = neighbours.apply(peer);
            for (int i = 0; i < own.ids().length; i++) {
                if (!meshOnly || own.mesh()[i]) {
                    senders[own.ids()[i]].add(peer);
                }
            }
        }
        return Arrays.stream(senders).map(each -> each.build().toArray()).toArray(int[][]::new);
    }

    /** Returns the number of peers to which a peer sends its cancellations. */
    int pushers(int peer) {
        return pushers[peer].length;
    }

    /** Returns whether {@code from} gets the cancellations of {@code to}. */
    boolean pushes(int from, int to) {
        return Arrays.binarySearch(pushers[to], from) >= 0;
    }

    /** Returns whether two peers have a link in either direction. */
    boolean linked(int one, int other) {
        return Arrays.binarySearch(incoming[one], other) >= 0 || Arrays.binarySearch(incoming[other], one) >= 0;
    }

    /** Returns whether at least one of two peers can open a connection to the other. */
    boolean canConnect(int one, int other) {
        return accepting.get(one) || accepting.get(other);
    }
}
