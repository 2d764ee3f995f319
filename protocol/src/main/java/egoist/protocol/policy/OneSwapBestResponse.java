package egoist.protocol.policy;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.internal.SeeksAllPaths;
import egoist.protocol.policy.search.internal.SwapSearch;
import egoist.protocol.random.SplitMix64;

/**
 * The local search of the original client: in each epoch, one random link is replaced by the best one, if that is a gain. Missing
 * links are added first.
 */
public final class OneSwapBestResponse implements WiringPolicy, SeeksAllPaths {
    private static final int[] NONE = {};

    private final ThreadLocal<SwapSearch> search = ThreadLocal.withInitial(SwapSearch::fast);

    @Override
    public Wiring choose(WiringProblem problem) {
        long random = new SplitMix64(problem.seed()).nextLong();
        return search.get().improveOne(problem, NONE, random);
    }

    @Override
    public Connectivity connectivity() {
        return Connectivity.SELFISH;
    }
}
