package egoist.protocol.policy.published;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.ConflictException;
import egoist.protocol.policy.Deliveries;
import egoist.protocol.policy.PolicyHints;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.Reads.Input;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/**
 * Models SCRamble, a neighbour selection policy for blockchain networks (Kolyvas, Antonov, Voulgaris, ICDCN 2026, arXiv
 * 2601.10277). A peer opens some of its links to the closest peers. The neighbours on its other links are scored by how
 * early they deliver blocks. The neighbour that delivers a block first earns its lead in time over the second-fastest
 * neighbour. If only one scored neighbour delivers a block, nobody earns anything.
 *
 * <p>Each time the peer reconsiders its links, it replaces the lowest-scoring neighbours with random peers, and resets
 * all scores. The number of replaced neighbours is about {@code random * k / 2}, where {@code random} is a parameter
 * from 0 to 1, and k is the number of links that the peer opens. The model was written from descriptions of the paper,
 * so details may differ.
 */
public final class Scramble implements PolicyHooks, PolicyHints {
    private final double close;
    private final double random;
    private final int blocks;
    private final boolean weighted;

    /**
     * Creates the policy.
     *
     * @param close share of the links that go to the closest peers (C in the paper), 0 to 1
     * @param random share of the links that explore random peers (R in the paper), 0 to 1; the remaining links (S) are
     *     kept for their scores
     * @param blocks number of blocks that are scored in a round, at least 1
     */
    Scramble(double close, double random, int blocks) {
        this(close, random, blocks, false);
    }

    private Scramble(double close, double random, int blocks, boolean weighted) {
        if (close + random > 1) {
            throw new ConflictException(
                    "'close' and 'random' are shares of the links, together at most 1, not " + close + " + " + random,
                    Map.of("close", halfOfRest(random), "random", halfOfRest(close)));
        }
        this.close = close;
        this.random = random;
        this.blocks = blocks;
        this.weighted = weighted;
    }

    /** Leaves the other half for scored links, as the defaults do. It rounds, so that 0.8 gives 0.1. */
    private static double halfOfRest(double share) {
        BigDecimal rest = BigDecimal.valueOf(1 - share);
        return rest.setScale(12, RoundingMode.HALF_UP).doubleValue() / 2;
    }

    @Override
    public boolean weighted() {
        return weighted;
    }

    @Override
    public WiringPolicy withWeightedSources() {
        return new Scramble(close, random, blocks, true);
    }

    @Override
    public Wiring choose(WiringProblem given) {
        WiringProblem problem = given.forLinks(linkUse());
        Neighbours next = new Neighbours(problem);
        int[] closest = next.closest((int) Math.round(close * problem.degree()));
        next.add(closest);
        int[] scored = Arrays.stream(problem.linkableNeighbours())
                .filter(peer -> !next.contains(peer))
                .toArray();
        if (closest.length + scored.length < problem.degree()) {
            return next.add(scored).fill().wiring();
        }
        Deliveries heard = Deliveries.duringDecision(problem, blocks, weighted);
        if (heard.messages() == 0) {
            return next.add(scored).wiring();
        }
        long[] earned = earned(heard, scored);
        int[] best = Ranking.descending(scored, peer -> earned[Arrays.binarySearch(scored, peer)]);
        int kept = kept(problem.degree(), closest.length);
        int[] refused = Arrays.copyOfRange(best, Math.min(kept, best.length), best.length);
        return next.add(Arrays.copyOf(best, Math.min(kept, best.length)))
                .fill(refused)
                .wiring();
    }

    /**
     * Returns how many of the best-scoring neighbours are kept after each round. The other scored neighbours are
     * replaced by random peers.
     */
    private int kept(int degree, int closest) {
        int fresh = (int) Math.ceil(Math.max(1, Math.round(random * degree)) / 2.0);
        return Math.max(0, degree - closest - fresh);
    }

    /**
     * Returns the score of each of the ascending {@code scored} neighbours: the total time by which it beat the second-fastest neighbour on the
     * blocks that it delivered first.
     */
    private static long[] earned(Deliveries heard, int[] scored) {
        int[] partners = Arrays.stream(scored)
                .map(peer -> Arrays.binarySearch(heard.partners(), 0, heard.neighbours(), peer))
                .toArray();
        long[] earned = new long[scored.length];
        for (int block = 0; block < heard.messages(); block++) {
            int winner = -1;
            long first = Deliveries.NEVER;
            long second = Deliveries.NEVER;
            for (int i = 0; i < scored.length; i++) {
                long time = heard.arrival(partners[i], block);
                if (time < first) {
                    second = first;
                    first = time;
                    winner = i;
                } else {
                    second = Math.min(second, time);
                }
            }
            if (winner >= 0 && second != Deliveries.NEVER) {
                earned[winner] += second - first;
            }
        }
        return earned;
    }

    @Override
    public boolean remembers() {
        return false;
    }

    @Override
    public Reads reads(int degree) {
        return Reads.of(Input.IN_LINKS)
                .with(Input.NEAREST, (int) Math.round(close * degree))
                .with(Input.DELIVERIES, blocks);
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
    public Optional<String> degreeWarning(int degree) {
        return kept(degree, (int) Math.round(close * degree)) == 0
                ? Optional.of("keeps no scored link, so its scores are never used")
                : Optional.empty();
    }
}
