package egoist.node.stream.circuit;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A frame and its buffer: {@code kind u8 | length u16 | data}. A whole frame fits in one TLS record. The object is
 * reused for many frames, by one thread at a time.
 */
final class Frame {
    static final int HEADER = 3;
    /** The maximum number of data bytes in a frame. With the header, they fill one TLS record. */
    static final int MAX_DATA = 16_384 - HEADER;

    private final byte[] bytes;
    private int length;
    private FrameKind kind = FrameKind.DATA;

    Frame() {
        this(MAX_DATA);
    }

    /** Creates a frame with room for that many data bytes. */
    Frame(int room) {
        this.bytes = new byte[HEADER + room];
    }

    FrameKind kind() {
        return kind;
    }

    int length() {
        return length;
    }

    /** Returns the frame's buffer, in which the data start at offset {@link #HEADER}. */
    byte[] bytes() {
        return bytes;
    }

    /** Writes the header of a frame whose data are already in {@link #bytes}. */
    Frame of(FrameKind which, int size) {
        kind = which;
        length = size;
        header(bytes, 0, which, size);
        return this;
    }

    static void header(byte[] bytes, int at, FrameKind kind, int size) {
        bytes[at] = (byte) kind.ordinal();
        bytes[at + 1] = (byte) (size >> 8);
        bytes[at + 2] = (byte) size;
    }

    /** Creates a frame with the given data. */
    static Frame of(FrameKind kind, byte[] data) {
        Frame frame = new Frame(data.length);
        System.arraycopy(data, 0, frame.bytes, HEADER, data.length);
        return frame.of(kind, data.length);
    }

    void write(OutputStream out) throws IOException {
        out.write(bytes, 0, HEADER + length);
    }

    /**
     * Reads the next frame into this buffer.
     *
     * @return null at the end of the connection
     * @throws IOException if the connection ends within a frame, or the frame is malformed
     */
    @Nullable
    Frame read(InputStream in) throws IOException {
        int first = in.read(bytes, 0, HEADER);
        if (first < 0) {
            return null;
        }
        fill(in, first, HEADER);
        FrameKind read = FrameKind.of(bytes[0]);
        length = (bytes[1] & 0xFF) << 8 | (bytes[2] & 0xFF);
        if (read == null || length > bytes.length - HEADER) {
            throw new IOException("a malformed frame");
        }
        kind = read;
        fill(in, HEADER, HEADER + length);
        return this;
    }

    private void fill(InputStream in, int from, int to) throws IOException {
        int at = from;
        while (at < to) {
            int read = in.read(bytes, at, to - at);
            if (read < 0) {
                throw new EOFException("cut off within a frame");
            }
            at += read;
        }
    }

    byte[] data() {
        return Arrays.copyOfRange(bytes, HEADER, HEADER + length);
    }
}
