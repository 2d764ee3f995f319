package egoist.protocol.policy.bestresponse;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.BestResponse;
import egoist.protocol.policy.SeeksAllPaths;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.search.SwapSearch;
import egoist.protocol.random.SplitMix64;
import java.util.function.Supplier;

/**
 * The neighbour selection policy of the original EGOIST client. Each time a peer reconsiders its links, it picks one
 * link at random. It replaces that link with the link that most reduces the sum of its path costs, if any link does. A
 * peer with too few links first adds the missing ones. {@link BestResponse} has the same objective, but keeps replacing
 * links until no replacement helps.
 */
public final class OneSwapBestResponse implements WiringPolicy, SeeksAllPaths {
    private static final int[] NONE = {};

    private final ThreadLocal<SwapSearch> search;

    /** @param searches creates the search for each thread */
    public OneSwapBestResponse(Supplier<SwapSearch> searches) {
        this.search = ThreadLocal.withInitial(searches);
    }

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
