package egoist.protocol.partialview;

import static egoist.protocol.partialview.DistanceVector.MAX_DISTANCE;

import egoist.protocol.message.ViewMessage.PackedVector;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.LandmarkRule;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Selects a peer's best set of links from the candidates that the peer has queried so far. The best links give the
 * smallest sum of distances to a few reference peers, called <em>landmarks</em>. {@link FrugalSearch} uses this class
 * to run the policy {@code bounded-best-response} with partial views.
 *
 * <p>If the peer has too few links, this class first adds links. It then replaces links until no replacement is
 * worthwhile. Making all these changes in one decision saves traffic, because a later decision would have to query the
 * candidates again.
 */
final class LinkPlan {
    /** A present or possible link. */
    static final class Link {
        final int peer;
        private final PackedVector vector;
        /** The distance to each landmark over this link. Pricing adds a surcharge where the path may lead back. */
        private final int[] offers;
        /** Whether the other end is nearer to the root than the deciding peer. */
        final boolean lower;
        /** Whether the other end has no in-link but this one. */
        boolean weak;
        /** Whether the plan may take the link, or give it up. */
        boolean movable;
        /** Whether the deciding peer has opened the link already. */
        boolean open;
        /** Whether the link carries traffic whatever the plan is. */
        boolean stays;

        private final int length;
        /** The least cost of a plan that has this link in place of another. */
        private long promise;

        private boolean followed;
        private boolean isChosen;

        private Link(int peer, int length, PackedVector vector, int[] distances, boolean lower) {
            this.peer = peer;
            this.lower = lower;
            this.length = length;
            this.vector = vector;
            this.offers = distances;
        }
    }

    /**
     * The plan without one of its links, with the part of its cost that does not depend on distances.
     *
     * @param closed null for an empty slot
     * @param descends whether one of the other links leads to a lower peer
     */
    private record Choice(@Nullable Link closed, long fees, boolean descends) {}

    /** The distance of a landmark that is out of reach, as a multiple of the greatest in the reference. */
    private static final int RANGE = 4;
    /** An offer that may lead back through the deciding peer grows by the other end's distance divided by this. */
    private static final int LEADS_BACK = 8;
    /** The steps into which a packed vector divides its greatest distance. Comparisons tolerate one. */
    private static final int STEPS = 255;

    private final double epsilon;
    private final double redundancy;
    private final long[] reference;
    private final int far;
    private final long height;
    private final boolean isRoot;
    private final List<Link> links = new ArrayList<>();
    private final List<Link> chosen = new ArrayList<>();
    private final List<Link> staying = new ArrayList<>();
    /** The slots that a link could take; empty until they are needed after a change. */
    private final List<Choice> choices = new ArrayList<>();
    /** The offers of the plan's links, with a slot for each of the choices. */
    private final BestOffers offers;
    /** The deciding peer's distances without any link. */
    private final int[] unreached;
    /** The deciding peer's distances before the search. */
    private final int[] mine;

    private int priced;
    /** The deciding peer's cost before the search. */
    private long present;
    /** The cost that a change must beat. */
    private long planCost;

    /**
     * Creates a plan without links.
     *
     * @param reference a vector with the landmarks by which links are priced
     * @param own the deciding peer's vector; empty if it has none of that generation
     * @param longest the greatest length of a link that must fit the range
     */
    LinkPlan(LandmarkRule rule, long[] reference, long[] own, int longest) {
        this.epsilon = rule.epsilon();
        this.redundancy = rule.redundancy();
        this.reference = reference;
        long greatest = Math.max(1, longest);
        for (long entry : reference) {
            greatest = Math.max(greatest, entry & MAX_DISTANCE);
        }
        this.far = (int) Math.min(MAX_DISTANCE, RANGE * greatest);
        this.mine = PackedVectors.distances(own, reference, 0, far);
        this.offers = new BestOffers(reference.length);
        this.unreached = new int[reference.length];
        this.height = DistanceVector.height(own);
        this.isRoot = DistanceVector.isRoot(own);
    }

    /** Adds a link to a peer with a {@link PackedVectors#named} vector. The caller then sets its traits. */
    Link add(int peer, int length, PackedVector vector) {
        Link link = new Link(peer, length, vector, distances(vector, length), PackedVectors.height(vector) < height);
        links.add(link);
        return link;
    }

    private int[] distances(PackedVector vector, int length) {
        return PackedVectors.distances(vector, reference, Math.max(1, length), far);
    }

    /** Takes the links added so far as the present ones. */
    void start() {
        for (Link link : links) {
            lower(mine, link.offers);
            link.isChosen = link.open;
            if (link.open) {
                chosen.add(link);
            }
            if (link.stays) {
                staying.add(link);
            }
        }
        for (int i = 0; i < mine.length; i++) {
            present += mine[i];
            unreached[i] = mine[i] == 0 ? 0 : far;
        }
    }

    /** Fills the empty slots, and swaps links until no swap pays. */
    void improve(int degree) {
        for (int i = priced; i < links.size(); i++) {
            addSurcharges(links.get(i).offers, links.get(i).length);
        }
        // The earlier links have been tried against the same choices.
        for (int from = priced; changeOnce(from, degree); from = 0) {
            choices.clear();
        }
        priced = links.size();
    }

    private void addSurcharges(int[] distances, int length) {
        int tolerance = far / RANGE / STEPS;
        for (int i = 0; i < distances.length; i++) {
            int theirs = distances[i] - length;
            distances[i] += theirs + tolerance >= mine[i] + length ? theirs / LEADS_BACK : 0;
        }
    }

    /** Makes the best change with one of the links from an index on, and returns whether there was one. */
    private boolean changeOnce(int from, int degree) {
        if (choices.isEmpty()) {
            listChoices(chosen.size() < degree);
        }
        Link taken = null;
        Link closed = null;
        long least = planCost;
        for (int i = from; i < links.size(); i++) {
            Link link = links.get(i);
            link.promise = Long.MAX_VALUE;
            if (link.isChosen) {
                continue;
            }
            long[] sums = offers.sumsWith(link.offers);
            long fee = fee(link);
            for (int slot = 0; slot < choices.size(); slot++) {
                long cost = sums[slot] + fee + otherCosts(choices.get(slot), link);
                link.promise = Math.min(link.promise, cost);
                if (link.movable && cost < least) {
                    taken = link;
                    closed = choices.get(slot).closed;
                    least = cost;
                }
            }
        }
        if (closed != null) {
            chosen.remove(closed);
            closed.isChosen = false;
        }
        if (taken != null) {
            chosen.add(taken);
            taken.isChosen = true;
        }
        return taken != null;
    }

    private void listChoices(boolean fills) {
        offers.reset(unreached, Math.max(1, chosen.size()));
        long fees = 0;
        int descents = isRoot ? 1 : 0;
        for (Link link : staying) {
            offers.addFixed(link.offers);
            descents += link.lower ? 1 : 0;
        }
        for (Link link : chosen) {
            fees += fee(link);
            descents += link.lower ? 1 : 0;
        }
        for (Link link : chosen) {
            if (fills || !link.movable) {
                offers.addFixed(link.offers);
            } else {
                offers.add(link.offers, choices.size());
                choices.add(new Choice(link, fees - fee(link), descents > (link.lower ? 1 : 0)));
            }
        }
        if (fills) {
            choices.add(new Choice(null, fees, descents > 0));
        }
        Link first = choices.isEmpty() ? null : choices.get(0).closed;
        planCost = first == null
                ? Long.MAX_VALUE
                : offers.sumsWith(first.offers)[0] + fee(first) + otherCosts(choices.get(0), first);
    }

    /** A new link must save the share epsilon, and one to a weakly linked peer earns the share redundancy. */
    private long fee(Link link) {
        return (long) (present * ((link.open ? 0 : epsilon) - (link.weak ? redundancy : 0)));
    }

    /** A plan without a path down to the root costs more than any plan that has one. */
    private long otherCosts(Choice choice, Link link) {
        return choice.fees + (choice.descends || link.lower ? 0 : (long) far * mine.length);
    }

    private static void lower(int[] least, int[] distances) {
        for (int i = 0; i < least.length; i++) {
            least[i] = Math.min(least[i], distances[i]);
        }
    }

    /** Returns the most promising candidate that has not been returned before, even if it has no room. */
    Optional<Integer> nextLead() {
        Link lead = null;
        for (Link link : links) {
            if (!link.followed && !link.open && !link.stays && (lead == null || link.promise < lead.promise)) {
                lead = link;
            }
        }
        if (lead == null) {
            return Optional.empty();
        }
        lead.followed = true;
        return Optional.of(lead.peer);
    }

    Wiring wiring() {
        return Wiring.of(chosen.stream().mapToInt(link -> link.peer).toArray());
    }

    /** Returns the deciding peer's vector after the planned changes. */
    long[] vector() {
        int[] least = unreached.clone();
        staying.forEach(link -> lower(least, distances(link.vector, link.length)));
        chosen.forEach(link -> lower(least, distances(link.vector, link.length)));
        long[] vector = new long[least.length];
        int size = 0;
        for (int i = 0; i < least.length; i++) {
            if (least[i] < far) {
                vector[size++] = (reference[i] & ~MAX_DISTANCE) | least[i];
            }
        }
        return size == vector.length ? vector : Arrays.copyOf(vector, size);
    }
}
