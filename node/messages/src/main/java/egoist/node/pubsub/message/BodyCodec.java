package egoist.node.pubsub.message;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.Topics;
import egoist.node.wire.DurableWire.Mark;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes a {@link Body}, the list of messages that a node signs and sends as one batch. The format uses
 * protobuf's varints without field tags, so the decoder can check each count before it allocates memory. A batch
 * consists of a count and that many records, called <em>slots</em>. Most messages take one slot:
 *
 * <p>{@code count | count * (length | topic | number | size | payload)}
 *
 * <p>{@code length} is the length of the topic, {@code number} is the message's sequence number on that topic, and
 * {@code size} is the size of the payload. If a slot's topic is empty, its number is omitted, and the slot holds the
 * next message on the previous slot's topic.
 *
 * <p>The upper bits of {@code length} and {@code size} can hold metadata, such as a timestamp (see {@link #write}).
 * Some messages do not fit this layout, for example because they have a long topic or too much metadata.
 * {@link #addSlots} describes how those are encoded.
 */
final class BodyCodec {
    private static final String CARRIER = "egoist/0.5";
    private static final int SIMPLE_TOPIC_BYTES = 64;
    private static final int INLINE_ATTRIBUTES = 2;

    /** An upper bound on the bytes that wrapping adds, apart from a second copy of the topic. */
    private static final int WRAPPING = 48;

    // The extension, from its lowest bit: 2 flags, 2 bits for the size of the attributes, the attributes, the stamp.
    private static final long WRAPPED = 1;
    private static final long SPLIT = 2;
    private static final int SIZE_SHIFT = 2;
    private static final int SIZE_MASK = 3;
    private static final int ATTRIBUTES_SHIFT = 4;
    private static final int STAMP_SHIFT = 20;
    private static final long UPPER_HALF = -1L << Integer.SIZE;

    private static final List<Body.Kind> KINDS = List.of(Body.Kind.values());
    private static final Slot NO_SLOT = new Slot("", 0, 0, ByteString.EMPTY);

    private record Slot(String topic, long number, long extension, ByteString payload) {}

    private BodyCodec() {}

    private static boolean isSimpleTopic(String topic) {
        for (int i = 0; i < topic.length(); i++) {
            char c = topic.charAt(i);
            if (!(c <= 'z' && Character.isLetterOrDigit(c)) && (i == 0 || "._/-".indexOf(c) < 0)) {
                return false;
            }
        }
        return !topic.isEmpty() && topic.length() <= SIMPLE_TOPIC_BYTES;
    }

    private static boolean isSimpleMessage(Body.Entry entry) {
        return entry.kind() == Body.Kind.MESSAGE && isSimpleTopic(entry.topic());
    }

    private static boolean isWrapped(Body.Entry entry) {
        return entry.attributes().size() > INLINE_ATTRIBUTES || entry.isMarked() || !isSimpleMessage(entry);
    }

    static int slots(Body.Entry entry) {
        return entry.isMarked() || (isWrapped(entry) && (isSimpleMessage(entry) || isLarge(entry))) ? 2 : 1;
    }

    private static boolean isLarge(Body.Entry entry) {
        return entry.contentBytes() + WRAPPING > Topics.MAX_MESSAGE_BYTES;
    }

    static int maxBytes(Body.Entry entry) {
        int plain = Body.FRAMING + (int) entry.contentBytes();
        if (isWrapped(entry)) {
            return plain + WRAPPING + (slots(entry) - 1) * (Body.FRAMING + SIMPLE_TOPIC_BYTES);
        }
        return entry.isRetained() || !entry.attributes().isEmpty() ? plain + Body.FRAMING : plain;
    }

    static ByteString encode(Body body) {
        int bound = Body.FRAMING;
        for (Body.Entry entry : body.entries()) {
            bound += maxBytes(entry);
        }
        byte[] bytes = new byte[bound];
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        try {
            List<Slot> slots = new ArrayList<>(body.entries().size());
            for (Body.Entry entry : body.entries()) {
                addSlots(entry, slots);
            }
            out.writeUInt32NoTag(slots.size());
            Slot previous = NO_SLOT;
            for (Slot slot : slots) {
                write(slot, previous, out);
                previous = slot;
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the bound on a batch's size is wrong", e);
        }
        return UnsafeByteOperations.unsafeWrap(bytes, 0, out.getTotalBytesWritten());
    }

    /**
     * Appends the one or two slots of a message. The message is <em>wrapped</em> if it is a control message, if its
     * metadata does not fit into a slot's {@linkplain #write extension}, or if its topic is not
     * {@linkplain #isSimpleTopic short and plain ASCII}. A wrapped message's slot has the reserved topic
     * {@link #CARRIER}, and the slot's payload starts with these fields of the message:
     *
     * <p>{@code kind | topic | number | stamp | attributes}
     *
     * <p>The message's own payload normally comes next. In three cases it goes into a second slot instead:
     *
     * <ul>
     *   <li>The message is an application's message on a short and plain topic, so only its metadata caused the
     *       wrapping.
     *   <li>The message is too large for one slot.
     *   <li>The message has a {@link Mark} with further metadata. The {@code Mark} follows the attributes in the first
     *       slot.
     * </ul>
     */
    private static void addSlots(Body.Entry entry, List<Slot> slots) throws IOException {
        if (!isWrapped(entry)) {
            long extension =
                    entry.stamp() << STAMP_SHIFT | (long) entry.attributes().size() << SIZE_SHIFT;
            for (int i = 0; i < entry.attributes().size(); i++) {
                extension |= Byte.toUnsignedLong(entry.attributes().byteAt(i)) << (ATTRIBUTES_SHIFT + i * Byte.SIZE);
            }
            slots.add(new Slot(entry.topic(), entry.number(), extension, entry.payload()));
            return;
        }
        int overflow = Math.max(0, entry.payload().size() - Topics.MAX_MESSAGE_BYTES);
        ByteString payload = entry.payload().substring(overflow);
        byte[] bytes = new byte[WRAPPING + (int) entry.contentBytes() - payload.size()];
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        out.writeUInt32NoTag(KINDS.indexOf(entry.kind()));
        out.writeStringNoTag(entry.topic());
        out.writeUInt64NoTag(entry.number());
        out.writeUInt64NoTag(entry.stamp());
        out.writeBytesNoTag(entry.attributes());
        if (entry.isMarked()) {
            out.writeMessageNoTag(
                    overflow == 0
                            ? entry.mark()
                            : entry.mark().toBuilder()
                                    .setOverflow(entry.payload().substring(0, overflow))
                                    .build());
        }
        ByteString head = UnsafeByteOperations.unsafeWrap(bytes, 0, out.getTotalBytesWritten());
        long index = slots.size() + 1L; // consecutive numbers let a slot omit the reserved topic
        if (slots(entry) == 1) {
            slots.add(new Slot(CARRIER, index, WRAPPED, head.concat(entry.payload())));
        } else {
            slots.add(new Slot(CARRIER, index, WRAPPED | SPLIT, head));
            slots.add(
                    isSimpleMessage(entry)
                            ? new Slot(entry.topic(), entry.number(), 0, entry.payload())
                            : new Slot(CARRIER, index + 1, 0, payload));
        }
    }

    /**
     * Writes one slot. The fields {@code length} and {@code size} use only the lower 32 bits of their varints. The
     * upper 32 bits of the two varints together hold the slot's 64-bit <em>extension</em>, whose upper half is in
     * {@code length}. The extension holds the timestamp of a retained message, and up to two bytes of the message's
     * attributes.
     */
    private static void write(Slot slot, Slot previous, CodedOutputStream out) throws IOException {
        boolean repeats = slot.number == previous.number + 1 && slot.topic.equals(previous.topic);
        out.writeUInt64NoTag((slot.extension & UPPER_HALF) | (repeats ? 0 : slot.topic.length()));
        if (!repeats) {
            out.writeRawBytes(slot.topic.getBytes(StandardCharsets.US_ASCII));
            out.writeUInt64NoTag(slot.number);
        }
        out.writeUInt64NoTag(slot.extension << Integer.SIZE | slot.payload.size());
        out.writeRawBytes(slot.payload);
    }

    static Body decode(ByteString bytes, int signedCount) throws IOException {
        CodedInputStream in = bytes.newCodedInput();
        int count = in.readUInt32();
        require(count == signedCount && count >= 1 && count <= Body.MAX_MESSAGES);
        List<Body.Entry> entries = new ArrayList<>(count);
        Slot slot = NO_SLOT;
        for (int i = 0; i < count; i++) {
            slot = read(in, bytes, slot, count == 1);
            if ((slot.extension & WRAPPED) == 0) {
                entries.add(plain(slot));
            } else if ((slot.extension & SPLIT) == 0) {
                unwrap(slot.payload, null, entries);
            } else {
                require(++i < count);
                ByteString head = slot.payload;
                slot = read(in, bytes, slot, false);
                unwrap(head, slot.payload, entries);
            }
        }
        require(in.isAtEnd());
        return new Body(entries, count);
    }

    private static Slot read(CodedInputStream in, ByteString bytes, Slot previous, boolean alone) throws IOException {
        long lengthField = in.readUInt64();
        int length = (int) lengthField;
        require(length >= 0 && length <= SIMPLE_TOPIC_BYTES);
        String topic = length == 0 ? previous.topic : new String(in.readRawBytes(length), StandardCharsets.US_ASCII);
        long number = length == 0 ? previous.number + 1 : in.readUInt64();
        long sizeField = in.readUInt64();
        int size = (int) sizeField;
        int from = in.getTotalBytesRead();
        require(length == 0 ? !topic.isEmpty() : isSimpleTopic(topic));
        require(number >= 1 && size >= 0 && size <= Topics.MAX_MESSAGE_BYTES && size <= bytes.size() - from);
        long extension = (lengthField & UPPER_HALF) | sizeField >>> Integer.SIZE;
        // Reading instead would copy a payload that spans chunks three times.
        in.skipRawBytes(size);
        ByteString view = bytes.substring(from, from + size);
        // A view would keep the whole batch in memory for as long as one subscriber has not read this message.
        return new Slot(topic, number, extension, alone ? view : UnsafeByteOperations.unsafeWrap(view.toByteArray()));
    }

    private static Body.Entry plain(Slot slot) throws IOException {
        byte[] attributes = new byte[(int) (slot.extension >> SIZE_SHIFT) & SIZE_MASK];
        require(attributes.length <= INLINE_ATTRIBUTES);
        for (int i = 0; i < attributes.length; i++) {
            attributes[i] = (byte) (slot.extension >> (ATTRIBUTES_SHIFT + i * Byte.SIZE));
        }
        return new Body.Entry(
                Body.Kind.MESSAGE,
                slot.topic,
                slot.number,
                slot.payload,
                slot.extension >>> STAMP_SHIFT,
                attributes.length == 0 ? ByteString.EMPTY : UnsafeByteOperations.unsafeWrap(attributes));
    }

    /** Adds a wrapped entry to a list, unless its kind is from a later version. */
    private static void unwrap(ByteString wrapped, @Nullable ByteString split, List<Body.Entry> entries)
            throws IOException {
        CodedInputStream in = wrapped.newCodedInput();
        int code = in.readUInt32();
        if (code < 0 || code >= KINDS.size()) {
            return;
        }
        Body.Kind kind = KINDS.get(code);
        String topic = in.readStringRequireUtf8();
        long number = in.readUInt64();
        long stamp = in.readUInt64();
        ByteString attributes = in.readBytes();
        require(number >= 1 && stamp >= 0 && stamp <= Body.MAX_STAMP && attributes.size() <= Body.MAX_ATTRIBUTES);
        try {
            TopicRules.checkTopic(topic);
        } catch (IllegalArgumentException e) {
            throw new IOException("a batch with an invalid topic", e);
        }
        ByteString payload = split != null
                ? split
                : UnsafeByteOperations.unsafeWrap(
                        wrapped.substring(in.getTotalBytesRead()).toByteArray());
        Mark mark = split == null || in.isAtEnd() ? Body.NO_MARK : Mark.parseFrom(in.readBytes());
        if (!mark.getOverflow().isEmpty()) {
            require(kind == Body.Kind.PARCEL);
            payload = mark.getOverflow().concat(payload);
        }
        entries.add(new Body.Entry(kind, topic, number, payload, stamp, attributes, Body.checked(mark)));
    }

    private static void require(boolean condition) throws IOException {
        if (!condition) {
            throw new IOException("a malformed batch");
        }
    }
}
