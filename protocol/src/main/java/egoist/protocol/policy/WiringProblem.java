package egoist.protocol.policy;

import egoist.protocol.annotation.Internal;
import egoist.protocol.message.Letter;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.SortedLinks;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Reads.Input;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The input of a {@linkplain WiringPolicy neighbour selection policy}: everything that one peer knows when it chooses
 * its links. This includes the other peers, the cost of a direct link to each of them, the links that they have, and
 * the peer's own current links. A policy must not modify the input, and its creator must not modify the arrays until
 * the policy has returned.
 *
 * <p>To call a policy from your own program or test, create the input with {@link WiringProblemBuilder}, which takes a
 * matrix of delays. The builder validates its arguments, whereas the constructor of this class does not.
 *
 * <p>In a simulation, the overlay, the costs and the members are computed when they are first read. A policy must
 * therefore not keep its input after it has returned.
 */
public final class WiringProblem {
    /** The value of {@code ties} that breaks ties by the smaller id. */
    public static final long TIES_BY_ID = Long.MIN_VALUE;

    private final Chooser who;
    private final Surroundings others;
    private final Wiring current;
    private final long seed;
    private final Memory memory;

    /** Null unless a driver has added any. */
    private final @Nullable Observations observed;

    /**
     * Creates a problem from its parts.
     *
     * @param current the deciding peer's current links
     * @param seed the seed for any random numbers that the policy needs, so that the same input gives the same result
     * @param memory what the policy remembered from earlier decisions, or {@link Memory#NONE}
     */
    public WiringProblem(Chooser who, Surroundings others, Wiring current, long seed, Memory memory) {
        this(who, others, current, seed, memory, null);
    }

    private WiringProblem(
            Chooser who,
            Surroundings others,
            Wiring current,
            long seed,
            Memory memory,
            @Nullable Observations observed) {
        this.who = who;
        this.others = others;
        this.current = current;
        this.seed = seed;
        this.memory = memory;
        this.observed = observed;
    }

    /** Returns the peer that chooses its links. */
    public int self() {
        return who.id();
    }

    /** Returns k, the number of links that the deciding peer may have. */
    public int degree() {
        return who.degree();
    }

    /** Returns how link costs combine along a path. */
    public PathAlgebra algebra() {
        return who.algebra();
    }

    /** Returns the ids of the members, including the deciding peer, ascending. */
    public int[] members() {
        return others.members();
    }

    /** Returns the members in a circular order on which all peers agree. */
    public int[] ring() {
        return others.ring();
    }

    /** Returns the ids that the deciding peer may link to, ascending; null for every member with a link cost. */
    public int @Nullable [] candidates() {
        return others.candidates();
    }

    /** Returns the deciding peer's current links. */
    public Wiring current() {
        return current;
    }

    /** Returns the seed for any random numbers that the policy needs. */
    public long seed() {
        return seed;
    }

    /** Returns the seed of {@link #tieOrder}. */
    public long ties() {
        return who.ties();
    }

    /** Returns what the policy remembered from earlier decisions. */
    public Memory memory() {
        return memory;
    }

    /**
     * Returns the links of all peers as known to the deciding peer. A policy must ignore that peer's own links in it.
     *
     * @throws IllegalStateException if the policy has a declaration without {@link Reads.Input#LINKS}
     */
    public Overlay overlay() {
        require(Input.LINKS);
        return others.overlay();
    }

    /**
     * Returns the cost of a direct link to each peer id, or {@link PathAlgebra#NO_LINK} if no link is possible.
     *
     * @throws IllegalStateException if the policy has a declaration without any link costs
     */
    public int[] linkCosts() {
        require(Input.COSTS);
        return others.linkCosts();
    }

    /**
     * Returns one of the {@link #linkCosts}, without computing the others.
     *
     * @hidden
     */
    @Internal
    public int linkCost(int peer) {
        require(Input.COSTS);
        return others.linkCost(peer);
    }

    /**
     * Returns the number by which the user knows the deciding peer. A peer with a partial view has the id 0 in its
     * problems, and its number as the seed for {@link #ties}. On a node that seed is a random key.
     *
     * @hidden
     */
    @Internal
    public int peerNumber() {
        return self() == 0 && ties() == (int) ties() ? (int) ties() : self();
    }

    /**
     * Returns whether the problem lacks link costs and links.
     *
     * @hidden
     */
    @Internal
    public boolean isBrief() {
        require(Input.COSTS);
        return others.costCount() == 0;
    }

    /**
     * Returns the weight of each peer id as a target; null if all are 1.
     *
     * @throws IllegalStateException if the policy has a declaration without {@link Reads.Input#WEIGHTS}
     */
    public int @Nullable [] weights() {
        require(Input.WEIGHTS);
        return who.weights();
    }

    private void require(Input input) {
        if (observed != null) {
            observed.require(input);
        }
    }

    /** Returns the overlay, for the classes of this package that derive a declared input from it. */
    Overlay anyOverlay() {
        return others.overlay();
    }

    /** Returns what the deciding peer has observed: its in-links, the deliveries of messages, the time and more. */
    public Observed observed() {
        return new Observed(this);
    }

    /**
     * Returns all that a driver has added.
     *
     * @hidden
     */
    @Internal
    public Observations observations() {
        return observed == null ? Observations.NONE : observed;
    }

    /**
     * Returns a copy with other observations.
     *
     * @hidden
     */
    @Internal
    public WiringProblem with(Observations changed) {
        return new WiringProblem(who, others, current, seed, memory, changed);
    }

    /**
     * Returns an empty outbox for a call on this problem.
     *
     * @hidden
     */
    @Internal
    public PolicyOutbox newOutbox() {
        return new PolicyOutbox(self(), call(), observations().run().speedUp());
    }

    /**
     * Returns the call that a driver has added, or else one among the members.
     *
     * @hidden
     */
    @Internal
    public Call call() {
        Call added = observations().call();
        return added != null ? added : Call.among(members());
    }

    /**
     * Sends a letter to another peer's policy, once the present call has succeeded. It arrives at most once.
     *
     * @param value null, a boolean, a number, a string, or a list or a map with string keys of such values. It must hold no ids, because
     *     they differ between nodes
     * @param peers the peers that the letter names, which the receiver gets under its own ids
     * @throws IllegalStateException outside the two methods of a {@link TalkingPolicy}
     * @throws IllegalArgumentException if the letter is invalid or exceeds a limit; the message gives the limit
     */
    public void tell(int peer, @Nullable Object value, int... peers) {
        outbox().tell(peer, Letter.of(value, peers));
    }

    /**
     * Sets a timer, once the present call has succeeded. It arrives in {@link TalkingPolicy#receive} as a letter from this peer, costs no
     * traffic, and ends with a restart. The other arguments and the exceptions are those of {@link #tell}.
     *
     * @param afterMicros the delay on the clock of {@link Observed#nowMicros}, from zero to a year
     */
    public void tellSelf(long afterMicros, @Nullable Object value, int... peers) {
        outbox().tellSelf(afterMicros / 1e6, Letter.of(value, peers));
    }

    /**
     * Reports a number as a result of the policy, which need not talk. It counts once, when the present call has succeeded. On a problem
     * that you have constructed yourself, as in a test, this method only checks its arguments.
     *
     * @param name up to 40 ASCII letters, digits, hyphens and underscores, beginning with a letter. A policy may use 32 names
     * @throws IllegalStateException in {@link WiringPolicy#remember} or in an {@link InLinkRule}
     * @throws IllegalArgumentException if the name is invalid, the value is not finite, or the call has already recorded 1,000 values
     */
    public void record(String name, double value) {
        (observed != null ? outbox() : newOutbox()).record(name, value);
    }

    private PolicyOutbox outbox() {
        PolicyOutbox outbox = observations().outbox();
        if (outbox == null) {
            throw new IllegalStateException(
                    "only decide and receive of a TalkingPolicy can send letters, and only they and choose can record a number");
        }
        return outbox;
    }

    /** Returns a copy with different candidates. */
    public WiringProblem withCandidates(int @Nullable [] sample) {
        return among(others.withCandidates(sample));
    }

    /** Returns a copy with a different overlay and different link costs. */
    public WiringProblem withCosts(Overlay known, int[] costs) {
        return among(new Surroundings.Given(known, costs, members(), ring(), candidates()));
    }

    /**
     * Returns a copy with other members, costs and links.
     *
     * @hidden
     */
    @Internal
    public WiringProblem among(Surroundings changed) {
        return new WiringProblem(who, changed, current, seed, memory, observed);
    }

    /**
     * Returns the problem for a policy that uses its links in the given way. Only the problem of a {@link WiringProblemBuilder}
     * can change, because a driver knows the policy.
     *
     * @hidden
     */
    @Internal
    public WiringProblem forLinks(WiringPolicy.LinkUse use) {
        return use == WiringPolicy.LinkUse.BOTH_WAYS && others instanceof TwoWayReading reading
                ? withCosts(reading.carrying(), others.linkCosts()).after(reading.opened(current), memory)
                : this;
    }

    /** Returns a copy with a different number of links. */
    public WiringProblem withDegree(int links) {
        return by(new Chooser(who.id(), links, who.algebra(), who.weights(), who.ties()));
    }

    /** Returns a copy with a different current wiring and memory. */
    public WiringProblem after(Wiring wiring, Memory past) {
        return new WiringProblem(who, others, wiring, seed, past, observed);
    }

    /** Returns a copy with a different ring order. */
    public WiringProblem onRing(int[] order) {
        return among(others.onRing(order));
    }

    /**
     * Returns a copy with a different seed for the order in which the deciding peer prefers equally good neighbours.
     */
    public WiringProblem withTies(long own) {
        return by(new Chooser(who.id(), who.degree(), who.algebra(), who.weights(), own));
    }

    private WiringProblem by(Chooser other) {
        return new WiringProblem(other, others, current, seed, memory, observed);
    }

    /**
     * Returns a unique rank for breaking ties between equally good peers; lower is preferred, and the low 32 bits are
     * the peer's id. Each deciding peer has its own fixed order. If many links cost the same, as in a table of
     * regions, a shared order would send all peers to the same few neighbours.
     */
    public long tieOrder(int peer) {
        return TieOrder.rank(ties(), peer);
    }

    /** Returns the index of the deciding peer in {@link #ring}. */
    public int ringPlace() {
        int self = self();
        int[] ring = ring();
        // In a ring of all ids in their order, the search ends at once.
        int place = self < ring.length && ring[self] == self ? self : 0;
        while (ring[place] != self) {
            place++;
        }
        return place;
    }

    /** Returns, for each peer id, whether the deciding peer may link to that peer. */
    public boolean[] mayLink() {
        boolean[] may = new boolean[others.costCount() > 0 ? others.costCount() : call().ids()];
        for (int peer : linkable()) {
            may[peer] = true;
        }
        return may;
    }

    /**
     * Returns the ids that the deciding peer may link to: the other members that have a link cost, restricted to the
     * candidates if any are given.
     */
    public int[] linkable() {
        int self = self();
        int[] from = offered();
        if (others.reachesAll()) {
            return Arrays.binarySearch(from, self) < 0 ? from.clone() : SortedLinks.without(from, self);
        }
        // Usually all others are linkable, and then the array needs no second copy.
        int[] found = new int[Arrays.binarySearch(from, self) >= 0 ? from.length - 1 : from.length];
        int count = 0;
        try {
            for (int peer : from) {
                if (canLinkTo(peer)) {
                    found[count++] = peer;
                }
            }
        } catch (ArrayIndexOutOfBoundsException e) {
            throw explain(e);
        }
        return count == found.length ? found : Arrays.copyOf(found, count);
    }

    private int[] offered() {
        int[] candidates = candidates();
        return candidates == null ? members() : candidates;
    }

    /**
     * Returns elements of {@link #linkable} at random indexes, without listing them all if possible. A peer may be drawn
     * repeatedly.
     *
     * @hidden
     */
    @Internal
    public int[] drawLinkable(int count, RandomGenerator random) {
        int[] from = others.reachesAll() ? offered() : linkable();
        int own = Arrays.binarySearch(from, self());
        int size = own < 0 ? from.length : from.length - 1;
        return random.ints(size == 0 ? 0 : count, 0, Math.max(1, size))
                .map(at -> from[own < 0 || at < own ? at : at + 1])
                .toArray();
    }

    /**
     * Returns an exception that names the argument which is too short, or else {@code failure}. The constructor
     * cannot check the lengths, because an argument may be short if the policy does not read it.
     */
    ArrayIndexOutOfBoundsException explain(ArrayIndexOutOfBoundsException failure) {
        int[] linkCosts = others.linkCosts();
        int[] weights = who.weights();
        Overlay overlay = others.overlay();
        int last = Arrays.stream(members()).max().orElse(self());
        String need = " for each peer id from 0 to " + last + ", but has ";
        String message;
        if (linkCosts.length <= last) {
            message = "linkCosts needs a cost (for delays, in microseconds)" + need + linkCosts.length;
        } else if (weights != null && weights.length <= last) {
            message = "weights needs a number" + need + weights.length;
        } else if (overlay.peers() <= last) {
            message = "overlay needs a peer" + need + overlay.peers();
        } else {
            return failure;
        }
        var named = new ArrayIndexOutOfBoundsException(message);
        named.initCause(failure);
        return named;
    }

    /**
     * Returns whether a peer is among the {@link #linkable} ones, without listing them all.
     *
     * @hidden
     */
    @Internal
    public boolean isLinkable(int peer) {
        return Arrays.binarySearch(offered(), peer) >= 0 && canLinkTo(peer);
    }

    private boolean canLinkTo(int peer) {
        return peer != self() && others.reaches(peer);
    }

    /** Returns the current neighbours that the deciding peer may keep, ascending, and at most {@link #degree} of them. */
    public int[] linkableNeighbours() {
        return Arrays.stream(current.toArray())
                .filter(this::isLinkable)
                .limit(degree())
                .toArray();
    }

    /** Compares all parts. Arrays and overlays are equal only if they are the same objects. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof WiringProblem problem && parts().equals(problem.parts());
    }

    @Override
    public int hashCode() {
        return parts().hashCode();
    }

    private List<@Nullable Object> parts() {
        return Arrays.asList(
                who,
                others.overlay(),
                others.linkCosts(),
                members(),
                ring(),
                candidates(),
                current,
                seed,
                memory,
                observed);
    }

    @Override
    public String toString() {
        return "WiringProblem[self=" + self() + ", degree=" + degree() + ", current=" + current + ", seed=" + seed
                + "]";
    }
}
