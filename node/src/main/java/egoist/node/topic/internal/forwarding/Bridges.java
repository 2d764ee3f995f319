package egoist.node.topic.internal.forwarding;

import egoist.protocol.overlay.Overlay;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/**
 * Joins the groups of members that carry messages where only nodes of earlier versions link them, as during an upgrade.
 * Each group's first member becomes a partner of the first member of all. Both ends derive this from the link state.
 */
final class Bridges {
    private Bridges() {}

    /**
     * Returns the members with which one member must exchange messages although no link joins them.
     *
     * @param carriers the live members that carry messages
     * @param order an order of the members on which all agree
     */
    static int[] of(int self, Overlay links, BitSet carriers, Comparator<Integer> order) {
        int[] parent = new int[Math.max(carriers.length(), self + 1)];
        Arrays.setAll(parent, id -> id);
        carriers.stream().filter(id -> id < links.peers()).forEach(id -> {
            for (int i = links.first(id); i < links.first(id) + links.degree(id); i++) {
                if (carriers.get(links.targets()[i])) {
                    parent[group(parent, id)] = group(parent, links.targets()[i]);
                }
            }
        });
        Map<Integer, Integer> firsts = new HashMap<>();
        carriers.stream()
                .forEach(id -> firsts.merge(group(parent, id), id, (a, b) -> order.compare(a, b) <= 0 ? a : b));
        if (!firsts.containsValue(self)) {
            return new int[0];
        }
        int hub = firsts.values().stream().min(order).orElseThrow();
        return firsts.values().stream()
                .mapToInt(Integer::intValue)
                .filter(id -> id != self && (self == hub || id == hub))
                .sorted()
                .toArray();
    }

    private static int group(int[] parent, int id) {
        int at = id;
        while (parent[at] != at) {
            parent[at] = parent[parent[at]];
            at = parent[at];
        }
        return at;
    }
}
