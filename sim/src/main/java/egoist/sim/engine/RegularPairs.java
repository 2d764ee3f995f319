package egoist.sim.engine;

import java.util.Arrays;

/**
 * Records which members are <em>regular</em> to which peers. A member is regular to a peer if the peer considers it
 * alive and awaits nothing from it, so that hearing from it does not change the peer's failure detector.
 *
 * <p>The relation is stored twice, by peer and by member. Pings need one peer's view of many members, and floods need
 * many peers' views of one member.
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
