package egoist.protocol.overlay;

import egoist.protocol.metric.PathAlgebra;
import java.util.BitSet;
import java.util.function.IntUnaryOperator;

/**
 * Decides disputes between the two ends of a link: the owner announces the link at a cost, the far end reports another cost or
 * denies the link. If owners were always believed, they could invent links and understate costs. If far ends were always
 * believed, they could make the links of others to them look bad, or deny them, until all peers spend a link of their own on each
 * of them.
 *
 * <p>The judging peer has measured its own cost to both ends. By the triangle inequality the cost between them lies between the
 * difference and the sum of these two, give or take a margin. A report outside that range is refuted. The end with fewer refuted
 * reports is believed in all its cost disputes with the other.
 *
 * <p>If both have the same number, and for denied links, the end with the smaller share of disputed links is believed: of the
 * links it owns for the owner, of the links to it for the far end. A peer that lies about many links has many disputes. If the
 * shares are equal, the far end is believed.
 */
public final class LinkDisputes {
    /** The far end denies that there is a link. */
    public static final int DENIED = 0;

    /**
     * The triangle inequality does not hold exactly in real networks: a detour may be shorter than the direct path, but seldom by
     * more than this factor.
     */
    private static final double MARGIN = 1.5;

    /**
     * Undisputed links added to each end before the shares are compared. Otherwise a peer whose only in-links are invented ones
     * would have a share of 100 %, more than the liar that invents links to every honest peer.
     */
    private static final int UNDISPUTED = 2;

    /** What far ends report, the same whenever they are asked. */
    public interface FarEnds {
        /**
         * The cost of a link according to its far end, {@link #DENIED}, or {@link PathAlgebra#NO_LINK} if it does not object.
         */
        int objection(int from, int to, int announced);
    }

    private final Overlay announced;
    private final FarEnds farEnds;
    private final int[] in;
    private final int[] objections;
    private final int[] objected;
    private final int[] refuted;
    private boolean anyObjection;

    private LinkDisputes(Overlay announced, FarEnds farEnds) {
        this.announced = announced;
        this.farEnds = farEnds;
        this.in = new int[announced.peers()];
        this.objections = new int[announced.peers()];
        this.objected = new int[announced.peers()];
        this.refuted = new int[announced.peers()];
    }

    /**
     * The links at the costs believed, without those denied; the same overlay if no far end objects.
     *
     * @param measured the judging peer's own cost to a peer, or {@link PathAlgebra#NO_LINK} if it is not known
     */
    public static Overlay counted(Overlay announced, FarEnds farEnds, IntUnaryOperator measured) {
        LinkDisputes disputes = new LinkDisputes(announced, farEnds);
        for (int owner = 0; owner < announced.peers(); owner++) {
            disputes.collect(owner, measured);
        }
        return disputes.anyObjection ? disputes.decided(announced.copy()) : announced;
    }

    /** The same in the overlay itself, where far ends object to no links but those of these owners. */
    public static Overlay settle(Overlay announced, BitSet owners, FarEnds farEnds, IntUnaryOperator measured) {
        if (owners.isEmpty()) {
            return announced;
        }
        LinkDisputes disputes = new LinkDisputes(announced, farEnds);
        owners.stream().forEach(owner -> disputes.collect(owner, measured));
        return disputes.anyObjection ? disputes.decided(announced) : announced;
    }

    private void collect(int from, IntUnaryOperator measured) {
        int first = from * announced.stride();
        for (int link = first; link < first + announced.degree(from); link++) {
            int to = announced.targets()[link];
            int cost = announced.costs()[link];
            int reported = farEnds.objection(from, to, cost);
            if (reported != PathAlgebra.NO_LINK) {
                anyObjection = true;
                objections[to]++;
                objected[from]++;
                if (reported != DENIED) {
                    refute(from, to, cost, reported, measured);
                }
            }
        }
    }

    private void refute(int from, int to, int cost, int reported, IntUnaryOperator measured) {
        int near = measured.applyAsInt(from);
        int far = measured.applyAsInt(to);
        if (near != PathAlgebra.NO_LINK && far != PathAlgebra.NO_LINK) {
            refuted[from] += cost * MARGIN < Math.abs((long) near - far) ? 1 : 0;
            refuted[to] += reported > MARGIN * ((long) near + far) ? 1 : 0;
        }
    }

    private Overlay decided(Overlay counted) {
        for (int from = 0; from < announced.peers(); from++) {
            int first = from * announced.stride();
            for (int link = first, end = first + announced.degree(from); link < end; link++) {
                in[announced.targets()[link]]++;
            }
        }
        for (int from = 0; from < announced.peers(); from++) {
            if (objected[from] > 0) {
                decide(from, counted);
            }
        }
        return counted;
    }

    private void decide(int from, Overlay counted) {
        int degree = announced.degree(from);
        counted.clear(from);
        int first = from * announced.stride();
        for (int link = first; link < first + degree; link++) {
            int to = announced.targets()[link];
            int reported = farEnds.objection(from, to, announced.costs()[link]);
            if (reported == PathAlgebra.NO_LINK || !farEndBelieved(from, degree, to, reported == DENIED)) {
                counted.add(from, to, announced.costs()[link]);
            } else if (reported != DENIED) {
                counted.add(from, to, reported);
            }
        }
    }

    private boolean farEndBelieved(int from, int degree, int to, boolean denied) {
        if (!denied && refuted[from] != refuted[to]) {
            return refuted[to] < refuted[from];
        }
        return (long) objections[to] * (degree + UNDISPUTED) <= (long) objected[from] * (in[to] + UNDISPUTED);
    }
}
