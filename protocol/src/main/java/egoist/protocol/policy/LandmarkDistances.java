package egoist.protocol.policy;

import egoist.protocol.landmark.LandmarkVectors;
import egoist.protocol.landmark.LinkTable;
import egoist.protocol.landmark.Workers;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The path costs from some peers to the same few reference peers, called <em>landmarks</em>. A neighbour selection
 * policy reads them through {@link Observed#landmarks}. Where all links are known, {@link LandmarkVectors} computes them,
 * as for the policy {@code bounded-best-response}. A peer that knows only a sample of the overlay gets them in the
 * replies of other peers.
 *
 * @param count the number of landmarks
 * @param peers the peers whose distances are known
 * @param rows gives the distances of the peer at an index of {@code peers}, with {@link #FAR} for a missing path
 */
public record LandmarkDistances(int count, int[] peers, Rows rows) {
    /** The distance to a landmark that is out of reach. It is finite, so that sums of distances can still be compared. */
    public static final int FAR = PathAlgebra.MAX_LINK_COST;

    /** The distances of an overlay that has no landmarks yet. */
    public static final LandmarkDistances NONE = new LandmarkDistances(0, new int[0], new Reported(new long[0][]));

    /** The time after which a peer with a full view elects other landmarks: as many epochs of a minute as elsewhere. */
    private static final long PERIOD_MICROS = LandmarkVectors.PERIOD * 60_000_000L;

    /** The distances of each peer. This is no function, because a checkpoint must know all classes that a problem can hold. */
    public sealed interface Rows {
        long[] at(int index);
    }

    /** Distances that the peers have sent. */
    public record Reported(long[][] rows) implements Rows {
        @Override
        public long[] at(int index) {
            return rows[index];
        }
    }

    /** Distances of all members, which stay packed until a policy reads them. */
    private record Computed(LandmarkVectors vectors, int[] members) implements Rows {
        @Override
        public long[] at(int index) {
            return vectors.lengths(members[index], FAR);
        }
    }

    /**
     * Computes the distances of all members of an overlay.
     *
     * @param members ascending
     * @param period selects the landmarks
     * @param meanLength see {@link LandmarkVectors#spread}
     */
    public static LandmarkDistances of(
            Overlay overlay,
            PathAlgebra algebra,
            int[] members,
            int count,
            long period,
            double meanLength,
            Workers workers) {
        LinkTable table = new LinkTable(overlay.peers(), overlay.degree(members[0]));
        for (int peer : members) {
            int first = overlay.first(peer);
            for (int link = first; link < first + overlay.degree(peer); link++) {
                table.append(peer, overlay.targets()[link], length(algebra, overlay.costs()[link]), LinkTable.OPENED);
            }
        }
        LandmarkVectors vectors = new LandmarkVectors(overlay.peers(), Math.min(count, members.length));
        int[] elected = LandmarkVectors.elect(vectors.landmarks(), members.length, index -> members[index], period);
        vectors.spread(table, elected, meanLength, workers);
        return new LandmarkDistances(elected.length, members, new Computed(vectors, members));
    }

    /** Computes the distances from the links of a problem, as a peer with a full view does for each decision. */
    static LandmarkDistances fromLinkState(WiringProblem problem, int count, long nowMicros) {
        double meanLength = Arrays.stream(problem.members())
                .map(problem::linkCost)
                .filter(cost -> cost != PathAlgebra.NO_LINK)
                .map(cost -> length(problem.algebra(), cost))
                .average()
                .orElse(0);
        return of(
                problem.overlay(),
                problem.algebra(),
                problem.members(),
                count,
                nowMicros / PERIOD_MICROS,
                meanLength,
                Workers.ONE);
    }

    private static int length(PathAlgebra algebra, int cost) {
        return LinkTable.length(algebra, cost, cost);
    }

    /** Returns the distances of the given peers, without the landmarks that none of them reaches. */
    Map<Integer, long[]> among(int[] wanted) {
        long[][] whole = Arrays.stream(wanted).mapToObj(this::of).toArray(long[][]::new);
        int[] reached = IntStream.range(0, count)
                .filter(landmark -> Arrays.stream(whole).anyMatch(row -> row[landmark] < FAR))
                .toArray();
        Map<Integer, long[]> distances = new LinkedHashMap<>();
        for (int i = 0; i < wanted.length; i++) {
            long[] row = whole[i];
            long[] kept = new long[reached.length];
            Arrays.setAll(kept, at -> row[reached[at]]);
            distances.put(wanted[i], kept);
        }
        return Collections.unmodifiableMap(distances);
    }

    private long[] of(int peer) {
        // In a list of all ids in their order, the search ends at once.
        int index = peer < peers.length && peers[peer] == peer ? peer : 0;
        while (index < peers.length && peers[index] != peer) {
            index++;
        }
        if (index < peers.length) {
            return rows.at(index);
        }
        long[] unknown = new long[count];
        Arrays.fill(unknown, FAR);
        return unknown;
    }

    LandmarkDistances renumbered(Renumbering to) {
        return new LandmarkDistances(count, to.list(peers), rows);
    }
}
