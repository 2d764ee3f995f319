package egoist.sim.policy;

import egoist.protocol.random.SplitMix64;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Chooses a simulated peer's links as the distributed hash table Kademlia does (Maymounkov and Mazieres, IPTPS 2002).
 * Bucket i of a peer holds contacts whose keys first differ from the peer's own key in bit i. Contacts are chosen at
 * random, and are kept until they leave the overlay. With proximity neighbour selection (Gummadi et al., SIGCOMM 2003),
 * a peer instead takes the contacts with the best links from a random sample of the bucket's candidates.
 *
 * <p>Among n peers, about log2 n buckets have candidates. The peer's links are dealt out to these buckets in turn, so
 * the number of links determines the bucket size. If there are fewer links than buckets, the peer fills evenly spaced
 * buckets, including the farthest and the nearest.
 *
 * @param sample the number of peers from which each contact is selected; 1 for plain Kademlia
 * @param seed determines the order in which each peer learns of the others
 */
record Kademlia(Keys keys, int sample, long seed) implements Structure {
    @Override
    public void pick(Picks picks) {
        List<Bucket> buckets = buckets(picks);
        int used = Math.min(picks.degree(), buckets.size());
        boolean any = true;
        while (any && !picks.full()) {
            any = false;
            for (int turn = 0; turn < used && !picks.full(); turn++) {
                int index = turn == 0 ? 0 : turn * (buckets.size() - 1) / (used - 1);
                any |= picks.add(buckets.get(index).take());
            }
        }
    }

    /** Returns the buckets whose range holds a peer to link to, the farthest first. */
    private List<Bucket> buckets(Picks picks) {
        long own = keys.of(picks.self());
        SplitMix64 random = new SplitMix64(SplitMix64.mix(seed + picks.self()));
        int[] current = picks.current();
        List<Bucket> buckets = new ArrayList<>();
        int sharingPrefix = keys.peers.length;
        for (int bit = keys.bits - 1; bit >= 0 && sharingPrefix > 1; bit--) {
            long lowest = ((own >>> bit) ^ 1) << bit;
            int first = keys.below(lowest);
            int length = keys.below(lowest + (1L << bit)) - first;
            sharingPrefix -= length;
            Bucket bucket = new Bucket(picks, Walk.shuffled(keys.peers, first, length, random));
            for (int contact : current) {
                if (sample == 1 && picks.free(contact) && (keys.of(contact) ^ own) >>> bit == 1) {
                    bucket.known.add(contact);
                }
            }
            bucket.learn();
            if (!bucket.known.isEmpty()) {
                buckets.add(bucket);
            }
        }
        return buckets;
    }

    /** The candidates for one bucket. */
    private final class Bucket {
        private final Picks picks;
        private final Walk unknown;
        private final PriorityQueue<Integer> known;

        Bucket(Picks picks, Walk unknown) {
            this.picks = picks;
            this.unknown = unknown;
            this.known = new PriorityQueue<>(sample == 1 ? picks.byTies() : picks.byCost());
        }

        /** Adds peers until the sample is complete. */
        void learn() {
            while (known.size() < sample) {
                int peer = unknown.next(picks::free);
                if (peer == Picks.NONE) {
                    return;
                }
                known.add(peer);
            }
        }

        /** Removes and returns the best candidate, or {@link Picks#NONE} if none is left. */
        int take() {
            learn();
            return known.isEmpty() ? Picks.NONE : known.remove();
        }
    }
}
