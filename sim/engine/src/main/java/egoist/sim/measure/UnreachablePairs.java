package egoist.sim.measure;

import egoist.protocol.overlay.Overlay;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.function.IntPredicate;
import java.util.stream.LongStream;

/**
 * Finds all ordered pairs of online peers that have no path in an overlay, usually in linear time. An estimate from a
 * sample of the peers would be inaccurate. A few peers that have only just joined often account for half of these
 * pairs, and a sample would mostly miss those peers.
 *
 * <p>All peers of a strongly connected component reach the same peers, so one breadth-first search serves the whole
 * component.
 */
public final class UnreachablePairs {
    /** Receives what each member reaches, including itself. The arrays are valid only during a call. */
    interface Visitor {
        /** Receives the first {@code count} of {@code peers}, which all sources up to the next call reach. */
        void common(int[] peers, int count);

        /** Receives a source, and the further peers that it reaches. */
        void source(int source, int[] peers, int count);
    }

    /** The mark of a peer that is no member. It is above the number of every search. */
    private static final int ABSENT = Integer.MAX_VALUE;

    private final Overlay overlay;
    private final Overlay reversed;
    private final int members;
    private final Visitor visitor;
    private final int[] queue;
    private final int[] upstream;

    /** For each peer, the number of the last full search that reached it. */
    private final int[] reachedBy;

    /** For each peer, the number of the last search from upstream that reached it. */
    private final int[] passedBy;

    private final boolean[] waiting;
    private int searches;
    private long visitsLeft;

    private UnreachablePairs(Overlay overlay, int[] members, long maxVisits, Visitor visitor) {
        int peers = overlay.peers();
        this.overlay = overlay;
        this.reversed = overlay.reversed();
        this.members = members.length;
        this.visitor = visitor;
        this.visitsLeft = maxVisits;
        this.queue = new int[peers];
        this.upstream = new int[peers];
        this.reachedBy = new int[peers];
        this.passedBy = new int[peers];
        this.waiting = new boolean[peers];
        Arrays.fill(reachedBy, ABSENT);
        for (int member : members) {
            reachedBy[member] = 0;
            waiting[member] = true;
        }
    }

    /**
     * Returns the number of pairs; empty if counting them would take longer than {@code searches} searches of the whole
     * overlay. Links to and from other peers than the members are ignored.
     */
    public static OptionalLong count(Overlay overlay, int[] members, int searches) {
        return count(overlay, members, peer -> true, searches);
    }

    /** Counts only the pairs of some members. The others still relay. */
    public static OptionalLong count(Overlay overlay, int[] members, IntPredicate counted, int searches) {
        long all = Arrays.stream(members).filter(counted).count();
        class Counter implements Visitor {
            long common;
            long missing;

            long among(int[] peers, int count) {
                return all == members.length || count == 0
                        ? count
                        : Arrays.stream(peers, 0, count).filter(counted).count();
            }

            @Override
            public void common(int[] peers, int count) {
                common = among(peers, count);
            }

            @Override
            public void source(int source, int[] peers, int count) {
                missing += counted.test(source) ? all - common - among(peers, count) : 0;
            }
        }
        Counter counter = new Counter();
        return visit(overlay, members, searches, counter) ? OptionalLong.of(counter.missing) : OptionalLong.empty();
    }

    /** Passes each member to a visitor once. Returns false if it gives up, as {@link #count} does. */
    static boolean visit(Overlay overlay, int[] members, int searches, Visitor visitor) {
        UnreachablePairs pairs = new UnreachablePairs(overlay, members, (long) searches * members.length, visitor);
        // The first hub usually leaves only a few members to sort.
        pairs.waitingHubs(members).min().ifPresent(key -> pairs.visitAround((int) key));
        for (long key : pairs.waitingHubs(members).sorted().toArray()) {
            if (pairs.waiting[(int) key] && pairs.visitsLeft >= 0) {
                pairs.visitAround((int) key);
            }
        }
        return pairs.visitsLeft >= 0;
    }

    /**
     * Returns the members that are still to be visited, in the low halves of keys. A peer with many links in both directions
     * has a low key, because it is most likely to lie in the largest component.
     */
    private LongStream waitingHubs(int[] ids) {
        return Arrays.stream(ids)
                .filter(peer -> waiting[peer])
                .mapToLong(peer -> (long) -Math.min(overlay.degree(peer), reversed.degree(peer)) << 32 | peer);
    }

    /**
     * Searches from a hub, and visits all peers of the hub's strongly connected component. If the hub reaches most
     * peers, this method also visits the peers that have a path to the hub. Such a peer reaches everything that the hub
     * reaches, so its own search skips those peers.
     */
    private void visitAround(int hub) {
        int full = searches + 1;
        int reached = search(hub, reachedBy, full);
        visitor.common(queue, reached);
        boolean most = 2 * reached > members;
        int end = 0;
        upstream[end++] = hub;
        waiting[hub] = false;
        for (int at = 0; at < end && visitsLeft >= 0; at++) {
            int peer = upstream[at];
            visitor.source(peer, queue, reachedBy[peer] == full ? 0 : search(peer, passedBy, full));
            for (int link = reversed.first(peer), last = link + reversed.degree(peer); link < last; link++) {
                int from = reversed.targets()[link];
                if (waiting[from] && (most || reachedBy[from] == full)) {
                    waiting[from] = false;
                    upstream[end++] = from;
                }
            }
        }
    }

    /** Marks, queues and counts the members that a source reaches, except those that a full search has reached. */
    private int search(int source, int[] marks, int full) {
        int number = ++searches;
        int end = 0;
        queue[end++] = source;
        marks[source] = number;
        for (int at = 0; at < end; at++) {
            for (int link = overlay.first(queue[at]), last = link + overlay.degree(queue[at]); link < last; link++) {
                int to = overlay.targets()[link];
                if (reachedBy[to] < full && marks[to] != number) {
                    marks[to] = number;
                    queue[end++] = to;
                }
            }
        }
        visitsLeft -= end;
        return end;
    }
}
