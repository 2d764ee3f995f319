package egoist.sim.engine;

import java.util.Arrays;

/**
 * Records, for each pair of simulated peers A and B, whether A considers B alive and awaits no reply from B. If so, B
 * is called <em>regular</em> to A. A message from B then tells A's failure detector nothing new, so the simulator may
 * be able to skip the message to save time.
 *
 * <p>The data form a matrix with one bit for each pair. The matrix is stored twice, by rows and by columns, so that two
 * kinds of query are fast. {@link FastPathPings} asks what one peer believes about many others, and
 * {@link FastPathFlooding} asks what many peers believe about one.
 */
final class RegularPairs {
    private final int words;
    /**
     * One bit set per peer: the members that the peer considers regular, that is, alive and with no reply outstanding.
     */
    private final long[] members;
    /**
     * One bit set per member: the peers that consider the member regular, that is, alive and with no reply
     * outstanding.
     */
    private final long[] peers;
    /**
     * For each member, whether any peer has ever reported it as irregular: possibly dead, or with a reply outstanding.
     * All entries are false if pings are turned off.
     */
    private final boolean[] everIrregular;

    RegularPairs(int peers) {
        this.words = (peers + Long.SIZE - 1) / Long.SIZE;
        this.members = new long[peers * words];
        this.peers = new long[peers * words];
        this.everIrregular = new boolean[peers];
    }

    /** Records that some peer considers the member possibly dead, or is waiting for a reply from it. */
    void markIrregular(int member) {
        everIrregular[member] = true;
    }

    /** Returns whether the peer may consider the member dead or be waiting to hear from it. */
    boolean maySuspect(int member, int peer) {
        return everIrregular[member] && !is(member, peer);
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

    /**
     * Returns a bit mask of the members that {@code peer} considers regular (alive, with no reply outstanding) and
     * that consider {@code peer} regular too. The mask covers the 64 ids that start at {@code 64 * word}.
     */
    long mutual(int peer, int word) {
        return members[peer * words + word] & peers[peer * words + word];
    }

    /**
     * Forgets which members a peer considered alive with no reply outstanding. Called after the peer has left or
     * rejoined.
     */
    void forget(int peer) {
        Arrays.fill(members, peer * words, (peer + 1) * words, 0);
        long rest = ~(1L << peer);
        for (int at = peer >> 6; at < peers.length; at += words) {
            peers[at] &= rest;
        }
    }
}
