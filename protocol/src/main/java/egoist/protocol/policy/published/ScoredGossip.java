package egoist.protocol.policy.published;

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

/**
 * A neighbour selection policy that models how a GossipSub 1.1 router with topic scoring maintains its mesh of
 * neighbours (libp2p specifications, pubsub/gossipsub). The mesh starts out random. A neighbour earns a point whenever
 * it is the first to deliver a message, and points decay over time (score P2 in the specification). In real
 * deployments, this scoring is active only if it is configured.
 *
 * <p>The router checks its neighbours' scores periodically, which GossipSub calls a heartbeat. If the median score is
 * below a threshold, the router adds two peers (opportunistic grafting), and at once shrinks the mesh back to its
 * normal size. It keeps the {@code D_score} best neighbours, and a random choice of the others.
 *
 * <p>The model simplifies the specification:
 *
 * <ul>
 *   <li>One heartbeat takes place at each of the peer's periodic choices of links.
 *   <li>The target, minimum and maximum mesh size ({@code D}, {@code D_lo} and {@code D_hi}) all equal the number of
 *       links that a peer opens.
 *   <li>Added peers are picked at random, because peers outside the mesh deliver nothing and have no score.
 *   <li>The scores for time in the mesh, invalid messages and shared IP addresses are left out, because they would be
 *       equal for all peers in this model.
 * </ul>
 */
public final class ScoredGossip implements PolicyHooks, PolicyHints {
    /**
     * The policy's memory: the scores that neighbours have earned by delivering messages first. Peers that are not
     * listed have a score of 0.
     */
    record Scores(int[] peers, long[] values) implements Memory {
        private static final Scores NONE = new Scores(new int[0], new long[0]);

        static Scores in(WiringProblem problem) {
            return problem.memory() instanceof Scores scores ? scores : NONE;
        }

        /** Returns the remembered score of a peer, or 0 if it has none. */
        long of(int peer) {
            int at = Arrays.binarySearch(peers, peer);
            return at < 0 ? 0 : values[at];
        }
    }

    private static final int GRAFTED = 2;
    /**
     * The score for delivering one message first. Scores are integers, so this value is large enough for them to decay
     * gradually.
     */
    private static final long POINT = 1_000;

    private final int blocks;
    private final double threshold;
    private final double best;
    private final double decay;
    private final boolean weighted;

    /**
     * Creates the policy.
     *
     * @param blocks number of messages in a heartbeat (one rewiring epoch), at least 1
     * @param threshold peers are added if the median neighbour delivers less than this share of the messages first
     * @param best share of the neighbours that are kept for their scores (D_score divided by the degree), 0 to 1; 4 of
     *     6 in the specification
     * @param decay share of a score that remains after a heartbeat, 0 to 1
     */
    ScoredGossip(int blocks, double threshold, double best, double decay) {
        this(blocks, threshold, best, decay, false);
    }

    private ScoredGossip(int blocks, double threshold, double best, double decay, boolean weighted) {
        this.blocks = blocks;
        this.threshold = threshold;
        this.best = best;
        this.decay = decay;
        this.weighted = weighted;
    }

    @Override
    public boolean weighted() {
        return weighted;
    }

    @Override
    public WiringPolicy withWeightedSources() {
        return new ScoredGossip(blocks, threshold, best, decay, true);
    }

    @Override
    public Wiring choose(WiringProblem given) {
        WiringProblem problem = given.forLinks(linkUse());
        int[] mesh = problem.linkableNeighbours();
        Neighbours next = new Neighbours(problem);
        if (mesh.length < problem.degree()) {
            return next.add(mesh).fill().wiring();
        }
        Deliveries heard = Deliveries.duringDecision(problem, blocks, weighted);
        Scores scores = scores(problem, heard, mesh);
        long[] values = Arrays.stream(mesh).mapToLong(scores::of).toArray();
        if (Deliveries.quantile(values, 0.5) >= threshold * heard.messages() * POINT) {
            return next.add(mesh).wiring();
        }
        int[] grafted = new Neighbours(problem.withDegree(mesh.length + GRAFTED))
                .add(mesh)
                .fill()
                .wiring()
                .toArray();
        int kept = (int) Math.round(best * mesh.length);
        next.add(Arrays.copyOf(Ranking.descending(mesh, scores::of), kept));
        return next.add(Ranking.ascending(grafted, next.random()::peek)).wiring();
    }

    private Scores scores(WiringProblem problem, Deliveries heard, int[] peers) {
        Scores before = Scores.in(problem);
        long[] values = new long[peers.length];
        for (int i = 0; i < peers.length; i++) {
            values[i] = (long) (decay * before.of(peers[i]));
            for (int partner = 0; partner < heard.partners().length; partner++) {
                values[i] += heard.partners()[partner] == peers[i] ? heard.firsts(partner) * POINT : 0;
            }
        }
        return new Scores(peers, values);
    }

    @Override
    public Memory remember(WiringProblem given, Wiring chosen) {
        WiringProblem problem = given.forLinks(linkUse());
        return scores(problem, Deliveries.duringDecision(problem, blocks, weighted), chosen.toArray());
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
        return Math.round(best * degree) >= degree ? Optional.of("never replaces a link") : Optional.empty();
    }
}
