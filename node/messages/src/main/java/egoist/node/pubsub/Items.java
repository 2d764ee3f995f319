package egoist.node.pubsub;

import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;
import egoist.node.pubsub.message.Body;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.TopicGap;
import egoist.node.topic.Topics;
import egoist.node.wire.DurableWire.Item;
import egoist.node.wire.DurableWire.Page;

/**
 * Converts between a {@link Delivery}, which is a message or a report of missed messages in a subscriber's queue, and
 * the protobuf type {@code Item}. Nodes use {@code Item} to store messages in their databases, and to send stored
 * messages to each other.
 */
final class Items {
    private Items() {}

    /** Returns a received item with its source. A message gets a mark, which holds the time of its publication. */
    static Item of(Delivery delivery) {
        Item.Builder item = from(delivery.entry.item(), delivery.origin)
                .setStoredFor(delivery.storedFor())
                .setUpdate(delivery.isUpdate());
        TopicGap gap = delivery.gap();
        if (gap == null) {
            item.getMarkBuilder().setMillis(delivery.publishedMillis());
        } else {
            item.setGap(Item.Gap.valueOf(gap.reason().name()));
        }
        return item.build();
    }

    static Item.Builder from(Item.Builder item, Origin origin) {
        return item.setSource(bytes(origin.member()))
                .setSourceName(origin.name())
                .setIncarnation(origin.incarnation());
    }

    static Origin origin(Item item) {
        GlobalId source = GlobalId.of(item.getSource().toByteArray());
        return new Origin(source, source.toString(), item.getSourceName(), item.getIncarnation());
    }

    static Delivery delivery(Item item, Origin origin) {
        if (item.getGap() != Item.Gap.NONE) {
            TopicGap.Reason reason = TopicGap.Reason.valueOf(item.getGap().name());
            return Delivery.ofGap(origin, item.getTopic(), item.getNumber(), reason);
        }
        Delivery message =
                Delivery.ofMessage(origin, Body.Entry.of(item), item.getMark().getMillis());
        return item.getStoredFor().isEmpty() ? message : message.retainedFor(item.getStoredFor(), item.getUpdate());
    }

    /** Returns a message of a page that was sent at a time of this machine's clock. */
    static Delivery fetched(Item item, Page page, Origin source, long sentMillis) {
        Body.Entry entry =
                Body.Entry.of(item).with(Body.checked(item.getMark())).shifted(sentMillis - page.getNowMillis());
        Origin origin = new Origin(source.member(), source.id(), source.name(), item.getIncarnation());
        return Delivery.ofMessage(origin, entry, entry.mark().getMillis());
    }

    /**
     * Returns whether an item is within the limits. A signature does not prove that, because the source may be faulty.
     */
    static boolean isValid(Item item) {
        try {
            TopicRules.checkTopic(item.getTopic());
        } catch (IllegalArgumentException e) {
            return false;
        }
        return item.getNumber() >= 0
                && item.getStamp() >= 0
                && item.getStamp() <= Body.MAX_STAMP
                && item.getPayload().size() <= Topics.MAX_MESSAGE_BYTES
                && item.getAttributes().size() <= Body.MAX_ATTRIBUTES;
    }

    static ByteString bytes(GlobalId id) {
        return ByteString.copyFrom(id.bytes());
    }
}
