package egoist.protocol.message;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.wire.Envelope;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Converts the control messages that peers exchange to and from protobuf, and computes their size on the wire. This
 * class is not thread-safe.
 *
 * <p>A link-state announcement that was received from another peer is forwarded byte for byte. This preserves its
 * signature, and any fields that this version of Egoist does not know.
 */
public final class MessageCodec {
    private static final int MAX_DEPTH = 8;

    private final Encoder encoder;
    private final Decoder decoder;

    /**
     * @param ids the mapping between this process's local ids and global ids
     * @param signatures signs this process's announcements and verifies those of others
     */
    public MessageCodec(IdMap ids, Signatures signatures) {
        this(ids, signatures, "delay");
    }

    /** Creates a codec whose own announcements name the metric of their costs. */
    public MessageCodec(IdMap ids, Signatures signatures, String metric) {
        this.encoder = new Encoder(ids, signatures, metric);
        this.decoder = new Decoder(ids, signatures);
    }

    /**
     * Returns the size of a message on the wire, in bytes. This is its length prefix and its encoding, with three
     * exceptions. Pings, pongs and path echoes count as the 64-byte datagrams that carry them. An unsigned
     * announcement counts as a signed one. A chirp counts as its header only, because the driver counts its packet
     * train. Takes constant time for announcements.
     */
    public static int wireBytes(Message message) {
        return WireSize.of(message);
    }

    /**
     * Encodes a message without the length prefix.
     *
     * @throws IllegalArgumentException if the result is longer than {@link Limits#FRAME}; no peer produces such a
     *     message
     */
    public byte[] encode(Message message) {
        if (message instanceof ViewMessage) {
            throw new IllegalArgumentException(message.kind() + " of a partial view has its own encoding");
        }
        byte[] bytes = encoder.encode(message).toByteArray();
        if (bytes.length > Limits.FRAME) {
            throw new RefusalException(message.kind() + " of " + bytes.length + " bytes");
        }
        return bytes;
    }

    /**
     * Decodes a message. Returns null if its kind is unknown to this version.
     *
     * @param bytes the contents of a frame, without the length prefix
     * @throws MalformedMessageException if the bytes are invalid; the message gives the cause
     */
    public @Nullable Message decode(byte[] bytes) throws MalformedMessageException {
        if (bytes.length > Limits.FRAME) {
            throw new MalformedMessageException("frame of " + bytes.length + " bytes, allowed are " + Limits.FRAME);
        }
        CodedInputStream input = CodedInputStream.newInstance(bytes);
        input.setRecursionLimit(MAX_DEPTH);
        try {
            return decoder.decode(Envelope.parseFrom(input));
        } catch (InvalidProtocolBufferException e) {
            throw new MalformedMessageException("invalid message: " + e.getMessage(), e);
        } catch (IOException e) {
            throw new MalformedMessageException("unreadable: " + e.getMessage(), e);
        }
    }
}
