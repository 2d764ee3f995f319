package egoist.node.mqtt.internal;

import egoist.node.internal.FilterIndex;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The options with which a session has subscribed to each of its filters. Not thread-safe. */
final class SessionFilters {
    private final Map<String, Options> byFilter = new HashMap<>();

    /** Only the filters with wildcards, because most are plain topics, for which an index takes much more memory. */
    private final FilterIndex<String> wildcards = new FilterIndex<>();

    /**
     * The options of one filter, or the combined options of several.
     *
     * @param id the subscription identifier of MQTT 5, or 0
     */
    record Options(int qos, boolean noLocal, boolean retainAsPublished, int id) {
        private Options with(Options other) {
            return new Options(
                    Math.max(qos, other.qos), // MQTT-3.3.5-1
                    noLocal && other.noLocal,
                    retainAsPublished || other.retainAsPublished,
                    0);
        }
    }

    void put(String filter, Options options) {
        if (byFilter.put(filter, options) == null && hasWildcard(filter)) {
            wildcards.add(filter, filter);
        }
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

    boolean contains(String filter) {
        return byFilter.containsKey(filter);
    }

    /**
     * Returns the options for each copy of a message. Each filter with an identifier gets its own, because Node-RED ignores
     * a packet with several. All other filters share one.
     *
     * @param storedFor the filter that has asked for this retained message, or else an empty string
     * @param own whether this session has published the message
     */
    List<Options> match(String topic, String storedFor, boolean own) {
        List<String> matching = new ArrayList<>();
        matching.add(storedFor.isEmpty() ? topic : storedFor);
        if (storedFor.isEmpty()) {
            wildcards.match(topic, matching::add);
        }
        List<Options> copies = new ArrayList<>(1);
        Options shared = null;
        for (String filter : matching) {
            Options one = byFilter.get(filter);
            if (one == null || (own && one.noLocal)) {
                continue;
            } else if (one.id != 0) {
                copies.add(one);
            } else {
                shared = shared == null ? one : shared.with(one);
            }
        }
        if (shared != null) {
            copies.add(shared);
        }
        return copies;
    }
}
