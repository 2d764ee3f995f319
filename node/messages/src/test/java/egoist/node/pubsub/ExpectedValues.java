package egoist.node.pubsub;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The retained values that a history has written, and the stores that are certain to have them. An earlier value may return
 * only if its source goes back while no member's store has the latest one, because then nobody can tell.
 */
final class ExpectedValues {
    private final Map<String, String> latest = new TreeMap<>();

    /** The topics whose source has the latest value. */
    private final Set<String> atSource = new HashSet<>();

    private final Map<Object, Map<String, String>> atMembers = new HashMap<>();

    void put(String topic, String value) {
        latest.put(topic, value);
        atSource.add(topic);
    }

    /** Notes that a member has caught up with all sources. */
    void caughtUp(Object member) {
        atSource.forEach(topic ->
                atMembers.computeIfAbsent(member, unused -> new HashMap<>()).put(topic, latest.get(topic)));
    }

    Map<String, String> backUp(Object member) {
        return Map.copyOf(atMembers.getOrDefault(member, Map.of()));
    }

    /** Notes that a node's store has gone back to a backup. Its own topics start with {@code prefix}. */
    void restore(Object node, String prefix, Map<String, String> backup) {
        atMembers.remove(node);
        atSource.removeIf(topic -> topic.startsWith(prefix));
        latest.entrySet()
                .removeIf(value -> value.getKey().startsWith(prefix)
                        && atMembers.values().stream()
                                .noneMatch(known -> known.entrySet().contains(value)));
        atMembers.put(node, new HashMap<>(backup));
    }

    /** Returns the latest value of each topic on which no earlier one may return. An empty one is a deletion. */
    Map<String, String> latest() {
        return Map.copyOf(latest);
    }
}
