package egoist.protocol.policy;

import egoist.protocol.overlay.PathSums;
import egoist.protocol.overlay.Wiring;
import java.util.Optional;
import java.util.function.IntBinaryOperator;

/**
 * A rule by which a peer chooses its out-neighbours. Implementations are immutable, safe for use by many threads, and pure: the
 * same problem gives the same wiring. A policy that depends on earlier decisions returns a {@link Memory} from {@link #remember},
 * and finds it in the next problem.
 */
public interface WiringPolicy {
    /** How a policy keeps the overlay connected (EGOIST, CoNEXT 2008, section 3.2). */
    enum Connectivity {
        /** By its own choice: unreachable targets outweigh all else, or its pattern contains a ring. */
        SELFISH,
        /**
         * By donated links: if the overlay is not strongly connected, every peer replaces its costliest link by one on a ring by
         * id. Right for every policy whose own choice may leave targets unreachable.
         */
        RING
    }

    /** The direction in which chosen links carry traffic. */
    enum LinkUse {
        /** Only from the peer that chose the link, as in EGOIST. */
        ONE_WAY,
        /**
         * In both directions, as in most overlays. That counts as two directed links, so a peer may choose only half as many.
         */
        BOTH_WAYS
    }

    /** Any number of relays on a path. */
    int ANY_RELAYS = Integer.MAX_VALUE;

    /**
     * The next wiring of {@code problem.self()}: at most {@code problem.degree()} neighbours out of {@code problem.linkable()},
     * and all of these if there are no more.
     */
    Wiring choose(WiringProblem problem);

    /**
     * The same wiring as {@link #choose}, for a newcomer without links that nobody links to. It may be found faster.
     *
     * @param others sums of the other members' paths
     */
    default Wiring chooseFirst(WiringProblem problem, PathSums others) {
        return choose(problem);
    }

    /**
     * Whether the choice may depend on the seed or the memory. If not, a peer repeats its choice until something else changes, and
     * need not be asked.
     */
    default boolean drawsLots() {
        return true;
    }

    /**
     * Whether a peer that kept its links may still change them later although nothing else changed, because it draws new
     * candidates or learns. A game of such a policy plays all its epochs; any other ends at its first epoch without a change.
     */
    default boolean explores() {
        return drawsLots() && !followsMembershipAlone();
    }

    /**
     * Whether it scores neighbours by when their messages arrive. A simulator then puts the true link costs into the problem
     * instead of the announced ones, because a false announcement changes no arrival time. A real node has only announced costs.
     */
    default boolean observesDeliveries() {
        return false;
    }

    /**
     * This policy with access to the link costs of all pairs, which only a simulator can give. Most policies do not use them.
     *
     * @param costs the cost of a direct link by the ids of its ends; always the same for a pair, and safe for many threads
     */
    default WiringPolicy withAllCosts(IntBinaryOperator costs) {
        return this;
    }

    /**
     * The memory for the next problem, after {@link #choose} returned {@code chosen} for this one. Must be pure too.
     */
    default Memory remember(WiringProblem problem, Wiring chosen) {
        return Memory.NONE;
    }

    /** Whether {@link #remember} may return anything but {@link Memory#NONE}. If not, no problem needs to be made for it. */
    default boolean remembers() {
        return true;
    }

    /** How this policy keeps the overlay connected. */
    default Connectivity connectivity() {
        return Connectivity.RING;
    }

    /** The direction in which its links carry traffic. */
    default LinkUse linkUse() {
        return LinkUse.ONE_WAY;
    }

    /** Whether its choice follows from who is present, and from nothing else that may change: such a policy never re-wires. */
    default boolean followsMembershipAlone() {
        return false;
    }

    /** Greatest number of relays on a path over its links. It concerns routing, not the choice of links. */
    default int mostRelays() {
        return ANY_RELAYS;
    }

    /**
     * The degree of a problem for a configured k and a number of members. It is k, except for a full mesh. If links carry traffic
     * both ways it is half of k, rounded down and at least 1; see {@link #degree(int, int, int)} for an odd k.
     */
    default int degree(int configured, int members) {
        return linkUse() == LinkUse.BOTH_WAYS ? Math.max(1, configured / 2) : configured;
    }

    /**
     * The degree of one peer in a simulation. If links carry traffic both ways and k is odd, peers with an odd id open one more
     * link, so that all policies have k directed links for each peer.
     */
    default int degree(int configured, int members, int peer) {
        int degree = degree(configured, members);
        return linkUse() == LinkUse.BOTH_WAYS && 2 * degree + 1 == configured ? degree + peer % 2 : degree;
    }

    /** The limit on the links of a peer that opens {@code degree}, in-links included; {@link TwoWayLinks#ANY_LINKS} for none. */
    default int mostLinks(int degree) {
        return TwoWayLinks.ANY_LINKS;
    }

    /** What part of the rule cannot act when a peer opens only {@code degree} links; empty if all of it can. */
    default Optional<String> degreeWarning(int degree) {
        return Optional.empty();
    }

    /**
     * Rejects overlays in which a decision would take hours, before a run starts. Most policies accept any size.
     *
     * @param peers n, at least 2
     * @param degree k, at least 1
     * @throws IllegalArgumentException naming the limits
     */
    default void admit(int peers, int degree) {}
}
