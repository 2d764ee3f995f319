package egoist.protocol.policy.published;

import egoist.protocol.overlay.RandomSample;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.KClosest;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * A builder for the set of neighbours that a policy returns. The policy adds the peers that it wants, in order of
 * preference, and can then fill the remaining places with random peers. The builder ignores additions beyond the
 * allowed number of links.
 *
 * <p>When it picks random peers, the builder prefers those that have not already opened a link to the choosing peer.
 * Links are assumed to be bidirectional, so a second link between the same two peers would add nothing.
 */
final class Neighbours {
    /** So many of the nearest peers, for each link, usually include enough that do not link to the deciding peer. */
    private static final int NEAREST_PER_LINK = 4;

    private final WiringProblem problem;
    private final SplitMix64 random;
    private final IntPredicate linksHere;
    private final int[] picked;
    private int count;

    Neighbours(WiringProblem problem) {
        this(problem, WiringPolicy.LinkUse.BOTH_WAYS);
    }

    /** With one-way links, a link back to a peer is as useful as any other. */
    Neighbours(WiringProblem problem, WiringPolicy.LinkUse use) {
        this.problem = problem;
        this.random = new SplitMix64(problem.seed());
        this.linksHere = use == WiringPolicy.LinkUse.BOTH_WAYS ? problem.observed()::linksHere : peer -> false;
        this.picked = new int[problem.degree()];
    }

    /** Returns those of the given peers that the deciding peer can link to. */
    static int[] linkable(WiringProblem problem, int[] peers) {
        return Arrays.stream(peers).filter(problem::isLinkable).toArray();
    }

    /** Returns the random generator of this decision. */
    SplitMix64 random() {
        return random;
    }

    /**
     * Returns the candidates that do not already link to the deciding peer, or all candidates if too few such peers
     * remain to fill the wiring.
     */
    int[] acquaintable(int[] linkable) {
        int[] free = Arrays.stream(linkable).filter(linksHere.negate()).toArray();
        return free.length < picked.length ? linkable : free;
    }

    /** Returns the closest {@link #acquaintable} peers. It tries the nearest first, because checking all is slow. */
    int[] closest(int wanted) {
        if (wanted == 0) {
            return new int[0];
        }
        int[] linkable = problem.linkable();
        int needed = Math.max(wanted, picked.length);
        int[] free = Arrays.stream(KClosest.best(problem, linkable, NEAREST_PER_LINK * needed))
                .filter(linksHere.negate())
                .toArray();
        return free.length >= needed
                ? Arrays.copyOf(free, wanted)
                : KClosest.best(problem, acquaintable(linkable), wanted);
    }

    /** Whether the set of neighbours being built has reached the allowed number of links. */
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

    /**
     * Adds the given peers in order until the wiring is full, skipping those that cannot be linked to or are already
     * neighbours.
     */
    Neighbours add(int... peers) {
        for (int peer : peers) {
            if (!full() && !contains(peer) && problem.isLinkable(peer)) {
                picked[count++] = peer;
            }
        }
        return this;
    }

    /**
     * Fills the wiring with random peers: first those that do not link to the deciding peer, then those that do. The
     * neighbours that were just dropped ({@code givenUp}) are used last, in the order given.
     */
    Neighbours fill(int... givenUp) {
        int[] givenUpInOrder = givenUp.clone();
        Arrays.sort(givenUpInOrder);
        for (boolean known : new boolean[] {false, true}) {
            if (full()) {
                break;
            }
            int[] pool = problem.linkable();
            int size = 0;
            for (int peer : pool) {
                if (linksHere.test(peer) == known && Arrays.binarySearch(givenUpInOrder, peer) < 0) {
                    pool[size++] = peer;
                }
            }
            for (int i = 0; i < size && !full(); i++) {
                RandomSample.draw(pool, i, i + 1, size, random);
                add(pool[i]);
            }
        }
        return add(givenUp);
    }

    Wiring wiring() {
        return Wiring.of(Arrays.copyOf(picked, count));
    }
}
