package egoist.sim.network;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.policy.TieOrder;
import java.util.Arrays;
import java.util.BitSet;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.IntBinaryOperator;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * An index that finds the simulated peers with the lowest delay from a given peer, without computing the delay to every
 * peer. A search visits the peers in increasing order of a cheap lower bound on their delay. It stops when that bound
 * exceeds the delays already found, so the result is exact. The class is thread-safe.
 */
public abstract class Proximity {
    /** The peer at each position. */
    final int[] order;

    private final int[] positions;

    /**
     * Collects the nearest peers.
     */
    public interface Nearest {
        /** Returns the largest delay in microseconds that is still of interest. */
        int worst();

        /** Receives a peer that may be near enough, which may be the peer at the origin of the search. */
        void offer(int peer);
    }

    /** A placement whose structure gives lower bounds on its delays. */
    public interface Indexed {
        /** Returns the index of the first {@code peers} peers at time 0, or null if there is none. */
        @Nullable
        Proximity proximity(int peers);
    }

    /** Returns the index of the first {@code peers} peers of a placement, or null if there is none. */
    static @Nullable Proximity of(Placement placement, int peers) {
        return placement instanceof Indexed indexed ? indexed.proximity(peers) : null;
    }

    private Proximity(int[] order) {
        this.order = order;
        this.positions = new int[order.length];
        for (int position = 0; position < order.length; position++) {
            positions[order[position]] = position;
        }
    }

    /** Returns a peer's position in the set that {@link #search} takes. */
    public int position(int peer) {
        return positions[peer];
    }

    /**
     * Offers at least every eligible peer whose delay from {@code from} is at most {@link Nearest#worst}.
     *
     * @param eligible the {@linkplain #position positions} of the peers to consider
     */
    public abstract void search(int from, BitSet eligible, Nearest nearest);

    /** Returns the index for the delays towards a peer. */
    abstract Proximity reversed();

    /** Returns the numbers from 0 to {@code count - 1} in ascending order of a key. */
    private static int[] sorted(int count, IntUnaryOperator key) {
        long[] keyed = new long[count];
        Arrays.setAll(keyed, i -> (long) key.applyAsInt(i) << 32 | i);
        Arrays.sort(keyed);
        return Arrays.stream(keyed).mapToInt(each -> (int) each).toArray();
    }

    /**
     * An index for networks in which the delay between two peers is at least the delay between their sites, such as
     * cities, plus both peers' access delays.
     */
    public static final class BySite extends Proximity {
        private final int[] site;
        private final int[] access;
        private final IntBinaryOperator route;
        /** The first position of each site; a site's peers are in ascending order of access delay. */
        private final int[] starts;

        private final AtomicReferenceArray<int[]> sitesByRoute;

        /** @param route the delay between two sites, or {@link PathAlgebra#NO_LINK} */
        public BySite(int peers, int[] site, int[] access, int sites, IntBinaryOperator route) {
            super(arranged(peers, site, access));
            this.site = site;
            this.access = access;
            this.route = route;
            this.starts = new int[sites + 1];
            for (int peer = 0; peer < peers; peer++) {
                starts[site[peer] + 1]++;
            }
            for (int each = 0; each < sites; each++) {
                starts[each + 1] += starts[each];
            }
            this.sitesByRoute = new AtomicReferenceArray<>(sites);
        }

        @Override
        Proximity reversed() {
            return new BySite(order.length, site, access, sitesByRoute.length(), (a, b) -> route.applyAsInt(b, a));
        }

        private static int[] arranged(int peers, int[] site, int[] access) {
            int[] byAccess = sorted(peers, peer -> access[peer]);
            return Arrays.stream(sorted(peers, rank -> site[byAccess[rank]]))
                    .map(rank -> byAccess[rank])
                    .toArray();
        }

        @Override
        public void search(int from, BitSet eligible, Nearest nearest) {
            int home = site[from];
            int[] sites = sitesByRoute.get(home);
            if (sites == null) {
                sites = sorted(sitesByRoute.length(), other -> route.applyAsInt(home, other));
                sitesByRoute.set(home, sites);
            }
            for (int other : sites) {
                int between = route.applyAsInt(home, other);
                if (between == PathAlgebra.NO_LINK) {
                    continue;
                }
                long least = (long) between + access[from];
                if (beyond(least, nearest)) {
                    return;
                }
                int at = eligible.nextSetBit(starts[other]);
                while (at >= 0 && at < starts[other + 1] && !beyond(least + access[order[at]], nearest)) {
                    nearest.offer(order[at]);
                    at = eligible.nextSetBit(at + 1);
                }
            }
        }
    }

    /** Indexes peers whose delay is at least the difference between their coordinates on one axis. */
    public static final class ByAxis extends Proximity {
        /** The most that rounding two coordinates and the delay to microseconds can take from the bound. */
        private static final int ROUNDING_MICROS = 2;

        private final int[] coordinates;

        public ByAxis(int peers, double[] axis) {
            super(sorted(peers, peer -> (int) axis[peer]));
            this.coordinates =
                    Arrays.stream(order).map(peer -> (int) axis[peer]).toArray();
        }

        @Override
        Proximity reversed() {
            return this;
        }

        @Override
        public void search(int from, BitSet eligible, Nearest nearest) {
            int home = position(from);
            int below = eligible.previousSetBit(home - 1);
            int above = eligible.nextSetBit(home + 1);
            while (below >= 0 || above >= 0) {
                long down = below < 0 ? Long.MAX_VALUE : (long) coordinates[home] - coordinates[below];
                long up = above < 0 ? Long.MAX_VALUE : (long) coordinates[above] - coordinates[home];
                if (beyond(Math.min(down, up) - ROUNDING_MICROS, nearest)) {
                    return;
                }
                if (down < up) {
                    nearest.offer(order[below]);
                    below = eligible.previousSetBit(below - 1);
                } else {
                    nearest.offer(order[above]);
                    above = eligible.nextSetBit(above + 1);
                }
            }
        }
    }

    /** Indexes delays without a known structure. It sorts the nearest peers of each peer once, on first use. */
    static final class ByRows extends Proximity {
        /** Few searches need more of the nearest peers. Those then visit all peers. */
        private static final int KEPT = 128;

        private final LinkCosts delays;
        private final AtomicReferenceArray<int[]> sorted;

        ByRows(LinkCosts delays) {
            super(IntStream.range(0, delays.peers()).toArray());
            this.delays = delays;
            this.sorted = new AtomicReferenceArray<>(delays.peers());
        }

        @Override
        public void search(int from, BitSet eligible, Nearest nearest) {
            int[] near = sorted.updateAndGet(from, known -> known == null ? nearestTo(from) : known);
            for (int peer : near) {
                if (beyond(delays.cost(from, peer, 0), nearest)) {
                    return;
                }
                if (eligible.get(peer)) {
                    nearest.offer(peer);
                }
            }
            BitSet others = (BitSet) eligible.clone();
            Arrays.stream(near).forEach(others::clear);
            others.stream().forEach(nearest::offer);
        }

        @Override
        Proximity reversed() {
            return new ByRows(new ReversedCosts(delays));
        }

        private int[] nearestTo(int from) {
            int[] row = new int[order.length];
            delays.row(from, 0, row);
            int[] linkable = Arrays.stream(order)
                    .filter(peer -> peer != from && row[peer] != PathAlgebra.NO_LINK)
                    .toArray();
            return TieOrder.first(from, linkable, peer -> row[peer], KEPT);
        }
    }

    private static boolean beyond(long bound, Nearest nearest) {
        return Math.min(bound, PathAlgebra.MAX_LINK_COST) > nearest.worst();
    }
}
