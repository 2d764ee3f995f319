package egoist.sim.game;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.TwoWayLinks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.InLinkLimit;
import egoist.protocol.policy.runtime.LimitedLinks;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Enforces each peer's maximum number of links in mode {@code game} ({@link WiringGame}), in which peers choose their
 * links in turn. The peers' neighbour selection policies cannot always respect these limits by themselves. For example,
 * if the limits differ between peers, a peer that opens a link does not know the limit at the other end.
 *
 * <p>A peer that has reached its limit refuses new incoming links. After all peers have had their turn, any peer that
 * is nevertheless over its limit closes some of its incoming links.
 *
 * <p>A disconnected overlay may be repaired with a ring of links through all peers
 * ({@link egoist.protocol.policy.runtime.RingDonation}). A peer never refuses a link of that ring. A peer that is over
 * its limit closes its other incoming links before those of the ring.
 *
 * <p>If a peer's policy has its own rule for accepting links, {@link GameProblems#screen} enforces that peer's limit
 * instead of this class.
 */
final class LinkLimits {
    /**
     * A link that its far end closes.
     *
     * @param opened the number of the change that opened it
     */
    record Closed(int opener, int farEnd, long opened) {}

    /** The live wirings of the game. */
    private final Wiring[] wirings;
    /** For each peer, its limit minus the number of peers that it has a link to or from. */
    private final int[] room;
    /** For each peer with one-way links, its limit on in-links minus their number. These include peers that it links to. */
    private final int[] inRoom;
    /** For each link of each wiring, the number of the change that opened it. */
    private final long[][] opened;

    private long changes;

    private LinkLimits(Wiring[] wirings, int[] limits, int[] inLimits) {
        this.inRoom = inLimits;
        this.wirings = wirings;
        this.room = limits;
        this.opened = new long[wirings.length][];
    }

    /** Returns the limits of a game that has no links yet, or null if no peer has one. */
    static @Nullable LinkLimits of(WiringPolicy policy, int[] degrees, Wiring[] wirings) {
        int[] limits = IntStream.range(0, degrees.length)
                .map(peer -> InLinkLimit.fullAt(PolicyHooks.forPeer(policy, peer), degrees[peer]))
                .map(limit -> limit == TwoWayLinks.ANY_LINKS ? Integer.MAX_VALUE : limit)
                .toArray();
        return Arrays.stream(limits).allMatch(limit -> limit == Integer.MAX_VALUE)
                ? null
                : new LinkLimits(
                        wirings,
                        limits,
                        IntStream.range(0, degrees.length)
                                .map(peer -> LimitedLinks.mostOneWayInLinks(
                                        PolicyHooks.forPeer(policy, peer), degrees[peer]))
                                .toArray());
    }

    /** Must be called after a peer's wiring has changed. */
    void rewired(int peer, Wiring before) {
        addRoom(peer, before, 1);
        addRoom(peer, wirings[peer], -1);
        changes++;
        int[] earlier = before.toArray();
        long[] numbers = new long[wirings[peer].size()];
        for (int link = 0; link < numbers.length; link++) {
            int at = Arrays.binarySearch(earlier, wirings[peer].neighbour(link));
            numbers[link] = at < 0 ? changes : opened[peer][at];
        }
        opened[peer] = numbers;
    }

    private void addRoom(int peer, Wiring wiring, int change) {
        for (int link = 0; link < wiring.size(); link++) {
            int partner = wiring.neighbour(link);
            inRoom[partner] += change;
            if (!wirings[partner].contains(peer)) {
                room[peer] += change;
                room[partner] += change;
            }
        }
    }

    /** Returns whether a peer accepts a link from the deciding peer. */
    boolean admits(int farEnd, WiringProblem problem) {
        int opener = problem.self();
        return problem.current().contains(farEnd)
                || wirings[opener].contains(farEnd)
                || (inRoom[farEnd] > 0 && (room[farEnd] > 0 || wirings[farEnd].contains(opener)));
    }

    /** Returns a choice without the links that their far ends refuse. */
    Wiring admitted(WiringProblem problem, Wiring choice) {
        Wiring admitted = choice;
        for (int link = 0; link < choice.size(); link++) {
            if (!choice.donated(link) && !admits(choice.neighbour(link), problem)) {
                admitted = admitted.without(choice.neighbour(link));
            }
        }
        return admitted;
    }

    /** Returns a problem without the candidates that would refuse a link. */
    WiringProblem withRoom(WiringProblem problem) {
        return problem.withCandidates(Arrays.stream(problem.linkable())
                .filter(peer -> admits(peer, problem))
                .toArray());
    }

    /** Returns whether a peer has more links than its limit. */
    boolean isExceeded(int peer) {
        return room[peer] < 0 || inRoom[peer] < 0;
    }

    /**
     * Returns the in-links that peers over their limit can close. The newest come first, because a peer that had
     * kept a slot free would have refused those.
     *
     * @param donated whether to return the links that were donated to a ring, instead of the others
     */
    List<Closed> closable(boolean donated) {
        List<Closed> links = new ArrayList<>();
        for (int peer = 0; peer < wirings.length; peer++) {
            Wiring wiring = wirings[peer];
            for (int link = 0; link < wiring.size(); link++) {
                int farEnd = wiring.neighbour(link);
                boolean helps = inRoom[farEnd] < 0 || (room[farEnd] < 0 && !wirings[farEnd].contains(peer));
                if (helps && wiring.donated(link) == donated) {
                    links.add(new Closed(peer, farEnd, opened[peer][link]));
                }
            }
        }
        links.sort(Comparator.comparingLong(Closed::opened).reversed());
        return links;
    }
}
