package egoist.protocol.policy;

import egoist.protocol.annotation.Internal;
import egoist.protocol.overlay.PathSums;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.internal.Discovery;
import java.util.Optional;
import java.util.function.IntBinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A rule by which a peer chooses its out-neighbours. Implementations must be immutable, thread-safe and pure: the same
 * problem gives the same wiring. A policy that depends on earlier decisions returns a {@link Memory} from
 * {@link #remember} and receives it in the next problem.
 */
public interface WiringPolicy {
    /** How a policy keeps the overlay connected (EGOIST, CoNEXT 2008, section 3.2). */
    enum Connectivity {
        /**
         * The policy ensures connectivity itself, because it gives unreachable targets priority or its pattern
         * contains a ring.
         */
        SELFISH,
        /**
         * If the overlay is not strongly connected, every peer replaces its most expensive link with a link in a ring
         * by id. Use this for any policy whose choice may leave targets unreachable.
         */
        RING
    }

    /** The direction in which chosen links carry traffic. */
    enum LinkUse {
        /** A link carries traffic only from the peer that chose it, as in EGOIST. */
        ONE_WAY,
        /**
         * A link carries traffic in both directions, as in most overlays. Such a link counts as two directed links, so
         * a peer may choose only half as many.
         */
        BOTH_WAYS
    }

    /** No limit on the number of relays on a path. */
    int ANY_RELAYS = Integer.MAX_VALUE;

    /** The value of {@link #nearestNeeded} for a policy that needs all members and the costs of links to them. */
    int ALL_PEERS = -1;

    /**
     * Returns the next wiring of {@code problem.self()}: at most {@code problem.degree()} neighbours from
     * {@code problem.linkable()}, and all of them if there are no more than that.
     */
    Wiring choose(WiringProblem problem);

    /**
     * Returns the same wiring as {@link #choose} for a newcomer that has no links in either direction, possibly
     * faster.
     *
     * @param others the path sums of the other members
     */
    default Wiring chooseFirst(WiringProblem problem, PathSums others) {
        return choose(problem);
    }

    /**
     * Declares the inputs that the policy reads when it opens {@code degree} links. Only their counts may depend on that
     * number. A user's policy with a declaration gets no other inputs, starts without links, and need not override
     * {@link #nearestNeeded}, {@link #observesDeliveries} or {@link #choosesFirstLinks}. It may also open fewer links than
     * there are candidates, and its current links are always among them.
     */
    default Reads reads(int degree) {
        return Reads.UNDECLARED;
    }

    /** Returns the rule for links that others open to the peer; null to accept all for which its limit has room. */
    default @Nullable InLinkRule inLinkRule() {
        return null;
    }

    /** Returns whether a peer starts without links, instead of with random ones. */
    default boolean choosesFirstLinks() {
        return false;
    }

    /**
     * Returns the search that {@link #reads} selects with partial views. Released policies have this method.
     *
     * @deprecated use {@link #reads}; drivers ignore an override
     * @hidden
     */
    @Internal
    @Deprecated
    default Discovery discovery(int degree) {
        return Discovery.of(reads(degree), degree);
    }

    /**
     * Returns whether the choice may depend on the problem's random seed or on the policy's memory of earlier
     * decisions. If not, a driver may skip a decision when nothing else has changed.
     */
    default boolean drawsLots() {
        return true;
    }

    /**
     * Returns whether a peer that kept its links may still change them later although nothing else changed, because
     * the policy draws new candidates or learns. A simulated game with such a policy runs for all its rewiring epochs.
     * A game with any other policy ends at its first epoch without a change.
     */
    default boolean explores() {
        return drawsLots() && !followsMembershipAlone();
    }

    /**
     * Returns whether the policy scores neighbours by when their messages arrive. A simulator then puts the true link
     * costs into the problem instead of the announced ones, because a false announcement changes no arrival time. A
     * real node has only announced costs.
     */
    default boolean observesDeliveries() {
        return false;
    }

    /**
     * Returns this policy with access to the link costs of all pairs, which only a simulator can provide. Most
     * policies do not use them.
     *
     * @param costs maps the ids of two peers to the cost of a direct link; must be constant and thread-safe
     */
    default WiringPolicy withAllCosts(IntBinaryOperator costs) {
        return this;
    }

    /**
     * Returns this policy for an overlay in which peers are the sources of messages in proportion to their weights as
     * targets. Only a policy that {@linkplain #observesDeliveries observes deliveries} is affected.
     */
    default WiringPolicy withWeightedSources() {
        return this;
    }

    /**
     * Returns the state that the policy receives with the peer's next problem, after {@link #choose} returned
     * {@code chosen} for this problem. Like {@link #choose}, this method must be a pure function.
     */
    default Memory remember(WiringProblem problem, Wiring chosen) {
        return Memory.NONE;
    }

    /**
     * Returns whether {@link #remember} may return anything but {@link Memory#NONE}. If not, a driver need not call
     * it.
     */
    default boolean remembers() {
        return true;
    }

    /**
     * Returns the policy that one peer follows. It is this policy, except in a simulation whose peers form groups
     * with different policies. Only the simulator overrides this method.
     */
    default WiringPolicy forPeer(int peer) {
        return this;
    }

    /**
     * Returns whether links may be opened to a peer. A driver leaves the other peers out of a problem's candidates.
     * Only the simulator overrides this method, for groups of peers that accept no links.
     */
    default boolean acceptsLinks(int peer) {
        return true;
    }

    /** Returns how this policy keeps the overlay connected. */
    default Connectivity connectivity() {
        return Connectivity.RING;
    }

    /** Returns the direction in which this policy's links carry traffic. */
    default LinkUse linkUse() {
        return LinkUse.ONE_WAY;
    }

    /**
     * Returns whether the choice depends only on the set of members, so that the policy never rewires without churn.
     */
    default boolean followsMembershipAlone() {
        return false;
    }

    /**
     * Returns how many of the nearest peers a decision needs, or {@link #ALL_PEERS}. With any other value, a large game
     * may pose a problem whose members are only the deciding peer, its neighbours, its successor on the ring, a few
     * random peers, and that many of the nearest peers that have room for a link and are not yet connected to it. Such
     * a problem takes constant time to prepare. The policy must read the overlay with {@code Overlay.first}, not with
     * {@code stride}.
     *
     * @param degree the number of links that the peer opens
     */
    default int nearestNeeded(int degree) {
        return ALL_PEERS;
    }

    /** Returns the maximum number of relays on a path. This limits routing, not the choice of links. */
    default int mostRelays() {
        return ANY_RELAYS;
    }

    /**
     * Returns the number of links that a peer chooses, for a configured k and a number of members. It is k, except for
     * a full mesh. With two-way links it is half of k, rounded down and at least 1; see {@link #degree(int, int, int)}
     * for an odd k.
     */
    default int degree(int configured, int members) {
        return linkUse() == LinkUse.BOTH_WAYS ? Math.max(1, configured / 2) : configured;
    }

    /**
     * Returns the number of links that one peer of a simulation chooses. With two-way links and an odd k, peers with
     * an odd id open one more link, so that all policies average k directed links per peer.
     */
    default int degree(int configured, int members, int peer) {
        int degree = degree(configured, members);
        return linkUse() == LinkUse.BOTH_WAYS && 2 * degree + 1 == configured ? degree + peer % 2 : degree;
    }

    /**
     * Returns the limit on the links, including in-links, of a peer that opens {@code degree} links;
     * {@link TwoWayLinks#ANY_LINKS} for no limit.
     */
    default int mostLinks(int degree) {
        return TwoWayLinks.ANY_LINKS;
    }

    /**
     * Returns the number of in-links beyond which a peer that opens {@code degree} links refuses requests, in the
     * protocol and on real nodes. Links donated to the ring are still accepted. If a policy sets no such number, a
     * peer derives it from {@link #mostLinks}.
     */
    default int mostInLinks(int degree) {
        return Integer.MAX_VALUE;
    }

    /**
     * Returns a warning if part of the policy has no effect with only {@code degree} links per peer; otherwise empty.
     */
    default Optional<String> degreeWarning(int degree) {
        return Optional.empty();
    }

    /**
     * Rejects, before a run starts, an overlay in which a decision would take hours. Most policies accept any size.
     *
     * @param peers n, at least 2
     * @param degree k, at least 1
     * @throws IllegalArgumentException if the overlay is too large; the message gives the limits
     */
    default void admit(int peers, int degree) {}
}
