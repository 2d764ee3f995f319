package egoist.sim.measure.internal;

import egoist.protocol.overlay.Overlay;
import java.util.Arrays;
import java.util.OptionalLong;

/**
 * Counts the ordered pairs of members without a path, usually in linear time. Under churn, half of these pairs start at
 * a few newcomers, which a sample of sources would mostly miss.
 *
 * <p>All peers of a strongly connected component reach the same peers, so one search serves them all. If that search
 * reaches most members, it also serves the peers upstream, whose own searches can stop wherever they enter it.
 */
public final class UnreachablePairs {
    private final Overlay overlay;
    private final Overlay reversed;
    private final int[] queue;
    private final int[] upstream;

    /** For each peer, the source of the last full search that reached it. */
    private final int[] reachedBy;

    /** For each peer, the source of the last search from upstream that reached it. */
    private final int[] passedBy;

    private final boolean[] counted;
    private long visits;

    private UnreachablePairs(Overlay overlay) {
        int peers = overlay.peers();
        this.overlay = overlay;
        this.reversed = Overlay.compact(peers, 4);
        this.queue = new int[peers];
        this.upstream = new int[peers];
        this.reachedBy = new int[peers];
        this.passedBy = new int[peers];
        this.counted = new boolean[peers];
        Arrays.fill(reachedBy, -1);
        Arrays.fill(passedBy, -1);
        for (int peer = 0; peer < peers; peer++) {
            for (int link = overlay.first(peer), end = link + overlay.degree(peer); link < end; link++) {
                reversed.add(overlay.targets()[link], peer, 0);
            }
        }
    }

    /**
     * Returns the number of pairs; empty if counting them would take longer than {@code searches} searches of the whole
     * overlay.
     *
     * @param overlay links between members only
     */
    public static OptionalLong count(Overlay overlay, int[] members, int searches) {
        UnreachablePairs pairs = new UnreachablePairs(overlay);
        long maxVisits = (long) searches * members.length;
        long reachable = 0;
        // A peer with many links in both directions is most likely to lie in the largest component.
        int[] order = Arrays.stream(members)
                .mapToLong(peer -> (long) -Math.min(overlay.degree(peer), pairs.reversed.degree(peer)) << 32 | peer)
                .sorted()
                .mapToInt(key -> (int) key)
                .toArray();
        for (int member : order) {
            if (!pairs.counted[member]) {
                reachable += pairs.reachableAround(member, members.length, maxVisits);
            }
            if (pairs.visits > maxVisits) {
                return OptionalLong.empty();
            }
        }
        return OptionalLong.of((long) members.length * members.length - reachable);
    }

    /** Returns the sum of the numbers of peers, themselves included, that a hub and the peers that it serves reach. */
    private long reachableAround(int hub, int members, long maxVisits) {
        int reached = search(hub, reachedBy, hub);
        boolean most = 2 * reached > members;
        long sum = 0;
        int end = 0;
        upstream[end++] = hub;
        counted[hub] = true;
        for (int at = 0; at < end && visits <= maxVisits; at++) {
            int peer = upstream[at];
            sum += reached + (reachedBy[peer] == hub ? 0 : search(peer, passedBy, hub));
            for (int link = reversed.first(peer), last = link + reversed.degree(peer); link < last; link++) {
                int from = reversed.targets()[link];
                if (!counted[from] && (most || reachedBy[from] == hub)) {
                    counted[from] = true;
                    upstream[end++] = from;
                }
            }
        }
        return sum;
    }

    /** Marks and counts the peers that a source reaches, except those that the hub is already known to reach. */
    private int search(int source, int[] marks, int hub) {
        int end = 0;
        queue[end++] = source;
        marks[source] = source;
        for (int at = 0; at < end; at++) {
            for (int link = overlay.first(queue[at]), last = link + overlay.degree(queue[at]); link < last; link++) {
                int to = overlay.targets()[link];
                if (marks[to] != source && reachedBy[to] != hub) {
                    marks[to] = source;
                    queue[end++] = to;
                }
            }
        }
        visits += end;
        return end;
    }
}
