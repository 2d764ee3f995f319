package egoist.protocol.policy;

import egoist.protocol.metric.PathAlgebra;
import org.jspecify.annotations.Nullable;

/**
 * The peer that chooses its links in a {@link WiringProblem}, and what it wants from them.
 *
 * @param id the peer's id
 * @param degree k, the number of links that it may have; at least 1
 * @param algebra how link costs combine along a path
 * @param weights for each peer id, its weight as a destination (p_ij in the paper, as integers that sum to at most 2^30);
 *     null if all are 1
 * @param ties the seed of {@link WiringProblem#tieOrder}; the same in all decisions of one peer
 */
public record Chooser(int id, int degree, PathAlgebra algebra, int @Nullable [] weights, long ties) {
    /** Describes a peer whose id is its seed for breaking ties. */
    public Chooser(int id, int degree, PathAlgebra algebra, int @Nullable [] weights) {
        this(id, degree, algebra, weights, id);
    }

    /** Describes a peer to which all destinations are equally important. */
    public Chooser(int id, int degree, PathAlgebra algebra) {
        this(id, degree, algebra, null);
    }
}
