package egoist.protocol.policy;

import egoist.protocol.annotation.Internal;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a policy's input ({@link WiringProblem}) that describe the other peers. Building them can take far longer
 * than the decision itself, and many policies read only some of them. A simulator therefore implements this interface
 * to compute each part when it is first read. Other programs call {@link #of}. {@link WiringProblem} documents the parts.
 */
public interface Surroundings {
    /**
     * Returns surroundings in which the ring is in order of id, and every member with a link cost is a candidate.
     *
     * @param overlay the links of all peers as known to the deciding peer. It may contain that peer's own links, which a
     *     policy must ignore; the rest is the <em>residual graph</em>
     * @param linkCosts for each peer id, the cost of a direct link to it, 0 to {@link PathAlgebra#MAX_LINK_COST}, or
     *     {@link PathAlgebra#NO_LINK} if no link is possible (the deciding peer, non-members and unmeasured peers)
     * @param members ids of the members, including the deciding peer, ascending; these are the destinations
     *     (<em>targets</em>) whose paths make up the cost
     */
    static Surroundings of(Overlay overlay, int[] linkCosts, int[] members) {
        return new Given(overlay, linkCosts, members, members, null);
    }

    /**
     * Parts that exist already.
     *
     * @hidden
     */
    @Internal
    record Given(Overlay overlay, int[] linkCosts, int[] members, int[] ring, int @Nullable [] candidates)
            implements Surroundings {
        @Override
        public Surroundings withCandidates(int @Nullable [] others) {
            return new Given(overlay, linkCosts, members, ring, others);
        }
    }

    Overlay overlay();

    int[] linkCosts();

    int[] members();

    default int[] ring() {
        return members();
    }

    int @Nullable [] candidates();

    /** Returns one element of {@link #linkCosts}. */
    default int linkCost(int peer) {
        return linkCosts()[peer];
    }

    /** Returns the length of {@link #linkCosts}, which is 0 in the problem of a letter. */
    default int costCount() {
        return linkCosts().length;
    }

    /** Returns whether the costs allow a link to another member. */
    default boolean reaches(int peer) {
        return costCount() == 0 || linkCost(peer) != PathAlgebra.NO_LINK;
    }

    /** Returns true if {@link #reaches} is known to hold for all other candidates. */
    default boolean reachesAll() {
        return false;
    }

    /** Returns the same parts with other candidates, without computing any. */
    default Surroundings withCandidates(int @Nullable [] others) {
        return new Derived() {
            @Override
            Surroundings source() {
                return Surroundings.this;
            }

            @Override
            public int @Nullable [] candidates() {
                return others;
            }
        };
    }

    /** Returns the same parts with the members in another circular order. */
    default Surroundings onRing(int[] order) {
        return new Given(overlay(), linkCosts(), members(), order, candidates());
    }

    /**
     * Returns the parts that a supplier builds, when the first of them is read. Only one thread may read them.
     *
     * @hidden
     */
    @Internal
    static Surroundings onDemand(Supplier<Surroundings> builder) {
        return new Derived() {
            private @Nullable Surroundings built;

            @Override
            Surroundings source() {
                if (built == null) {
                    built = builder.get();
                }
                return built;
            }
        };
    }

    /**
     * Parts that are taken from other ones.
     *
     * @hidden
     */
    @Internal
    abstract class Derived implements Surroundings {
        abstract Surroundings source();

        @Override
        public Overlay overlay() {
            return source().overlay();
        }

        @Override
        public int[] linkCosts() {
            return source().linkCosts();
        }

        @Override
        public int[] members() {
            return source().members();
        }

        @Override
        public int[] ring() {
            return source().ring();
        }

        @Override
        public int @Nullable [] candidates() {
            return source().candidates();
        }

        @Override
        public int linkCost(int peer) {
            return source().linkCost(peer);
        }

        @Override
        public int costCount() {
            return source().costCount();
        }

        @Override
        public boolean reaches(int peer) {
            return source().reaches(peer);
        }
    }
}
