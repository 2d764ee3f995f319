package egoist.node.stream.tcp;

import org.jspecify.annotations.Nullable;

/**
 * The types of frame that two nodes exchange in order to forward a TCP connection. A frame is encoded as
 * {@code type u8 | length u16 | body}. A type's code is its position in this enum, so new types must be added at the
 * end.
 */
public enum FrameType {
    /** The client's node opens a stream. Body: the service number (16 bits) and the stream number (64 bits). */
    OPEN,
    /** The service's node has connected to the service. */
    OK,
    /** The service's node refuses the stream. Body: the reason and a text. */
    REFUSED,
    DATA,
    /** The sender's application has sent all its data. Takes one position in the stream, like TCP's FIN. */
    END,
    /** The stream is aborted. A non-empty body means that the cause was the loss of the stream's route; see also {@link ResetNotices}. */
    RESET,
    /**
     * A keep-alive if the body is empty, otherwise a round-trip measurement. The receiver answers only if the circuit
     * carries no stream.
     */
    PING,
    PONG,
    /** The client's node asks to continue an existing stream on this circuit. Body: as for {@link #OPEN}. */
    RESUME,
    /**
     * Acknowledges received data, and also answers {@link #RESUME}. Body: the offset in the stream up to which
     * everything was received (64 bits). An answer to {@link #RESUME} ends there. Any other acknowledgement continues
     * with the report that {@link TransferGauge} describes, and with the number of bytes after which the sender wants
     * an acknowledgement (32 bits).
     */
    ACK,
    /**
     * The sender's data continue on this circuit. Body, 64 bits each: the sequence number of the route change, the
     * stream offset of the first byte that follows, and the offset up to which the sender has received everything.
     */
    START,
    /** The sender has both sent and received {@link #END}, so the stream is complete at its end. */
    DONE;

    /** The length of a frame's header, in bytes. */
    public static final int HEADER = 3;
    /** The maximum length of a frame's body, in bytes. With the header it fills one TLS record. */
    public static final int MAX_BODY = 16_384 - HEADER;

    private static final FrameType[] ALL = values();

    /** Returns the type with that code, or null. */
    public static @Nullable FrameType of(int code) {
        return code < 0 || code >= ALL.length ? null : ALL[code];
    }

    /** Returns whether a frame of this type is the last that its sender writes to a circuit for a stream. */
    boolean isLast() {
        return this == RESET || this == REFUSED || this == DONE;
    }
}
