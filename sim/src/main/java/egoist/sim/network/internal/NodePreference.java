package egoist.sim.network.internal;

import egoist.config.Nearest;
import egoist.protocol.policy.Preference;
import egoist.protocol.policy.TablePreference;
import egoist.sim.network.Place;
import java.text.Normalizer;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A table of preference weights for a measured network. Each seed places the peers on different nodes, so a weight
 * must belong to a node and not to a peer id. Entries are matched to nodes by name if the table and the network have
 * names in common, or else by position if the table has an entry for every node. Any other table is indexed by peer
 * id.
 *
 * @param file name of the table in messages
 * @param names names of the table's entries; empty if the table has no names
 * @param entries number of columns of the table
 * @param nodes number of nodes of the measured network
 */
public record NodePreference(String file, TablePreference table, List<String> names, int entries, int nodes)
        implements Preference {
    /**
     * Returns the preference weights on the assumption that the table's entries are in order of peer id. Use
     * {@link #placed} instead once it is known on which measured node each peer is placed.
     */
    @Override
    public int[] weights(int self, int[] members, int ids) {
        return table.weights(self, members, ids);
    }

    /**
     * Returns the preferences of peers that sit on these nodes, or null if the table does not refer to nodes.
     *
     * @param rows the row of the measured network for each peer id
     * @throws IllegalArgumentException if the table names only some of the nodes
     */
    public @Nullable Preference placed(int peers, IntUnaryOperator rows, IntFunction<Place> places) {
        Map<String, Integer> byName = new HashMap<>();
        IntStream.range(0, names.size()).forEach(entry -> byName.put(key(names.get(entry)), entry));
        int[] named = IntStream.range(0, peers)
                .map(peer -> byName.getOrDefault(key(places.apply(peer).name()), -1))
                .toArray();
        if (IntStream.of(named).allMatch(entry -> entry < 0)) {
            return entries == nodes
                    ? table.assigned(IntStream.range(0, peers).map(rows).toArray())
                    : null;
        }
        for (int peer = 0; peer < peers; peer++) {
            if (named[peer] < 0) {
                String name = places.apply(peer).name();
                throw new IllegalArgumentException(file + " has no weight for the node '" + name + "'"
                        + Nearest.of(name, names)
                                .map(near -> "; its nearest name is '" + near + "'")
                                .orElse(""));
            }
        }
        return table.assigned(named);
    }

    /** Returns a node name in lower case and in normalized Unicode, the form in which names are compared. */
    public static String key(String name) {
        return Normalizer.normalize(name, Normalizer.Form.NFC).toLowerCase(Locale.ROOT);
    }
}
