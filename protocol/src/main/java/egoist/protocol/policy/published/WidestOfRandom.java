package egoist.protocol.policy.published;

import egoist.protocol.overlay.RandomSample;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.KClosest;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.PolicyHints;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.Reads.Input;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * A baseline policy for distributing large files ("Rand k-Widest" in Smaragdakis and others, INFOCOM 2008). A peer that
 * opens k links draws 2k other peers at random, and links to the k of them to which it has the highest bandwidth. The
 * peer keeps the same random subset for later choices, and replaces only those peers in the subset that have left the
 * overlay.
 */
public final class WidestOfRandom implements WiringPolicy, PolicyHints {
    /** The random subset of peers from which the links are chosen, kept between decisions in the order drawn. */
    private record Subset(int[] peers) implements Memory {}

    @Override
    public Wiring choose(WiringProblem problem) {
        return Wiring.of(KClosest.best(problem, subset(problem), problem.degree()));
    }

    @Override
    public Memory remember(WiringProblem problem, Wiring chosen) {
        return new Subset(subset(problem));
    }

    private static int[] subset(WiringProblem problem) {
        int[] known = problem.memory() instanceof Subset before ? before.peers() : new int[0];
        int[] kept = Neighbours.linkable(problem, known);
        if (kept.length >= 2 * problem.degree()) {
            return kept;
        }
        int[] sorted = Arrays.stream(kept).sorted().toArray();
        int[] others = Arrays.stream(problem.linkable())
                .filter(peer -> Arrays.binarySearch(sorted, peer) < 0)
                .toArray();
        int missing = Math.min(others.length, 2 * problem.degree() - kept.length);
        RandomSample.draw(others, 0, missing, others.length, new SplitMix64(problem.seed()));
        return IntStream.concat(Arrays.stream(kept), Arrays.stream(others, 0, missing))
                .toArray();
    }

    @Override
    public Reads reads(int degree) {
        return Reads.of().with(Input.SAMPLE, 0);
    }

    @Override
    public Connectivity connectivity() {
        return Connectivity.RING;
    }

    @Override
    public LinkUse linkUse() {
        return LinkUse.BOTH_WAYS;
    }

    @Override
    public boolean explores() {
        return false;
    }
}
