package egoist.node.stream;

import egoist.node.stream.tcp.FrameType;
import egoist.node.stream.tcp.StreamMemory;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads frames from the encrypted connection over which another node forwards an application's TCP data. If several
 * consecutive {@link FrameType#DATA} frames have already arrived, it joins them into one. A bulk transfer then needs
 * fewer writes to the local application, and wakes that application less often.
 */
final class FrameReader {
    /** Size of the buffers of a circuit that carries no bulk data. */
    static final int SMALL_BUFFER = 256;

    /** As many frames as one read from the network can complete. */
    static final int MAX_JOINED = 8 * FrameType.MAX_BODY;

    private static final int FULL_FRAME = FrameType.HEADER + FrameType.MAX_BODY;

    private final DataInputStream in;
    private final IntSupplier arrived;
    private final BooleanSupplier bulk;
    private final byte[] header = new byte[FrameType.HEADER];
    /** The type of the next frame if its header has been read already. */
    private @Nullable FrameType pending;

    private byte[] body = new byte[SMALL_BUFFER];
    private int length;

    /**
     * Creates a reader of decrypted input.
     *
     * @param arrived returns the number of encrypted bytes that can be read without waiting
     * @param bulk returns whether the connection is among the few that may hold large buffers
     */
    FrameReader(InputStream in, IntSupplier arrived, BooleanSupplier bulk) {
        this.in = new DataInputStream(in);
        this.arrived = arrived;
        this.bulk = bulk;
    }

    /** Reads the next frame, whose content replaces {@link #body}. */
    FrameType next() throws IOException {
        if (body.length > FULL_FRAME && !bulk.getAsBoolean()) {
            body = new byte[SMALL_BUFFER];
        }
        FrameType type = pending == null ? readHeader() : pending;
        pending = null;
        length = announcedLength();
        body = fit(body, type, length);
        in.readFully(body, 0, length);
        if (type == FrameType.DATA) {
            joinArrivedData();
        }
        return type;
    }

    private void joinArrivedData() throws IOException {
        // Data are never held back for a frame that the other end has yet to send.
        while (length + FrameType.MAX_BODY <= MAX_JOINED && arrived.getAsInt() >= FULL_FRAME) {
            FrameType type = readHeader();
            if (type != FrameType.DATA) {
                pending = type;
                return;
            }
            int more = announcedLength();
            if (length + more > body.length) {
                body = Arrays.copyOf(body, MAX_JOINED);
            }
            in.readFully(body, length, more);
            length += more;
        }
    }

    private FrameType readHeader() throws IOException {
        in.readFully(header);
        FrameType type = FrameType.of(header[0]);
        if (type == null || announcedLength() > FrameType.MAX_BODY) {
            throw new IOException("malformed frame");
        }
        return type;
    }

    private int announcedLength() {
        return (header[1] & 0xFF) << 8 | (header[2] & 0xFF);
    }

    byte[] body() {
        return body;
    }

    int length() {
        return length;
    }

    /**
     * Returns a buffer for a frame of the given length. A ping or its reply shows that the connection is carrying
     * little data, so a large buffer is then replaced by a small one.
     */
    private static byte[] fit(byte[] buffer, FrameType type, int length) {
        if (length > buffer.length) {
            return new byte[length <= StreamMemory.SHORT_BUFFER ? StreamMemory.SHORT_BUFFER : FULL_FRAME];
        }
        boolean quiet = (type == FrameType.PING || type == FrameType.PONG) && length <= SMALL_BUFFER;
        return quiet && buffer.length > SMALL_BUFFER ? new byte[SMALL_BUFFER] : buffer;
    }
}
