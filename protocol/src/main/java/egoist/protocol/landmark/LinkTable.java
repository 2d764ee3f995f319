package egoist.protocol.landmark;

import egoist.protocol.metric.PathAlgebra;
import java.util.Arrays;

/**
 * Adjacency lists of the whole overlay for the policy {@code BoundedBestResponse}. For each peer, the table stores its
 * neighbours, the length of each link, and which end opened the link.
 *
 * <p>All lists share one array. A peer's list consists of its number of links followed by the neighbours' ids, so one
 * step of a random walk reads only one cache line. A list that outgrows its space moves to the end of the array, so
 * memory stays linear in the number of links even if a few peers have very many. Several threads may read the table as
 * long as none modifies it.
 */
public final class LinkTable {
    /** The flag of a link that the row's peer opened. */
    public static final int OPENED = 1;

    /** The flag of a link that the neighbour opened. A link has both flags if each end chose the other. */
    public static final int ACCEPTED = 2;

    private static final int FLAG_BITS = 2;

    /** The inverse of a bandwidth in kbit/s is multiplied by this number, so that 1 Gbit/s has the length 1,000. */
    private static final int REFERENCE_BANDWIDTH = 1_000_000_000;

    private final int peers;
    private final int stride;
    /** The rows. In the first element of a row that has moved stands the negated index of its new place. */
    private int[] cells;
    /** The length of each link at the index of its neighbour, and the capacity of each row at the row's index. */
    private int[] lengths;

    private int used;

    /**
     * Creates a table without links.
     *
     * @param usualLinks a number of links that few peers exceed
     */
    public LinkTable(int peers, int usualLinks) {
        this.peers = peers;
        this.stride = usualLinks + 1;
        this.used = peers * stride;
        this.cells = new int[used];
        this.lengths = new int[used];
        for (int peer = 0; peer < peers; peer++) {
            lengths[peer * stride] = usualLinks;
        }
    }

    /**
     * Returns the length of a link from the costs of its two directions. For delays, it is half the round trip, which
     * is what a ping measures. For bandwidths, it is inversely proportional to their mean, as in OSPF.
     *
     * @return {@link PathAlgebra#NO_LINK} if either direction is impossible
     */
    public static int length(PathAlgebra algebra, int there, int back) {
        if (there == PathAlgebra.NO_LINK || back == PathAlgebra.NO_LINK) {
            return PathAlgebra.NO_LINK;
        }
        int mean = (there + back) >>> 1;
        return algebra == PathAlgebra.ADDITIVE
                ? mean
                : Math.min(PathAlgebra.MAX_LINK_COST, REFERENCE_BANDWIDTH / Math.max(1, mean));
    }

    public int peers() {
        return peers;
    }

    /** Returns the position of a peer's links. They are numbered from 0, and the position is valid until a change. */
    public int row(int peer) {
        int at = peer * stride;
        return cells[at] < 0 ? -cells[at] : at;
    }

    /** Returns the number of links in a {@link #row}. */
    public int size(int row) {
        return cells[row];
    }

    public int neighbour(int row, int link) {
        return cells[row + 1 + link] >>> FLAG_BITS;
    }

    public int length(int row, int link) {
        return lengths[row + 1 + link];
    }

    /** Returns whether a link has the flag {@link #OPENED} or {@link #ACCEPTED}. */
    public boolean has(int row, int link, int flag) {
        return (cells[row + 1 + link] & flag) != 0;
    }

    /** Returns the peers to which a peer opened links. */
    public int[] opened(int peer) {
        int row = row(peer);
        int[] opened = new int[size(row)];
        int count = 0;
        for (int link = 0; link < opened.length; link++) {
            if (has(row, link, OPENED)) {
                opened[count++] = neighbour(row, link);
            }
        }
        return Arrays.copyOf(opened, count);
    }

    /** Appends a link to the row of {@code peer} only. The row must not contain that neighbour yet. */
    public void append(int peer, int neighbour, int length, int flags) {
        int row = row(peer);
        if (cells[row] == lengths[row]) {
            row = move(peer, row);
        }
        int at = row + ++cells[row];
        cells[at] = neighbour << FLAG_BITS | flags;
        lengths[at] = length;
    }

    /**
     * Replaces a link that a peer has opened, in the rows of all peers that it concerns.
     *
     * @param closed negative if the peer only adds a link
     */
    public void replace(int peer, int closed, int opened, int length) {
        if (closed >= 0) {
            clear(peer, closed, OPENED);
            clear(closed, peer, ACCEPTED);
        }
        append(peer, opened, length, OPENED);
        append(opened, peer, length, ACCEPTED);
    }

    /** Clears flags of a link, and removes the link if it has none left. */
    private void clear(int peer, int neighbour, int flags) {
        int row = row(peer);
        int last = row + cells[row];
        for (int at = row + 1; at <= last; at++) {
            if (cells[at] >>> FLAG_BITS == neighbour) {
                cells[at] &= ~flags;
                if (cells[at] == neighbour << FLAG_BITS) {
                    cells[at] = cells[last];
                    lengths[at] = lengths[last];
                    cells[row]--;
                }
                return;
            }
        }
    }

    private int move(int peer, int row) {
        int capacity = 2 * cells[row] + 1;
        int place = used;
        used += capacity + 1;
        if (used > cells.length) {
            cells = Arrays.copyOf(cells, used + used / 4);
            lengths = Arrays.copyOf(lengths, cells.length);
        }
        System.arraycopy(cells, row, cells, place, cells[row] + 1);
        System.arraycopy(lengths, row, lengths, place, cells[row] + 1);
        lengths[place] = capacity;
        cells[peer * stride] = -place;
        return place;
    }
}
