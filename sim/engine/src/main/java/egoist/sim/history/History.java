package egoist.sim.history;

import egoist.protocol.overlay.OverlayEvent;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The log of all joins, departures and changes of links in one simulation, from which users compute their own results.
 * It can also reconstruct the overlay at any time. Times are in seconds since the start of the simulation, and the
 * state at a time includes the events at exactly that time. Queries are fastest in ascending order of time. Not
 * thread-safe.
 */
public interface History {
    /**
     * What never changes about a peer.
     *
     * @param group empty if the scenario has no groups
     * @param place its name in a table of peers, or else that of its node; empty if the network has no names
     * @param longitude in degrees east; NaN if it is unknown
     * @param latitude in degrees north; NaN if it is unknown
     * @param key the number that a policy reads as this peer's key
     * @param k the number of links that the peer may open
     * @param bothWays whether the links that it opens also carry traffic back
     * @param weight its share of the weight of all peers, such as of the stake
     * @param columns its cells in the table of peers, by heading; empty without such a table
     */
    record Peer(
            int number,
            String group,
            String place,
            double longitude,
            double latitude,
            long key,
            int k,
            boolean bothWays,
            double weight,
            Map<String, String> columns) {

        /** Creates a peer without columns, whose weight is unknown. */
        public Peer(
                int number,
                String group,
                String place,
                double longitude,
                double latitude,
                long key,
                int k,
                boolean bothWays) {
            this(number, group, place, longitude, latitude, key, k, bothWays, Double.NaN, Map.of());
        }
    }

    /** A link, which {@code peer} chose. */
    record Link(int peer, int other) {}

    /** A number that a peer's policy has recorded. */
    record Value(double time, int peer, double value) {}

    /** Returns all peers, online or not, by their numbers. */
    List<Peer> peers();

    /** Returns the time at which the warm-up ends. */
    double warmup();

    /**
     * Returns the time at which the simulation ends. In mode {@code game}, an overlay that converged early stays
     * unchanged until then.
     */
    double end();

    /** Returns the times of the simulation's samples, which are the same for all policies and seeds. */
    double[] times();

    /** Returns a seed for random numbers. All policies get the same one in the same network. */
    long seed();

    /** Returns the events in order. Each iteration reads them from the disk again. */
    Iterable<OverlayEvent> events();

    /** Returns the peers that are online, ascending. */
    int[] online(double time);

    /** Returns the open links, ascending. They include links to peers whose absence has not been noticed yet. */
    List<Link> links(double time);

    /** Returns, for each online peer, the online peers to which it can send. The far end of a two-way link sends while it holds the link. */
    SortedMap<Integer, List<Integer>> neighbours(double time);

    /** Returns whether a link carries data to the peer that chose it, as with {@code links: pull}. */
    default boolean pulls() {
        return false;
    }

    /** Returns the true cost of sending over a direct link in the unit of the results, such as ms; NaN if there can be no such link. */
    double cost(int from, int to, double time);

    /** Returns the numbers that policies have recorded under a name, in order. Each iteration reads them from the disk again. */
    default Iterable<Value> records(String name) {
        return List.of();
    }

    /** Returns each online peer's latest number of a name. A peer that has recorded none since it joined is left out. */
    default SortedMap<Integer, Double> values(String name, double time) {
        return new TreeMap<>();
    }
}
