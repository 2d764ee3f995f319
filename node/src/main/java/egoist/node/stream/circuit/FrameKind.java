package egoist.node.stream.circuit;

import org.jspecify.annotations.Nullable;

/**
 * The kind of a frame. A frame encodes its kind as the position in this list, so new kinds may only be added at the
 * end.
 */
enum FrameKind {
    /** The client's node starts a stream. The frame contains the numbers of the service and the stream. */
    OPEN,
    /** The service's node has connected to the service. */
    OK,
    /** The service's node refuses the stream. The frame contains a reason and a text. No data follow. */
    REFUSED,
    DATA,
    /** The sender's application has sent all its data. */
    END,
    /** The sender's application disconnected, or cannot receive the rest. */
    RESET,
    /** A keep-alive. The receiver answers it only if the circuit carries no stream. */
    PING,
    PONG;

    private static final FrameKind[] ALL = values();

    /** Returns the kind with that number, or null if there is none. */
    static @Nullable FrameKind of(int number) {
        return number < 0 || number >= ALL.length ? null : ALL[number];
    }

    /** Returns whether the sender of such a frame sends no more data of the stream. */
    boolean isLast() {
        return this == END || this == RESET || this == REFUSED;
    }
}
