package egoist.node.pubsub.message;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnknownFieldSet;
import egoist.node.wire.DurableWire;
import egoist.node.wire.DurableWire.Item;
import egoist.node.wire.DurableWire.Mark;
import egoist.protocol.forwarding.dissemination.TopicClasses;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/**
 * The payload of a batch, the unit in which a node signs and sends what it publishes. It is a list of consecutive
 * entries from that node. Each entry is an application's message or a control message, such as a request for missed
 * messages.
 *
 * @param count how many sequence numbers the entries occupy; see {@link Entry#slots}
 */
public record Body(List<Entry> entries, int count) {
    public static final int MAX_MESSAGES = 1024;
    public static final int MAX_ATTRIBUTES = 8 << 10;
    public static final long MAX_STAMP = (1L << 44) - 1;
    public static final Mark NO_MARK = Mark.getDefaultInstance();

    /** The topic of an entry that is for all members that want any topic. */
    public static final String NO_TOPIC = "-";

    /** An upper bound on the size of a {@link Mark}, an entry's optional metadata, both encoded and in memory. */
    private static final int MARK_BYTES = 96;

    /** An upper bound on the bytes that the encoding adds to a batch, and to a plain message apart from its topic. */
    public static final int FRAMING = 16;

    /**
     * Reports that the source's previous run may have lost messages. It counts as one message, and is the only body of
     * one byte.
     */
    public static final Body LOSS_REPORT = new Body(List.of(), 1);

    /** What an entry is. The order is part of the encoding. */
    public enum Kind {
        MESSAGE,
        /** A retained message, repeated for members that lack it. */
        RESTATED,
        /** Like {@link #RESTATED}, but the source has published nothing on the topic since. */
        RESTATED_LAST,
        /** Begins a restatement, in which a source sends all its retained messages again. */
        BEGIN,
        /** Ends a restatement. The source now retains only what it has published or restated since {@link #BEGIN}. */
        END,
        /** Asks the sources whose ids form the payload for a restatement. */
        REQUEST,
        /** A {@link DurableWire.Parcel} for all members. */
        ASK,
        /** A {@link DurableWire.Parcel} for the members that want the entry's topic. */
        PARCEL;

        public boolean isControl() {
            return compareTo(BEGIN) >= 0;
        }
    }

    /**
     * One message with its number on its topic, or a control entry.
     *
     * @param stamp orders the retained messages of different sources, in milliseconds since 1970; 0 if not retained
     * @param attributes bytes that a server of the node attaches, such as the properties of MQTT
     */
    public record Entry(
            Kind kind, String topic, long number, ByteString payload, long stamp, ByteString attributes, Mark mark) {
        public Entry(Kind kind, String topic, long number, ByteString payload, long stamp, ByteString attributes) {
            this(kind, topic, number, payload, stamp, attributes, NO_MARK);
        }

        public Entry(String topic, long number, ByteString payload) {
            this(Kind.MESSAGE, topic, number, payload, 0, ByteString.EMPTY);
        }

        public static Entry control(Kind kind, ByteString payload) {
            return new Entry(kind, NO_TOPIC, 1, payload, 0, ByteString.EMPTY);
        }

        public static Entry of(Item item) {
            return new Entry(
                    Kind.MESSAGE,
                    item.getTopic(),
                    item.getNumber(),
                    item.getPayload(),
                    item.getStamp(),
                    item.getAttributes(),
                    item.hasMark() ? item.getMark() : NO_MARK);
        }

        /** Returns the entry in the format in which it is stored, and sent in pages of the log and in wills. */
        public Item.Builder item() {
            Item.Builder item = Item.newBuilder()
                    .setTopic(topic)
                    .setNumber(number)
                    .setPayload(payload)
                    .setStamp(stamp)
                    .setAttributes(attributes);
            return isMarked() ? item.setMark(mark) : item;
        }

        public Entry as(Kind other) {
            return new Entry(other, topic, number, payload, stamp, attributes, mark);
        }

        public Entry on(String name) {
            return new Entry(kind, name, number, payload, stamp, attributes, mark);
        }

        public Entry numbered(long other) {
            return new Entry(kind, topic, other, payload, stamp, attributes, mark);
        }

        public Entry stamped(long other) {
            return new Entry(kind, topic, number, payload, other, attributes, mark);
        }

        public Entry with(Mark other) {
            return new Entry(kind, topic, number, payload, stamp, attributes, other);
        }

        /** Returns the entry with the time of its mark on another clock. */
        public Entry shifted(long millis) {
            return isMarked()
                    ? with(mark.toBuilder().setMillis(mark.getMillis() + millis).build())
                    : this;
        }

        /** Returns the deletion that takes the place of a retained message. It does not expire. */
        public Entry emptied() {
            Mark lasting = mark.hasLifetimeMillis()
                    ? mark.toBuilder().clearLifetimeMillis().build()
                    : mark;
            return new Entry(kind, topic, number, ByteString.EMPTY, stamp, ByteString.EMPTY, lasting);
        }

        @SuppressWarnings("ReferenceEquality") // a mark whose fields are all 0 counts too
        public boolean isMarked() {
            return mark != NO_MARK;
        }

        public boolean isDurable() {
            return mark.getSequence() != 0;
        }

        /**
         * Returns whether this is a <em>plain</em> message: an application's message that is not durable, and so cannot
         * be fetched from its source's disk.
         */
        public boolean isPlain() {
            return kind == Kind.MESSAGE && !isDurable();
        }

        /** Returns when the message expires by the clock of its mark. */
        public long expiryMillis() {
            return mark.hasLifetimeMillis() ? mark.getMillis() + mark.getLifetimeMillis() : Long.MAX_VALUE;
        }

        /** Returns the class of topics that decides who gets the entry. A request must also reach sources without rules. */
        public int key() {
            if (kind == Kind.REQUEST || kind == Kind.ASK) {
                return TopicClasses.EVERYONE;
            }
            return kind.isControl() && topic.equals(NO_TOPIC) ? TopicClasses.ANY_TOPIC : TopicClasses.key(topic);
        }

        public boolean isRetained() {
            return stamp != 0;
        }

        public long contentBytes() {
            return (long) topicBytes(topic) + payload.size() + attributes.size() + (isMarked() ? MARK_BYTES : 0);
        }

        public int maxEncodedBytes() {
            return BodyCodec.maxBytes(this);
        }

        /** Returns how many numbers the entry takes in its source's stream: 1 or 2. */
        public int slots() {
            return BodyCodec.slots(this);
        }
    }

    /** Returns an upper bound on the size of a topic, both in UTF-8 and in memory. */
    public static int topicBytes(String topic) {
        for (int i = 0; i < topic.length(); i++) {
            if (topic.charAt(i) > Byte.MAX_VALUE) {
                return Math.max(2 * topic.length(), CodedOutputStream.computeStringSizeNoTag(topic));
            }
        }
        return topic.length();
    }

    /**
     * Returns another member's mark without the fields that only this node may set, and without unknown fields, which
     * take memory.
     */
    public static Mark checked(Mark mark) {
        boolean usual = !mark.getPresumed()
                && mark.getOverflow().isEmpty()
                && mark.getUnknownFields().isEmpty();
        return usual
                ? mark
                : mark.toBuilder()
                        .clearPresumed()
                        .clearOverflow()
                        .setUnknownFields(UnknownFieldSet.getDefaultInstance())
                        .build();
    }

    /** Returns the {@link Entry#key} of each entry. */
    public int[] keys() {
        int[] keys = new int[entries.size()];
        Arrays.setAll(keys, i -> entries.get(i).key());
        return keys;
    }

    /** Returns what the batch holds. A {@link #LOSS_REPORT} stands for plain messages. */
    public Content content() {
        if (entries.isEmpty() || entries.stream().anyMatch(Entry::isPlain)) {
            return Content.PLAIN;
        }
        return entries.stream().anyMatch(entry -> entry.kind() == Kind.MESSAGE) ? Content.DURABLE : Content.CONTROL;
    }

    public ByteString encode() {
        return BodyCodec.encode(this);
    }

    /**
     * Decodes a batch. Its signature does not make it trustworthy, because the source may be malicious.
     *
     * @param signedCount the count that the header states
     * @throws IOException if it is malformed
     */
    public static Body decode(ByteString bytes, int signedCount) throws IOException {
        return BodyCodec.decode(bytes, signedCount);
    }
}
