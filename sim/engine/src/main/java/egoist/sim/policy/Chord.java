package egoist.sim.policy;

import java.util.ArrayList;
import java.util.List;

/**
 * Chooses a simulated peer's links as the distributed hash table Chord does (Stoica et al., ToN 2003). For the peer
 * with key x, link i (a finger) leads to the first peer at or after x + 2^i on the ring of keys. With proximity
 * neighbour selection (Gummadi et al., SIGCOMM 2003), the finger instead leads to the peer with the best link among the
 * first few peers between x + 2^i and x + 2^(i+1). The link to the immediate successor is always kept, because the ring
 * depends on it.
 *
 * <p>Among n peers, a peer has about log2 n distinct fingers. If it may open more links, they go to the next peers on
 * the ring, like Chord's successor list. If it may open fewer, it keeps evenly spaced fingers, which amounts to Chord
 * with a base above 2.
 *
 * @param sample the number of peers from which each finger is selected; 1 for plain Chord
 */
record Chord(Keys keys, int sample) implements Structure {
    /** The peers from x + 2^i to x + 2^(i+1), of which {@code first} has been taken from {@code rest}. */
    private record Interval(int first, Walk rest) {}

    @Override
    public void pick(Picks picks) {
        List<Interval> intervals = intervals(picks);
        int fingers = Math.min(picks.degree(), intervals.size());
        for (int finger = 0; finger < fingers; finger++) {
            Interval interval = intervals.get(finger * intervals.size() / fingers);
            picks.add(finger == 0 ? interval.first : best(interval, picks));
        }
        Walk.inOrder(keys.peers, keys.below(keys.of(picks.self())), keys.peers.length)
                .fill(picks);
    }

    /** Returns the intervals that hold a peer to link to, the nearest first. */
    private List<Interval> intervals(Picks picks) {
        long own = keys.of(picks.self());
        int next = keys.below(own) + 1;
        List<Interval> intervals = new ArrayList<>();
        int end = index(own + (1L << keys.bits));
        for (int bit = keys.bits - 1; bit >= 0 && end > next; bit--) {
            int start = index(own + (1L << bit));
            Walk walk = Walk.inOrder(keys.peers, start, end - start);
            int first = walk.next(picks::free);
            if (first != Picks.NONE) {
                intervals.add(0, new Interval(first, walk));
            }
            end = start;
        }
        return intervals;
    }

    /** Returns the index of the first peer at or after a key. Both may be in their second turn around the ring. */
    private int index(long key) {
        long turn = 1L << keys.bits;
        return key < turn ? keys.below(key) : keys.peers.length + keys.below(key - turn);
    }

    private int best(Interval interval, Picks picks) {
        int best = interval.first;
        for (int compared = 1; compared < sample; compared++) {
            int peer = interval.rest.next(picks::free);
            if (peer == Picks.NONE) {
                break;
            }
            best = picks.byCost().compare(peer, best) < 0 ? peer : best;
        }
        return best;
    }
}
