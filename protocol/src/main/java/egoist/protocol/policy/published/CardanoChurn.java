package egoist.protocol.policy.published;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Deliveries;
import egoist.protocol.policy.PolicyHints;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.Reads.Input;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Models how a node of the Cardano blockchain periodically replaces its slowest neighbours (the peer selection governor
 * of {@code ouroboros-network}). A node fetches blocks from the neighbours that it has chosen, which Cardano calls its
 * <em>hot peers</em>. A hot peer scores one point for each block that it offers before the other hot peers do. About
 * once an hour, the node replaces the lowest-scoring 20% of its hot peers, and at least one, with random peers. Ties
 * are broken at random.
 *
 * @param churn the share of the links that are replaced at each periodic choice of links, rounded down but at least one
 * @param blocks the number of blocks between two such choices
 * @param weighted whether the peers that publish blocks are drawn by their weights instead of uniformly
 * @param linkUse one way for pull links, over which blocks flow only to the peer that chose them
 */
public record CardanoChurn(double churn, int blocks, boolean weighted, LinkUse linkUse)
        implements PolicyHooks, PolicyHints {
    /** Keeps a product such as 0.29 * 100 from being rounded down to 28. */
    private static final double ROUNDING = 1e-9;

    @Override
    public Wiring choose(WiringProblem given) {
        WiringProblem problem = given.forLinks(linkUse());
        int[] hot = problem.linkableNeighbours();
        Neighbours next = new Neighbours(problem, linkUse);
        if (hot.length < problem.degree()) {
            return next.add(hot).fill().wiring();
        }
        int[] scores = scores(problem);
        long[] ties = IntStream.range(0, hot.length)
                .mapToLong(index -> next.random().nextLong())
                .toArray();
        int[] best = IntStream.range(0, hot.length)
                .boxed()
                .sorted(Comparator.<Integer>comparingInt(index -> -scores[index])
                        .thenComparingLong(index -> ties[index]))
                .mapToInt(index -> hot[index])
                .toArray();
        int kept = hot.length - Math.max(1, (int) (churn * hot.length + ROUNDING));
        return next.add(Arrays.copyOf(best, kept))
                .fill(Arrays.copyOfRange(best, kept, best.length))
                .wiring();
    }

    /** Counts the blocks that each hot peer delivers before the other hot peers. Peers that link here do not compete. */
    int[] scores(WiringProblem problem) {
        return Deliveries.duringDecision(problem, blocks, weighted).firstsAmongNeighbours();
    }

    @Override
    public WiringPolicy withWeightedSources() {
        return new CardanoChurn(churn, blocks, true, linkUse);
    }

    /** The original has such links. */
    @Override
    public CardanoChurn pulling() {
        return new CardanoChurn(churn, blocks, weighted, LinkUse.ONE_WAY);
    }

    @Override
    public boolean remembers() {
        return false;
    }

    @Override
    public Reads reads(int degree) {
        return Reads.of(Input.IN_LINKS).with(Input.FIRSTS, blocks);
    }

    @Override
    public Optional<String> degreeWarning(int degree) {
        return degree == 1 ? Optional.of("replaces it in every epoch, whatever its score") : Optional.empty();
    }
}
