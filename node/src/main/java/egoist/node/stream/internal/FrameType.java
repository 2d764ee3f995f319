package egoist.node.stream.internal;

import org.jspecify.annotations.Nullable;

/**
 * The type of a frame, which is encoded as {@code type u8 | length u16 | body}. The type's code is its position in this list, so
 * new types go at the end. Version 1 of the protocol ends with {@link #PONG}.
 */
public enum FrameType {
    /** The entry opens a stream. Body: service u16, stream number u64. */
    OPEN,
    /** The exit has connected to the service. */
    OK,
    /** The exit refuses the stream. Body: reason and text. */
    REFUSED,
    DATA,
    /** The sender's application has sent all its data. Takes one position in the stream, like TCP's FIN. */
    END,
    /** The stream is aborted. A non-empty body means that it was lost with its route. */
    RESET,
    /** A keep-alive if empty, otherwise a measurement. Only an idle circuit answers it. */
    PING,
    PONG,
    /** The entry offers this circuit to an existing stream. Body: as for {@link #OPEN}. */
    RESUME,
    /** Body: the number of positions received, u64. Also the answer to {@link #RESUME}. */
    ACK,
    /** The sender's data continue on this circuit. Body: generation, first position and positions received, u64 each. */
    START,
    /** The sender has sent and received {@link #END}, and needs nothing more. */
    DONE,
    /** The exit asks the entry to move the stream off this circuit's relay. */
    MOVE;

    /** Bytes before the body. */
    public static final int HEADER = 3;
    /** The largest body. With the header it fills one TLS record. */
    public static final int MAX_BODY = 16_384 - HEADER;

    private static final FrameType[] ALL = values();

    /** Returns the type with that code, or null. */
    public static @Nullable FrameType of(int code) {
        return code < 0 || code >= ALL.length ? null : ALL[code];
    }

    /** Whether this is the last frame of a stream that its sender writes to a circuit. */
    boolean isLast(boolean resumable) {
        return this == RESET || this == REFUSED || this == (resumable ? DONE : END);
    }
}
