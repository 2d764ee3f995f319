package egoist.protocol.policy.published;

import egoist.protocol.overlay.SortedLinks;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Deliveries;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.PolicyHints;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.Reads.Input;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Models Perigee, a neighbour selection policy for blockchain networks (Mao, Deb, Venkatakrishnan, Kannan, Srinivasan,
 * PODC 2020, arXiv 2006.14186). After each round of blocks, a peer scores the neighbours that it has chosen by their
 * delays, and replaces the worst with random peers. A neighbour's delay for a block is the time from the block's first
 * arrival at the peer until its arrival from that neighbour. There are three ways of scoring:
 *
 * <ul>
 *   <li>{@link Score#VANILLA} scores each neighbour by the 90th percentile of its delays. In the paper, the best 6 of 8
 *       neighbours stay.
 *   <li>{@link Score#SUBSET} scores sets of neighbours, and builds the best set greedily. A set's delay for a block is
 *       the smallest delay of its members. The set's score is the 90th percentile of these delays.
 *   <li>{@link Score#UCB} uses all T blocks since a neighbour was linked, and puts a confidence interval of
 *       {@code c sqrt(log T / 2T)} on both sides of the percentile. A neighbour is replaced only if its whole interval
 *       lies above that of another neighbour, and at most one is replaced per round.
 * </ul>
 *
 * <p>This class fills in some details that the paper does not specify. A round is the time between two periodic choices
 * of links. A block's first arrival may be over any link, including an incoming one. If a neighbour never delivers a
 * block, its delay for that block counts as infinite. The constant c, 125 by default, is in milliseconds, and T is at
 * most {@value #HISTORY}. The paper's limit of 20 incoming links is not built in, but can be configured.
 */
public final class Perigee implements PolicyHooks, PolicyHints {
    /** How neighbours are scored. */
    enum Score {
        VANILLA,
        SUBSET,
        UCB
    }

    private static final int HISTORY = 2_000;
    private static final double MICROS_PER_MS = 1_000;

    private final Score score;
    private final int blocks;
    private final double percentile;
    private final double explored;
    private final double confidenceMs;
    private final boolean weighted;

    /**
     * Creates the policy.
     *
     * @param blocks number of blocks that are scored in a round, at least 1
     * @param percentile percentile of the delay that a neighbour is scored by, 0 to 1
     * @param explored share of the neighbours replaced in each round, 0 to 1; 2 of 8 in the paper. Not used by
     *     {@link Score#UCB}
     * @param confidenceMs the constant c, in ms, that scales the confidence intervals of {@link Score#UCB}
     */
    Perigee(Score score, int blocks, double percentile, double explored, double confidenceMs) {
        this(score, blocks, percentile, explored, confidenceMs, false);
    }

    private Perigee(
            Score score, int blocks, double percentile, double explored, double confidenceMs, boolean weighted) {
        this.score = score;
        this.blocks = blocks;
        this.percentile = percentile;
        this.explored = explored;
        this.confidenceMs = confidenceMs;
        this.weighted = weighted;
    }

    /**
     * The policy's memory: for each neighbour, the delays of the blocks that it has delivered since the link was
     * opened.
     */
    private record Heard(int[] peers, long[][] lateness) implements Memory {
        static final Heard NOTHING = new Heard(new int[0], new long[0][]);

        static Heard in(WiringProblem problem) {
            return problem.memory() instanceof Heard heard ? heard : NOTHING;
        }

        /**
         * Returns the delays of the last {@value #HISTORY} blocks that arrived through {@code peer}, including the
         * delays {@code now} of the current round.
         */
        long[] through(int peer, long[] now) {
            int at = Arrays.binarySearch(peers, peer);
            long[] before = at < 0 ? new long[0] : lateness[at];
            long[] all = Arrays.copyOf(before, before.length + now.length);
            System.arraycopy(now, 0, all, before.length, now.length);
            return all.length <= HISTORY ? all : Arrays.copyOfRange(all, all.length - HISTORY, all.length);
        }
    }

    @Override
    public boolean weighted() {
        return weighted;
    }

    @Override
    public WiringPolicy withWeightedSources() {
        return new Perigee(score, blocks, percentile, explored, confidenceMs, true);
    }

    @Override
    public Wiring choose(WiringProblem given) {
        WiringProblem problem = given.forLinks(linkUse());
        int[] present = problem.linkableNeighbours();
        Neighbours next = new Neighbours(problem);
        if (present.length < problem.degree()) {
            return next.add(present).fill().wiring();
        }
        Deliveries heard = Deliveries.duringDecision(problem, blocks, weighted);
        int kept = kept(present.length);
        int[] order = switch (score) {
            case VANILLA -> Ranking.ascending(present, peer -> percentileOf(heard.lateness(index(present, peer))));
            case SUBSET -> greedy(heard, present);
            case UCB -> bandit(problem, heard, present);
        };
        if (score == Score.UCB) {
            kept = order.length;
        }
        int[] givenUp =
                Arrays.stream(present).filter(peer -> index(order, peer) < 0).toArray();
        int[] last = Arrays.copyOfRange(order, kept, order.length);
        int[] refused = Arrays.copyOf(last, last.length + givenUp.length);
        System.arraycopy(givenUp, 0, refused, last.length, givenUp.length);
        return next.add(Arrays.copyOf(order, kept)).fill(refused).wiring();
    }

    private int kept(int degree) {
        return degree - Math.min(degree - 1, (int) Math.max(1, Math.round(explored * degree)));
    }

    private static int index(int[] peers, int peer) {
        for (int i = 0; i < peers.length; i++) {
            if (peers[i] == peer) {
                return i;
            }
        }
        return -1;
    }

    private long percentileOf(long[] lateness) {
        return Deliveries.quantile(lateness, percentile);
    }

    /**
     * Returns the neighbours in greedy order: each is the one that most reduces the block delay when added to the
     * neighbours before it.
     */
    private int[] greedy(Deliveries heard, int[] present) {
        long[][] lateness =
                IntStream.range(0, present.length).mapToObj(heard::lateness).toArray(long[][]::new);
        long[] soFar = new long[heard.messages()];
        Arrays.fill(soFar, Deliveries.NEVER);
        int rank = Deliveries.rank(soFar.length, percentile);
        boolean[] taken = new boolean[present.length];
        int[] order = new int[present.length];
        for (int place = 0; place < present.length; place++) {
            int best = -1;
            long least = 0;
            for (int candidate = 0; candidate < present.length; candidate++) {
                // Counting shows faster than the percentile itself whether that would be less.
                if (!taken[candidate] && (best < 0 || countBelow(least, soFar, lateness[candidate]) >= rank)) {
                    best = candidate;
                    least = percentileOf(together(soFar, lateness[candidate]));
                }
            }
            taken[best] = true;
            order[place] = present[best];
            soFar = together(soFar, lateness[best]);
        }
        return order;
    }

    /** Counts the blocks whose delay is below a limit in either array. */
    private static int countBelow(long limit, long[] soFar, long[] lateness) {
        long count = 0;
        for (int block = 0; block < soFar.length; block++) {
            count += ((soFar[block] - limit) | (lateness[block] - limit)) >>> 63;
        }
        return (int) count;
    }

    private static long[] together(long[] soFar, long[] lateness) {
        long[] joint = new long[soFar.length];
        for (int block = 0; block < joint.length; block++) {
            joint[block] = Math.min(soFar[block], lateness[block]);
        }
        return joint;
    }

    /**
     * Returns the neighbours to keep. One neighbour is left out if the confidence interval of its block delay lies
     * entirely above that of another neighbour.
     */
    private int[] bandit(WiringProblem problem, Deliveries heard, int[] present) {
        Heard memory = Heard.in(problem);
        int worst = 0;
        double highestLower = Double.NEGATIVE_INFINITY;
        double lowestUpper = Double.POSITIVE_INFINITY;
        for (int i = 0; i < present.length; i++) {
            long[] all = memory.through(present[i], heard.lateness(i));
            double count = Math.max(2, all.length);
            double width = confidenceMs * MICROS_PER_MS * StrictMath.sqrt(StrictMath.log(count) / (2 * count));
            double middle = percentileOf(all);
            if (middle - width > highestLower) {
                highestLower = middle - width;
                worst = present[i];
            }
            lowestUpper = Math.min(lowestUpper, middle + width);
        }
        int leaving = worst;
        return highestLower > lowestUpper ? SortedLinks.without(present, leaving) : present;
    }

    @Override
    public Memory remember(WiringProblem given, Wiring chosen) {
        WiringProblem problem = given.forLinks(linkUse());
        if (score != Score.UCB) {
            return Memory.NONE;
        }
        Heard memory = Heard.in(problem);
        int[] present = problem.linkableNeighbours();
        Deliveries heard = Deliveries.duringDecision(problem, blocks, weighted);
        long[][] lateness = new long[chosen.size()][];
        for (int i = 0; i < lateness.length; i++) {
            int was = index(present, chosen.neighbour(i));
            lateness[i] = was < 0 ? new long[0] : memory.through(chosen.neighbour(i), heard.lateness(was));
        }
        return new Heard(chosen.toArray(), lateness);
    }

    @Override
    public int bytesPerLink(int epochs) {
        return score == Score.UCB ? Long.BYTES * (int) Math.min(HISTORY, (long) epochs * blocks) : 0;
    }

    @Override
    public boolean remembers() {
        return score == Score.UCB;
    }

    @Override
    public Reads reads(int degree) {
        return Reads.of(Input.IN_LINKS).with(Input.DELIVERIES, blocks);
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
        if (degree == 1) {
            return Optional.of("never replaces a link");
        }
        if (score == Score.UCB || kept(degree) > 1) {
            return Optional.empty();
        }
        return Optional.of("keeps only one scored link and replaces " + (degree - 1) + " of " + degree
                + " in each epoch (the paper: 2 of 8), so subset and vanilla scoring are the same");
    }
}
