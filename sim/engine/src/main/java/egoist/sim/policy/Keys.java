package egoist.sim.policy;

import egoist.protocol.random.SplitMix64;
import egoist.sim.random.SeedStreams;
import java.util.Arrays;

/**
 * Gives each simulated peer a distinct key in a distributed hash table, such as Chord or Kademlia. It keeps the peers
 * sorted by key, so that the peers in a range of keys can be found by binary search.
 */
final class Keys {
    private static final int RANDOM_BITS = 62;
    /** The lowest bits of a random key are the peer's id, which makes the keys distinct. */
    private static final int ID_BITS = 24;

    /** The number of the highest bits of a random key, which are drawn. */
    static final int DRAWN_BITS = RANDOM_BITS - ID_BITS;

    /** The number of bits of a key. */
    final int bits;
    /** The peer ids in ascending order of their keys. */
    final int[] peers;

    private final long[] byPeer;
    private final long[] sorted;

    /** @param byPeer the distinct key of each peer id, from 0 to 2^bits - 1 */
    Keys(long[] byPeer, int bits) {
        this.bits = bits;
        this.byPeer = byPeer;
        this.sorted = byPeer.clone();
        Arrays.sort(sorted);
        this.peers = new int[byPeer.length];
        for (int peer = 0; peer < byPeer.length; peer++) {
            peers[below(byPeer[peer])] = peer;
        }
    }

    /** Draws uniformly random keys, as a hash function gives them. */
    static Keys random(int peers, SplitMix64 random) {
        long[] keys = new long[peers];
        Arrays.setAll(keys, peer -> random.nextLong(1L << DRAWN_BITS) << ID_BITS | peer);
        return new Keys(keys, RANDOM_BITS);
    }

    /** Returns the keys that all policies have in one seed. */
    static Keys of(int peers, SeedStreams seeds) {
        return random(peers, seeds.random("keys"));
    }

    long of(int peer) {
        return byPeer[peer];
    }

    /** Returns the number of keys below the given one, which is the index in {@link #peers} of its owner. */
    int below(long key) {
        int found = Arrays.binarySearch(sorted, key);
        return found >= 0 ? found : -found - 1;
    }
}
