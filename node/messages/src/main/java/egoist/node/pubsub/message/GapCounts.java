package egoist.node.pubsub.message;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import egoist.node.topic.TopicGap;
import egoist.node.wire.DurableWire.Item;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts the stored publish/subscribe messages that a node discards without having delivered them. There is one count
 * for each publisher and topic. Each count becomes a <em>gap</em>, a report that tells a subscriber how many messages
 * it has missed. Once there are 64 counts, any further topics of a publisher are counted together.
 */
public final class GapCounts {
    /** Beyond this many gaps, messages are counted for all topics together. */
    private static final int MAX_GAPS = 64;

    /** The keys are gaps without a count. */
    private final Map<Item, Long> counts = new LinkedHashMap<>();

    /**
     * Adds a message or an earlier gap, and returns the gap that now covers it, without its count.
     *
     * @param undelivered false if a subscriber may already have received the message, in which case the gap's count
     *     becomes unknown
     */
    @CanIgnoreReturnValue
    public Item add(Item item, Item.Gap reason, boolean undelivered) {
        boolean isGap = item.getGap() != Item.Gap.NONE;
        Item key = Item.newBuilder()
                .setSource(item.getSource())
                .setSourceName(item.getSourceName())
                .setTopic(item.getTopic())
                .setGap(isGap ? item.getGap() : reason)
                .build();
        if (counts.size() >= MAX_GAPS && !counts.containsKey(key)) {
            key = key.toBuilder().setTopic("#").build();
        }
        long count = isGap ? item.getNumber() : undelivered ? 1 : TopicGap.UNKNOWN;
        counts.merge(
                key,
                count,
                (one, other) -> one == TopicGap.UNKNOWN || other == TopicGap.UNKNOWN ? TopicGap.UNKNOWN : one + other);
        return key;
    }

    public List<Item> gaps() {
        return counts.entrySet().stream()
                .map(gap -> gap.getKey().toBuilder().setNumber(gap.getValue()).build())
                .toList();
    }
}
