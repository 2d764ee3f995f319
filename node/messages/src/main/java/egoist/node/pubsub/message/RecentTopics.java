package egoist.node.pubsub.message;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A map with a limit on its memory, for data that a node keeps per topic. When the limit is exceeded, the entries that
 * were written least recently are evicted. Not thread-safe.
 */
public final class RecentTopics<K, V> {
    private final Map<K, V> values = new LinkedHashMap<>();
    private final long maxBytes;
    private final ToLongFunction<K> size;
    private final Consumer<V> evicted;
    private long bytes;

    /**
     * Creates an empty map.
     *
     * @param size returns the memory of a key with its value
     */
    public RecentTopics(long maxBytes, ToLongFunction<K> size, Consumer<V> evicted) {
        this.maxBytes = maxBytes;
        this.size = size;
        this.evicted = evicted;
    }

    @Nullable
    public V get(K key) {
        return values.get(key);
    }

    public void put(K key, V value) {
        if (values.remove(key) == null) {
            bytes += size.applyAsLong(key);
        }
        values.put(key, value);
        while (bytes > maxBytes) {
            Map.Entry<K, V> oldest = values.entrySet().iterator().next();
            bytes -= size.applyAsLong(oldest.getKey());
            evicted.accept(oldest.getValue());
            values.remove(oldest.getKey());
        }
    }

    public void removeIf(Predicate<K> unwanted) {
        for (K key : values.keySet().stream().filter(unwanted).toList()) {
            bytes -= size.applyAsLong(key);
            evicted.accept(Objects.requireNonNull(values.remove(key)));
        }
    }

    Map<K, V> copy() {
        return new HashMap<>(values);
    }
}
