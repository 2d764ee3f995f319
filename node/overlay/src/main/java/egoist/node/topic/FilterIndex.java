package egoist.node.topic;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Maps MQTT topic filters, such as {@code sensors/+/temperature}, to values. Given a topic, it finds the values of all
 * matching filters without testing every filter. Filters with wildcards are stored in a trie with one step for each
 * level of the topic. Not thread-safe.
 */
public final class FilterIndex<V> {
    private final Map<String, List<V>> literal = new HashMap<>();
    private final Level<V> root = new Level<>();

    private static final class Level<V> {
        private final Map<String, Level<V>> children = new HashMap<>(2);
        private final List<V> values = new ArrayList<>(0);
    }

    /** Adds a value. One that is added twice is found twice. */
    public void add(String filter, V value) {
        if (!Filters.hasWildcard(filter)) {
            literal.computeIfAbsent(filter, key -> new ArrayList<>(1)).add(value);
            return;
        }
        Level<V> level = root;
        for (String name : filter.split("/", -1)) {
            level = level.children.computeIfAbsent(name, key -> new Level<>());
        }
        level.values.add(value);
    }

    public void remove(String filter, V value) {
        if (Filters.hasWildcard(filter)) {
            remove(root, filter.split("/", -1), 0, value);
        } else {
            literal.computeIfPresent(filter, (key, values) -> values.remove(value) && values.isEmpty() ? null : values);
        }
    }

    /** Returns whether the level is now unused. */
    private boolean remove(Level<V> level, String[] names, int depth, V value) {
        if (depth == names.length) {
            level.values.remove(value);
        } else {
            Level<V> child = level.children.get(names[depth]);
            if (child != null && remove(child, names, depth + 1, value)) {
                level.children.remove(names[depth]);
            }
        }
        return level.values.isEmpty() && level.children.isEmpty();
    }

    /** Passes the value of each matching filter to an action, which must not change the index. */
    public void match(String topic, Consumer<V> action) {
        literal.getOrDefault(topic, List.of()).forEach(action);
        match(root, topic, 0, action);
    }

    private void match(@Nullable Level<V> start, String topic, int offset, Consumer<V> action) {
        Level<V> level = start;
        int from = offset;
        while (level != null) {
            boolean wildcards = from > 0 || !topic.startsWith("$");
            Level<V> rest = level.children.get("#");
            if (rest != null && wildcards) {
                rest.values.forEach(action);
            }
            if (from > topic.length()) {
                level.values.forEach(action);
                return;
            }
            int end = Filters.levelEnd(topic, from);
            if (wildcards) {
                match(level.children.get("+"), topic, end + 1, action);
            }
            level = level.children.get(topic.substring(from, end));
            from = end + 1;
        }
    }
}
