package egoist.protocol;

import egoist.protocol.forwarding.Topology;
import egoist.protocol.forwarding.dissemination.NeighbourSet;
import egoist.protocol.message.Announcement;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * All that a real node asks of its peer. {@code Peer} serves it with a full view, and {@code PartialNodePeer} with a
 * partial one. Both know all members, but the latter knows other members' links only while somebody
 * {@linkplain #watchLinks watches} them.
 */
public interface NodePeer extends OverlayPeer {
    /** What only a peer with a full view knows, because it pings all members and receives all their links. */
    interface FullView {
        /** Returns a status whose members include those whose failure is not certain yet. */
        PeerStatus statusWithDisputed();

        /** Returns whether a member is alive, but answers no ping of this peer. */
        boolean distant(int member);

        /** Returns the links from which all peers compute the same trees. */
        Topology topology(int ids, IntPredicate forwards);
    }

    /** Returns nothing if the view is partial. */
    Optional<FullView> fullView();

    int id();

    /** Returns one more than the greatest id that may be in use. */
    int ids();

    PeerStatus status();

    /** Returns the cost of a direct link to a member, or -1 if it is unknown. */
    int linkCost(int to);

    /** Returns the neighbours to which announcements are forwarded. The caller must not modify the array. */
    int[] floodTargets();

    /** Returns the neighbours over whose links messages spread, except those that do not forward them. */
    NeighbourSet neighbourSet(IntPredicate forwards);

    /** Returns the newest announcement of a present or former member, or null once the peer has forgotten it. */
    @Nullable
    Announcement announcement(int origin);

    /** Returns the known links between the given members. */
    Overlay countedLinks(int[] members);

    /** Returns a digest that changes whenever the {@link FullView#topology} or the list of members does. */
    long linkStateDigest();

    /** Returns a first problem for another policy, to test that it runs, or null if there is none. */
    @Nullable
    WiringProblem trial(WiringPolicy policy, int degree);

    /**
     * Replaces the policy and the number of links. The new links open before the old ones close. The driver must drop
     * the result of an earlier call of {@link Environment#solve}.
     */
    void changePolicy(WiringPolicy policy, int degree);

    /** Reports that somebody looks at the other members' links. A peer with a partial view then fetches them for a while. */
    default void watchLinks() {}

    /** Returns false until all members have answered the requests of {@link #watchLinks}, or have had the time to. */
    default boolean linksFetched() {
        return true;
    }

    /**
     * Reports that a copy of a published message has arrived from a neighbour. Only a peer with a partial view needs
     * this; the other gets the arrivals from {@link DriverFacts#withDeliveryCosts}.
     */
    default void delivered(int from, long messageId) {}
}
