package egoist.sim.application.propagation;

import egoist.protocol.forwarding.Pieces;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which pieces of one broadcast message each simulated peer has received, and when. It also tells when a peer
 * had enough pieces to reconstruct the message.
 */
final class PieceStore {
    /** Returned in place of an index for a piece that tells its receiver nothing new. */
    static final int REDUNDANT = -1;

    final int needed;
    final int total;

    private final @Nullable RankModel ranks;
    /** The arrival of each piece, by {@link #slot}. Empty under network coding, where no two pieces are the same. */
    private final long[] pieceMicros;

    private final long[] completeMicros;
    private final int[] counts;

    PieceStore(Pieces pieces, int bytes, int peers, int source) {
        this.needed = pieces.needed(bytes);
        this.total = pieces.total(bytes);
        this.ranks = pieces.coding() == Pieces.Coding.NETWORK ? new RankModel(peers, needed, source) : null;
        this.pieceMicros = PropagationResult.never(recodes() ? 0 : peers * total);
        this.completeMicros = PropagationResult.never(peers);
        this.counts = new int[peers];
        counts[source] = total;
        completeMicros[source] = 0;
        if (!recodes()) {
            Arrays.fill(pieceMicros, slot(source, 0), slot(source, total), 0);
        }
    }

    boolean recodes() {
        return ranks != null;
    }

    /** Returns the position of a peer's piece in an array for all peers and pieces. */
    int slot(int peer, int index) {
        return peer * total + index;
    }

    /** Returns how many more pieces a peer needs; negative if it has more than enough. */
    int missing(int peer) {
        return needed - counts[peer];
    }

    /** Returns when a peer had enough pieces, or {@link PropagationResult#NEVER}. */
    long completeMicros(int peer) {
        return completeMicros[peer];
    }

    /** Returns since when a peer has had no use for a piece, or {@link PropagationResult#NEVER}. */
    long unwantedMicros(int peer, int index) {
        return recodes() ? completeMicros[peer] : Math.min(completeMicros[peer], pieceMicros[slot(peer, index)]);
    }

    boolean wants(int peer, int index) {
        return unwantedMicros(peer, index) == PropagationResult.NEVER;
    }

    /** Stores a piece, and returns its index at the receiver or {@link #REDUNDANT}. */
    int add(Transfer piece, long now) {
        int peer = piece.to();
        int index = recodes() ? counts[peer] : piece.index();
        if (ranks == null && pieceMicros[slot(peer, index)] == PropagationResult.NEVER) {
            pieceMicros[slot(peer, index)] = now;
        } else if (ranks == null || !ranks.receive(piece.from(), piece.rank(), peer)) {
            return REDUNDANT;
        }
        if (++counts[peer] == needed) {
            completeMicros[peer] = now;
        }
        return index;
    }
}
