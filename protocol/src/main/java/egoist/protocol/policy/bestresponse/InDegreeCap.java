package egoist.protocol.policy.bestresponse;

import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.BestResponse;
import egoist.protocol.policy.PolicyHints;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;

/**
 * Keeps any peer from attracting too many incoming links (EGOIST, ToN 2011, section IV.B). This policy is a variant of
 * {@link BestResponse}, which minimises a peer's own path costs.
 *
 * <p>In an overlay of n peers that open k links each,
 * the cap is n to the power of {@code gamma}, rounded up, and at least k.
 *
 * <p>The paper adds a large cost penalty for a link to a peer at the cap. This class instead excludes those peers from
 * the possible neighbours. If fewer than k peers would remain, it takes the k peers with the fewest incoming links.
 */
public final class InDegreeCap implements WiringPolicy, PolicyHints {
    private final double gamma;
    private final BestResponse search;

    /**
     * @param gamma exponent of the cap, 0 to 1; 1 is no cap
     * @param search chooses among the peers below the cap
     */
    public InDegreeCap(double gamma, BestResponse search) {
        this.gamma = gamma;
        this.search = search;
    }

    @Override
    public Wiring choose(WiringProblem problem) {
        return search.choose(problem.withCandidates(candidates(problem)));
    }

    int[] candidates(WiringProblem problem) {
        int[] popularity = popularity(problem);
        int[] linkable = problem.linkable();
        int cap = (int) Math.max(problem.degree(), StrictMath.ceil(StrictMath.pow(problem.members().length, gamma)));
        int[] open =
                Arrays.stream(linkable).filter(peer -> popularity[peer] < cap).toArray();
        if (open.length >= problem.degree()) {
            return open;
        }
        return IntStream.of(linkable)
                .boxed()
                .sorted(Comparator.<Integer>comparingInt(peer -> popularity[peer])
                        .thenComparingLong(problem::tieOrder))
                .mapToInt(Integer::intValue)
                .limit(problem.degree())
                .sorted()
                .toArray();
    }

    /** Returns, for each peer id, its number of in-links from members other than the deciding peer. */
    private static int[] popularity(WiringProblem problem) {
        Overlay overlay = problem.overlay();
        int[] popularity = new int[overlay.peers()];
        for (int peer : problem.members()) {
            int first = peer * overlay.stride();
            for (int link = first; peer != problem.self() && link < first + overlay.degree(peer); link++) {
                popularity[overlay.targets()[link]]++;
            }
        }
        return popularity;
    }

    @Override
    public boolean drawsLots() {
        return false;
    }

    @Override
    public Connectivity connectivity() {
        return Connectivity.SELFISH;
    }
}
