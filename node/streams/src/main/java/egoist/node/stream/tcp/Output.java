package egoist.node.stream.tcp;

import java.nio.ByteBuffer;

/**
 * A frame that the protocol for forwarding TCP connections wants to send to another node. If the data are longer than
 * {@link FrameType#MAX_BODY}, the writing thread splits them into several frames.
 */
public record Output(FrameType type, byte[] bytes, int offset, int length) {
    static final Output RESET = of(FrameType.RESET);
    static final Output LOST = of(FrameType.RESET, new byte[] {1});

    /** Returns the frame that tells the other end how a stream has ended. */
    static Output last(Outcome outcome) {
        return switch (outcome) {
            case CLOSED -> of(FrameType.DONE);
            case LOST, STOPPED, DENIED -> LOST;
            default -> RESET;
        };
    }

    static Output of(FrameType type, byte[] body) {
        return new Output(type, body, 0, body.length);
    }

    /** Returns a frame whose body consists of 64-bit numbers. */
    static Output of(FrameType type, long... numbers) {
        ByteBuffer body = ByteBuffer.allocate(numbers.length * Long.BYTES);
        for (long number : numbers) {
            body.putLong(number);
        }
        return of(type, body.array());
    }
}
