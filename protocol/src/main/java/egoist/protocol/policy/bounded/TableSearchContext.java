package egoist.protocol.policy.bounded;

import egoist.protocol.landmark.LandmarkVectors;
import egoist.protocol.landmark.LinkTable;

/**
 * A base class for implementations of {@link SearchContext} that have the whole overlay in memory, such as the
 * simulator's. It answers the queries of {@link BoundedSearch} about other peers by looking them up in a
 * {@link LinkTable} and in {@link LandmarkVectors}, without sending messages. A subclass supplies random peers, the
 * results of pings, and whether a peer accepts another link.
 */
public abstract class TableSearchContext implements SearchContext {
    private final LinkTable table;
    private final LandmarkVectors vectors;

    protected TableSearchContext(LinkTable table, LandmarkVectors vectors) {
        this.table = table;
        this.vectors = vectors;
    }

    /** Maps 32 random bits to a number from 0 to {@code bound - 1}. */
    protected static int below(int bound, int bits) {
        return (int) ((Integer.toUnsignedLong(bits) * bound) >>> Integer.SIZE);
    }

    @Override
    public final int links(int peer) {
        return table.size(table.row(peer));
    }

    @Override
    public final int neighbour(int peer, int link) {
        return table.neighbour(table.row(peer), link);
    }

    @Override
    public final boolean has(int self, int link, int flag) {
        return table.has(table.row(self), link, flag);
    }

    @Override
    public int length(int self, int link) {
        return table.length(table.row(self), link);
    }

    @Override
    public final void vector(int peer, long[] into, int at) {
        vectors.copy(peer, into, at);
    }

    @Override
    public final long height(int peer) {
        return vectors.height(peer);
    }

    @Override
    public final boolean descendsWithout(int peer, int excluded) {
        int row = table.row(peer);
        for (int link = 0; link < table.size(row); link++) {
            int neighbour = table.neighbour(row, link);
            if (neighbour != excluded && height(neighbour) < height(peer)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public long prefetch(int self, int[] peers, int count) {
        long any = 0;
        for (int i = 0; i < count; i++) {
            any += vectors.prefetch(peers[i]);
        }
        return any;
    }

    @Override
    public final int units(int length) {
        return vectors.units(length);
    }
}
