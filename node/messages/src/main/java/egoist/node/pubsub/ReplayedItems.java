package egoist.node.pubsub;

import egoist.node.topic.FilterIndex;
import egoist.node.topic.Filters;
import egoist.node.topic.TopicGap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The earlier messages that a subscriber receives first when it adds topic filters. They are the retained messages of
 * the matching topics and, on request, the recent messages that the node still has in memory.
 *
 * @param since the {@link Subscriptions#version} at which the oldest replayed message arrived
 */
record ReplayedItems(List<Delivery> items, long since) {
    static final ReplayedItems NONE = new ReplayedItems(List.of(), Long.MAX_VALUE);

    /**
     * Merges retained and recent messages, so that each appears once, and none after a later one of its source and topic.
     *
     * @param present the filters that the subscription already has, whose recent messages are not repeated
     */
    static ReplayedItems of(
            List<String> added, List<String> present, List<Delivery> retained, List<SubscriberMemory.Recent> recent) {
        FilterIndex<Boolean> isNew = new FilterIndex<>();
        added.forEach(filter -> isNew.add(filter, true));
        present.forEach(filter -> isNew.add(filter, false));
        List<Delivery> replayed = new ArrayList<>();
        Map<String, List<Delivery>> byTopic = new HashMap<>();
        long since = Long.MAX_VALUE;
        for (SubscriberMemory.Recent one : recent) {
            Delivery item = one.item();
            if (Filters.hasWildcard(item.topic())) {
                added.stream()
                        .filter(filter -> Filters.overlap(filter, item.topic()))
                        .forEach(filter -> replayed.add(
                                Delivery.ofGap(item.origin, filter, TopicGap.UNKNOWN, TopicGap.Reason.LOST)));
                continue;
            }
            List<Boolean> matches = new ArrayList<>();
            isNew.match(item.topic(), matches::add);
            if (matches.contains(true) && !matches.contains(false)) {
                replayed.add(item);
                since = Math.min(since, one.version());
            }
            if (matches.contains(true) && item.gap() == null) {
                byTopic.computeIfAbsent(item.topic(), topic -> new ArrayList<>(1))
                        .add(item);
            }
        }
        List<Delivery> items = new ArrayList<>();
        for (Delivery value : retained) {
            List<Delivery> others = value.gap() == null ? byTopic.getOrDefault(value.topic(), List.of()) : List.of();
            if (others.stream().allMatch(other -> compare(other, value) > 0)) {
                items.add(value);
            } else if (others.stream().allMatch(other -> compare(other, value) < 0)) {
                replayed.add(value); // it was lost, and fetched later
            }
        }
        items.addAll(replayed);
        return new ReplayedItems(items, since);
    }

    /** Compares a recent message with the retained one of its topic. If their order is unknown, it counts as later. */
    private static int compare(Delivery recent, Delivery value) {
        if (recent.origin.isSameRun(value.origin)) {
            return Long.compare(recent.entry.number(), value.entry.number());
        }
        if (recent.source().equals(value.source())) {
            return Long.compare(recent.origin.incarnation(), value.origin.incarnation());
        }
        return recent.publishedRetained() && recent.entry.stamp() <= value.entry.stamp() ? -1 : 1;
    }
}
