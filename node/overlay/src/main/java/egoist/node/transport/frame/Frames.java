package egoist.node.transport.frame;

import egoist.protocol.message.Limits;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and builds the frames in which nodes send messages over TCP. A frame is a 4-byte big-endian length from 1 to
 * {@link Limits#FRAME}, followed by that many bytes.
 */
public final class Frames {
    /** The length of the frame header, in bytes. */
    public static final int HEADER = 4;

    private Frames() {}

    /** Thrown for an invalid frame, after which the connection is unusable. */
    public static final class BadFrame extends IOException {
        public BadFrame(String message) {
            super(message);
        }
    }

    /**
     * Reads the body of the next frame, or returns null at the end of the stream. The length is checked before memory
     * is allocated.
     *
     * @param limit the maximum accepted length
     * @param begun runs when the first byte arrives, to set a deadline for the rest
     */
    public static byte @Nullable [] read(InputStream in, int limit, Runnable begun) throws IOException {
        int first = in.read();
        if (first < 0) {
            return null;
        }
        begun.run();
        byte[] rest = in.readNBytes(HEADER - 1);
        if (rest.length < HEADER - 1) {
            throw new EOFException("the stream ended within a length");
        }
        int length = first << 24 | (rest[0] & 0xff) << 16 | (rest[1] & 0xff) << 8 | (rest[2] & 0xff);
        if (length < 1 || length > limit) {
            throw new BadFrame(
                    "a frame of " + Integer.toUnsignedString(length) + " bytes; 1 to " + limit + " are allowed");
        }
        byte[] body = in.readNBytes(length);
        if (body.length < length) {
            throw new EOFException("the stream ended within a frame");
        }
        return body;
    }

    /** Returns the body with its length header prepended. */
    public static byte[] of(byte[] body) {
        if (body.length < 1 || body.length > Limits.FRAME) {
            throw new IllegalArgumentException("a body of " + body.length + " bytes");
        }
        byte[] frame = new byte[HEADER + body.length];
        frame[0] = (byte) (body.length >>> 24);
        frame[1] = (byte) (body.length >>> 16);
        frame[2] = (byte) (body.length >>> 8);
        frame[3] = (byte) body.length;
        System.arraycopy(body, 0, frame, HEADER, body.length);
        return frame;
    }
}
