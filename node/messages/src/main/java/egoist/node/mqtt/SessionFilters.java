package egoist.node.mqtt;

import egoist.node.topic.FilterIndex;
import egoist.node.wire.MqttWire.FilterNote;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Holds the topic filters to which one MQTT client has subscribed, each with its options, such as the QoS. For a
 * published message, it finds the matching filters and decides how many copies the client receives, and with which
 * options. This class is not thread-safe.
 */
final class SessionFilters {
    private final Map<String, FilterNote> byFilter = new HashMap<>();

    /** Only the filters with wildcards, because most are plain topics, for which an index takes much more memory. */
    private final FilterIndex<String> wildcards = new FilterIndex<>();

    private boolean usesNoLocal;

    /** Returns whether any filter has ever had the option No Local. */
    boolean usesNoLocal() {
        return usesNoLocal;
    }

    /** Returns the filter's previous options, or null. */
    @Nullable
    FilterNote put(String filter, FilterNote options) {
        usesNoLocal |= options.getNoLocal();
        FilterNote previous = byFilter.put(filter, options);
        if (previous == null && hasWildcard(filter)) {
            wildcards.add(filter, filter);
        }
        return previous;
    }

    boolean remove(String filter) {
        boolean found = byFilter.remove(filter) != null;
        if (found && hasWildcard(filter)) {
            wildcards.remove(filter, filter);
        }
        return found;
    }

    private static boolean hasWildcard(String filter) {
        return filter.contains("+") || filter.contains("#");
    }

    boolean isEmpty() {
        return byFilter.isEmpty();
    }

    boolean contains(String filter) {
        return byFilter.containsKey(filter);
    }

    /**
     * Returns the options for each copy of a message. Each filter with an identifier gets its own, because Node-RED
     * ignores a packet with several. All other filters share one.
     *
     * @param storedFor the filter that has asked for this retained message, or else an empty string
     * @param own whether this session has published the message
     */
    List<FilterNote> match(String topic, String storedFor, boolean own) {
        List<String> matching = new ArrayList<>();
        matching.add(storedFor.isEmpty() ? topic : storedFor);
        if (storedFor.isEmpty()) {
            wildcards.match(topic, matching::add);
        }
        List<FilterNote> copies = new ArrayList<>(1);
        FilterNote shared = null;
        for (String filter : matching) {
            FilterNote one = byFilter.get(filter);
            if (one == null || (own && one.getNoLocal())) {
                continue;
            }
            if (one.getSubscriptionId() != 0) {
                copies.add(one);
            } else {
                shared = shared == null ? one : merge(shared, one);
            }
        }
        if (shared != null) {
            copies.add(shared);
        }
        return copies;
    }

    private static FilterNote merge(FilterNote one, FilterNote other) {
        return FilterNote.newBuilder()
                .setQos(Math.max(one.getQos(), other.getQos())) // MQTT-3.3.5-1
                .setRetainAsPublished(one.getRetainAsPublished() || other.getRetainAsPublished())
                .build();
    }
}
