package egoist.sim.engine;

import java.util.Arrays;

/**
 * Which peers' signs of life change nothing for whom. Kept by both ends, since pings ask for one peer's view of many, and news for
 * many peers' view of one.
 */
final class Regularity {
    private final int words;
    /** A row of bits for each peer: the members that are regular to it. */
    private final long[] members;
    /** A row of bits for each member: the peers that it is regular to. */
    private final long[] peers;
    /** The members whose signs of life ever mattered to anybody. Without pings there are none. */
    private final boolean[] doubted;

    Regularity(int peers) {
        this.words = (peers + Long.SIZE - 1) / Long.SIZE;
        this.members = new long[peers * words];
        this.peers = new long[peers * words];
        this.doubted = new boolean[peers];
    }

    /** Signs of life of that member matter to some peer. */
    void doubt(int member) {
        doubted[member] = true;
    }

    /** Whether a peer may take that member for dead, or wait for it. */
    boolean mayMiss(int member, int peer) {
        return doubted[member] && !is(member, peer);
    }

    boolean is(int member, int peer) {
        return (peers[member * words + (peer >> 6)] >>> peer & 1) != 0;
    }

    void set(int member, int peer, boolean regular) {
        set(members, peer, member, regular);
        set(peers, member, peer, regular);
    }

    private void set(long[] rows, int row, int column, boolean regular) {
        int at = row * words + (column >> 6);
        rows[at] = regular ? rows[at] | 1L << column : rows[at] & ~(1L << column);
    }

    /** Those of 64 ids, from 64 times {@code word} on, that are regular to a peer, and it to them. */
    long mutual(int peer, int word) {
        return members[peer * words + word] & peers[peer * words + word];
    }

    /** The peer begins a new life, and has met nobody. */
    void forget(int peer) {
        Arrays.fill(members, peer * words, (peer + 1) * words, 0);
        long rest = ~(1L << peer);
        for (int at = peer >> 6; at < peers.length; at += words) {
            peers[at] &= rest;
        }
    }
}
