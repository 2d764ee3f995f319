package egoist.protocol.policy;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.SortedIds;
import egoist.protocol.policy.Reads.Input;
import java.util.Arrays;
import java.util.Map;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Gives a neighbour selection policy access to what its peer has observed locally, such as its incoming links, the age
 * of each link, the arrival times of messages and the current time. Get an instance from
 * {@link WiringProblem#observed}.
 *
 * <p>The policy must first declare what it reads, in {@link WiringPolicy#reads}. For example, {@link #inLinks} needs
 * {@link Reads.Input#IN_LINKS}, and throws {@link IllegalStateException} if the policy's declaration omits it. In the
 * method names, a <em>partner</em> is any neighbour, whichever of the two peers opened the link.
 */
public final class Observed {
    private final WiringProblem problem;
    private final Observations all;

    /** The facts of a problem that came without any. Deriving them takes linear time. */
    private @Nullable LinkFacts derived;

    Observed(WiringProblem problem) {
        this.problem = problem;
        this.all = problem.observations();
    }

    /** Returns the peers that have opened a link to the deciding peer, ascending. */
    public int[] inLinks() {
        all.require(Input.IN_LINKS);
        LinkFacts facts = all.facts();
        return facts != null
                ? facts.inLinks()
                : Arrays.stream(problem.members()).filter(this::linksHere).toArray();
    }

    /** Returns whether a peer has opened a link to the deciding peer, which has opened none to it. */
    public boolean linksHere(int peer) {
        all.require(Input.IN_LINKS);
        LinkFacts facts = all.facts();
        return facts == null
                ? peer != problem.self() && announcesLink(peer)
                : !problem.current().contains(peer) && facts.linksHere(peer);
    }

    /**
     * Returns the number of links that carry a member's traffic, or -1 if it has not reported that. With partial views, it is known for those
     * just measured.
     */
    public int linkCount(int member) {
        all.require(Input.LINK_COUNTS);
        int[] counts = all.linkCounts();
        return counts == null || all.access() == null ? problem.anyOverlay().degree(member) : counts[member];
    }

    /** Returns the partners, ascending. For an {@link InLinkRule} they include the requester. Needs no input. */
    public int[] partners() {
        return facts().peers();
    }

    /** Returns the cost of the link to a partner, or {@link PathAlgebra#NO_LINK} if it has not been measured. */
    public int partnerCost(int partner) {
        all.require(Input.PARTNER_COSTS);
        return facts().partner(partner).cost();
    }

    /** Returns the age of the link with a partner. */
    public long linkAgeMicros(int partner) {
        all.require(Input.LINK_AGES);
        return all.run()
                .unhurried(facts().nowMicros() - facts().partner(partner).sinceMicros());
    }

    /** Returns how long the deciding peer has known a member without interruption. */
    public long knownForMicros(int member) {
        all.require(Input.KNOWN_FOR);
        return all.run().unhurried(facts().knownForMicros(member));
    }

    /**
     * Returns how long a member has been running since its last start, as it reports that, or -1 if it has not. With partial views, it is
     * known for the partners and the candidates that have answered.
     */
    public long uptimeMicros(int member) {
        all.require(Input.UPTIME);
        long uptime = facts().uptimeMicros(member);
        return uptime == LinkFacts.UNREPORTED ? uptime : all.run().unhurried(uptime);
    }

    /**
     * Returns the path costs to the <em>landmarks</em>, a few random members that stand for all destinations. The map has the deciding peer,
     * its partners and the {@linkplain WiringProblem#linkable candidates}. All its arrays have the same landmarks in the same order, but
     * those of the next decision may have others. A path that is missing or unknown costs {@link PathAlgebra#MAX_LINK_COST}, and a landmark
     * that none of these peers reaches is left out, so the arrays may be empty.
     *
     * <p>Each call computes the map anew.
     */
    public Map<Integer, long[]> landmarks() {
        all.require(Input.LANDMARKS);
        LandmarkDistances known = all.landmarks();
        if (known == null) {
            known = LandmarkDistances.fromLinkState(
                    problem.with(all.withAccess(null)),
                    count(Input.LANDMARKS),
                    all.run().unhurried(facts().nowMicros()));
        }
        return known.among(SortedIds.union(SortedIds.union(problem.linkable(), partners()), problem.self()));
    }

    private int count(Input input) {
        Observations.Access access = all.access();
        return (access == null ? Reads.UNDECLARED : access.reads()).count(input);
    }

    /** Returns the time since the start of a simulation, or since 1970 on a real node. A speed-up does not shorten it, or any age. */
    public long nowMicros() {
        all.require(Input.TIME);
        return all.run().unhurried(facts().nowMicros());
    }

    /** Returns a number that identifies a member at all peers and times, which its id in a problem does not. All its bits are random. */
    public long key(int member) {
        all.require(Input.KEYS);
        return all.run().keys().applyAsLong(facts().key(member));
    }

    /** Returns the name of a member's group. Only a simulation has groups. */
    public String group(int member) {
        all.require(Input.GROUPS);
        return all.group(facts().key(member));
    }

    /** Returns the number of further in-links that the deciding peer's limit allows. Only for an {@link InLinkRule}. */
    public int room() {
        return facts().room();
    }

    /** Returns when each partner delivered each message since the last decision. */
    public Deliveries deliveries() {
        return deliveries(Input.DELIVERIES);
    }

    private Deliveries deliveries(Input input) {
        all.require(input);
        Observations.Access access = all.access();
        return Deliveries.of(problem, count(input), access != null && access.weighted());
    }

    /** Returns whether no published message has arrived for this decision to score. */
    public boolean silence() {
        all.require(Input.SILENCE);
        return all.arrivals() != null && all.arrivals().lateness().length == 0;
    }

    /** Returns, for each of the current neighbours in ascending order, how many messages it delivered before the others. */
    public int[] firsts() {
        return deliveries(Input.FIRSTS).firstsAmongNeighbours();
    }

    /** Returns the near peers that a peer with a partial view has found, nearest first; null with full views. */
    public int @Nullable [] view() {
        all.require(Input.VIEW);
        return all.view();
    }

    /** A problem that no driver has posed stands for time 0, and its links are read from the overlay. */
    private LinkFacts facts() {
        LinkFacts given = derived != null ? derived : all.facts();
        if (given != null) {
            return given;
        }
        if (problem.anyOverlay().peers() == 0) {
            throw new IllegalStateException("a TalkingPolicy must declare Reads.Input.IN_LINKS to read its partners");
        }
        IntPredicate incoming = peer -> peer != problem.self() && announcesLink(peer);
        WiringProblem open = problem.with(all.withAccess(null));
        LinkFacts.Partner[] partners = Arrays.stream(problem.members())
                .filter(incoming.or(problem.current()::contains))
                .mapToObj(peer -> new LinkFacts.Partner(peer, incoming.test(peer), open.linkCosts()[peer], 0))
                .toArray(LinkFacts.Partner[]::new);
        derived = new LinkFacts(0, 0, partners, null);
        return derived;
    }

    private boolean announcesLink(int peer) {
        return problem.anyOverlay().cost(peer, problem.self()) != PathAlgebra.NO_LINK
                && !problem.current().contains(peer);
    }
}
