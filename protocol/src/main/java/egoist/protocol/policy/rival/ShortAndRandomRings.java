package egoist.protocol.policy.rival;

import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;

/**
 * Rings after DGRO (Wu, Raghavan, Di, Chen, Cappello 2024, arXiv 2410.11142): each peer is on several rings over all members.
 * Some have a random order, as in RAPID, others are short. A random ring orders the members by a hash. The short ring is the
 * preorder walk of the minimum spanning tree of the announced links, so all peers with the same view find the same ring. Further
 * short rings are the same walk with longer strides.
 *
 * <p>This follows the abstract of the paper. It lacks the learned ring (deep Q-learning). The share of short rings is a
 * parameter, while the original compares mean latencies. The original knows the latencies of all pairs, this one only the
 * announced links.
 */
public final class ShortAndRandomRings implements WiringPolicy {
    private final double shortShare;

    /** @param shortShare share of the rings that are short, 0 to 1 */
    public ShortAndRandomRings(double shortShare) {
        this.shortShare = shortShare;
    }

    @Override
    public Wiring choose(WiringProblem problem) {
        Neighbours next = new Neighbours(problem);
        int shortRings = (int) Math.round(shortShare * problem.degree());
        int[] tour = shortRings == 0 ? new int[0] : tour(problem);
        for (int ring = 0; ring < shortRings; ring++) {
            next.add(ahead(tour, problem.self(), ring + 1));
        }
        for (int ring = 0; ring < problem.degree() - shortRings; ring++) {
            next.add(nextOnRandomRing(problem, ring));
        }
        return next.fill().wiring();
    }

    private static int ahead(int[] ring, int self, int steps) {
        int at = 0;
        while (ring[at] != self) {
            at++;
        }
        return ring[(at + steps) % ring.length];
    }

    private static int nextOnRandomRing(WiringProblem problem, int ring) {
        long own = hash(problem.self(), ring);
        int next = problem.self();
        long least = -1;
        for (int member : problem.members()) {
            // Without a sign, differences go round the ring, and this peer itself comes last.
            long between = hash(member, ring) - own - 1;
            if (Long.compareUnsigned(between, least) < 0) {
                least = between;
                next = member;
            }
        }
        return next;
    }

    /** A place on a random ring that every peer can compute. */
    private static long hash(int peer, int ring) {
        return SplitMix64.mix((peer + 1L) * 0x9E3779B97F4A7C15L + (ring + 1L) * 0xD1B54A32D192ED03L);
    }

    /**
     * The members in preorder of the minimum spanning tree of the announced links, nearest branches first. If the links do not
     * connect all members, the trees follow each other by id.
     */
    static int[] tour(WiringProblem problem) {
        Overlay tree = SpanningTree.of(problem);
        boolean[] seen = new boolean[tree.peers()];
        int[] tour = new int[problem.members().length];
        int count = 0;
        // The length of a branch and its peer, negated so that the nearest is on top.
        long[] waiting = new long[tour.length];
        for (int root : problem.members()) {
            waiting[0] = -root;
            int top = seen[root] ? 0 : 1;
            while (top > 0) {
                int peer = (int) -waiting[--top];
                seen[peer] = true;
                tour[count++] = peer;
                int below = top;
                int first = peer * tree.stride();
                for (int link = first; link < first + tree.degree(peer); link++) {
                    if (!seen[tree.targets()[link]]) {
                        waiting[top++] = -(((long) tree.costs()[link] << 32) | tree.targets()[link]);
                    }
                }
                Arrays.sort(waiting, below, top);
            }
        }
        return tour;
    }

    @Override
    public Connectivity connectivity() {
        return Connectivity.RING;
    }

    @Override
    public LinkUse linkUse() {
        return LinkUse.BOTH_WAYS;
    }
}
