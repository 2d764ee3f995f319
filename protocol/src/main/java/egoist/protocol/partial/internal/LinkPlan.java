package egoist.protocol.partial.internal;

import static egoist.protocol.partial.internal.DistanceVector.MAX_DISTANCE;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.internal.LandmarkRule;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The links that a peer would choose among all the peers that it has probed in one search. The cost is that of bounded
 * best response, but a plan fills every empty slot and makes every swap that pays, so no probe has to be repeated.
 */
final class LinkPlan {
    /** A present or possible link. */
    static final class Link {
        final int peer;
        /** The distance to each landmark over this link. */
        private final int[] distances;
        /** The same, with a surcharge where the path may lead back through the deciding peer. */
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

        private Link(int peer, int length, int[] distances, boolean lower) {
            this.peer = peer;
            this.lower = lower;
            this.length = length;
            this.distances = distances;
            this.offers = distances.clone();
        }
    }

    /**
     * The plan without one of its links: the least offers of the others, the sum of their fees, and whether one of them
     * leads to a lower peer.
     *
     * @param closed null for an empty slot
     */
    private record Choice(@Nullable Link closed, int[] offers, long fees, boolean descends) {}

    /** The distance of a landmark that is out of reach, as a multiple of the greatest in the reference. */
    private static final int RANGE = 4;
    /** An offer that may lead back through the deciding peer grows by the other end's distance divided by this. */
    private static final int LEADS_BACK = 4;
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
    /** The deciding peer's distances without any link. */
    private final int[] unreached;
    /** The deciding peer's distances before the search. */
    private final int[] mine;

    private int priced;
    /** The deciding peer's cost before the search. */
    private long present;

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
        this.mine = align(own, 0);
        this.unreached = new int[reference.length];
        this.height = DistanceVector.height(own);
        this.isRoot = DistanceVector.isRoot(own);
    }

    /** Returns the distances over a link to a peer with the given vector, which may have other landmarks. */
    private int[] align(long[] vector, int length) {
        int[] distances = new int[reference.length];
        for (int i = 0, at = 0; i < distances.length; i++) {
            long landmark = reference[i] & ~MAX_DISTANCE;
            while (at < vector.length && vector[at] < landmark) {
                at++;
            }
            distances[i] = at == vector.length ? far : (int) Math.min(far, vector[at] - landmark + length);
        }
        return distances;
    }

    /** Adds a link to a peer with the given vector. The caller then sets its traits. */
    Link add(int peer, int length, long[] vector) {
        Link link = new Link(peer, length, align(vector, Math.max(1, length)), DistanceVector.height(vector) < height);
        links.add(link);
        return link;
    }

    /** Takes the links added so far as the present ones. */
    void start() {
        links.forEach(link -> lower(mine, link.distances));
        present = Arrays.stream(mine).asLongStream().sum();
        Arrays.setAll(unreached, i -> mine[i] == 0 ? 0 : far);
        links.stream().filter(link -> link.open).forEach(chosen::add);
        links.stream().filter(link -> link.stays).forEach(staying::add);
    }

    /** Fills the empty slots, and swaps links until no swap pays. */
    void improve(int degree) {
        int tolerance = far / RANGE / STEPS;
        for (Link link : links.subList(priced, links.size())) {
            for (int i = 0; i < mine.length; i++) {
                int theirs = link.distances[i] - link.length;
                link.offers[i] += theirs + tolerance >= mine[i] + link.length ? theirs / LEADS_BACK : 0;
            }
        }
        // The earlier links have been tried against the same choices.
        for (int from = priced; changeOnce(from, degree); from = 0) {
            choices.clear();
        }
        priced = links.size();
    }

    /** Makes the best change with one of the links from an index on, and returns whether there was one. */
    private boolean changeOnce(int from, int degree) {
        boolean fills = chosen.size() < degree;
        if (choices.isEmpty() && fills) {
            choices.add(without(null));
        } else if (choices.isEmpty()) {
            chosen.stream().filter(link -> link.movable).forEach(link -> choices.add(without(link)));
        }
        Link taken = null;
        Link closed = null;
        long least = fills || choices.isEmpty()
                ? Long.MAX_VALUE
                : cost(choices.get(0), Objects.requireNonNull(choices.get(0).closed));
        for (Link link : links.subList(from, links.size())) {
            link.promise = Long.MAX_VALUE;
            for (Choice choice : chosen.contains(link) ? List.<Choice>of() : choices) {
                long cost = cost(choice, link);
                link.promise = Math.min(link.promise, cost);
                if (link.movable && cost < least) {
                    taken = link;
                    closed = choice.closed;
                    least = cost;
                }
            }
        }
        if (taken != null) {
            chosen.remove(closed);
            chosen.add(taken);
        }
        return taken != null;
    }

    private Choice without(@Nullable Link closed) {
        int[] offers = unreached.clone();
        long fees = 0;
        boolean descends = isRoot;
        for (Link link : staying) {
            lower(offers, link.offers);
            descends |= link.lower;
        }
        for (Link link : chosen) {
            if (link != closed) {
                lower(offers, link.offers);
                descends |= link.lower;
                fees += fee(link);
            }
        }
        return new Choice(closed, offers, fees, descends);
    }

    /** A new link must save the share epsilon, and one to a weakly linked peer earns the share redundancy. */
    private long fee(Link link) {
        return (long) (present * ((link.open ? 0 : epsilon) - (link.weak ? redundancy : 0)));
    }

    /** A plan without a way down to the root costs more than any plan that has one. */
    private long cost(Choice choice, Link link) {
        long cost = choice.fees + fee(link) + (choice.descends || link.lower ? 0 : (long) far * mine.length);
        for (int i = 0; i < mine.length; i++) {
            cost += Math.min(choice.offers[i], link.offers[i]);
        }
        return cost;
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
        staying.forEach(link -> lower(least, link.distances));
        chosen.forEach(link -> lower(least, link.distances));
        return IntStream.range(0, least.length)
                .filter(i -> least[i] < far)
                .mapToLong(i -> (reference[i] & ~MAX_DISTANCE) | least[i])
                .toArray();
    }
}
