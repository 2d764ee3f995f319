package egoist.protocol.policy.rival;

import egoist.protocol.overlay.RandomSample;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.TwoWayLinks;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;

/**
 * Builds a wiring: neighbours are added until the degree is reached. Links are used both ways, so peers that link to the deciding
 * one are its neighbours already. Random choices therefore prefer other peers.
 */
final class Neighbours {
    private final SplitMix64 random;
    private final int[] linkable;
    private final boolean[] linksHere;
    private final int[] picked;
    private int count;

    Neighbours(WiringProblem problem) {
        this.random = new SplitMix64(problem.seed());
        this.linkable = problem.linkable();
        this.linksHere = TwoWayLinks.linksHere(problem);
        this.picked = new int[Math.min(problem.degree(), linkable.length)];
    }

    /** Present neighbours that can still be linked to, ascending. */
    static int[] present(WiringProblem problem) {
        int[] linkable = problem.linkable();
        return Arrays.stream(problem.current().toArray())
                .filter(peer -> Arrays.binarySearch(linkable, peer) >= 0)
                .limit(problem.degree())
                .toArray();
    }

    /** The given peers that can be linked to. */
    static int[] linkable(WiringProblem problem, int[] peers) {
        int[] linkable = problem.linkable();
        return Arrays.stream(peers)
                .filter(peer -> Arrays.binarySearch(linkable, peer) >= 0)
                .toArray();
    }

    /** The random numbers of this decision. */
    SplitMix64 random() {
        return random;
    }

    /** Candidates that do not link to self; all candidates if these are fewer than the degree. */
    int[] acquaintable() {
        int[] free = Arrays.stream(linkable).filter(peer -> !linksHere[peer]).toArray();
        return free.length < picked.length ? linkable : free;
    }

    /** Whether the wiring has the allowed number of links. */
    boolean full() {
        return count == picked.length;
    }

    boolean contains(int peer) {
        for (int i = 0; i < count; i++) {
            if (picked[i] == peer) {
                return true;
            }
        }
        return false;
    }

    /** Adds peers that can be linked to and are no neighbours yet, up to the degree. */
    Neighbours add(int... peers) {
        for (int peer : peers) {
            if (!full() && Arrays.binarySearch(linkable, peer) >= 0 && !contains(peer)) {
                picked[count++] = peer;
            }
        }
        return this;
    }

    /**
     * Fills the wiring with random peers: first those without any link to self, then those that link to self. The peers just
     * given up come last, in their order.
     */
    Neighbours fill(int... givenUp) {
        int[] givenUpInOrder = givenUp.clone();
        Arrays.sort(givenUpInOrder);
        for (boolean known : new boolean[] {false, true}) {
            if (full()) {
                break;
            }
            int[] pool = Arrays.stream(linkable)
                    .filter(peer -> linksHere[peer] == known && Arrays.binarySearch(givenUpInOrder, peer) < 0)
                    .toArray();
            for (int i = 0; i < pool.length && !full(); i++) {
                RandomSample.draw(pool, i, i + 1, pool.length, random);
                add(pool[i]);
            }
        }
        return add(givenUp);
    }

    Wiring wiring() {
        return Wiring.of(Arrays.copyOf(picked, count));
    }
}
