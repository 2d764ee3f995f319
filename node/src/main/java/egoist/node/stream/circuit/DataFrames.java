package egoist.node.stream.circuit;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * A buffer for application data that are read in one call and sent in up to four frames. The buffer holds one frame at
 * first, and grows when a read fills it.
 */
final class DataFrames {
    private static final int MAX_FRAMES = 4;

    private byte[] bytes = room(1);
    private int length;

    private static byte[] room(int frames) {
        return new byte[Frame.HEADER + frames * Frame.MAX_DATA];
    }

    /** Reads the available data. Returns the number of bytes read, or -1 at the end of the input. */
    int read(InputStream in) throws IOException {
        if (length == Frame.MAX_DATA && bytes.length == Frame.HEADER + length) {
            bytes = room(MAX_FRAMES);
        }
        length = in.read(bytes, Frame.HEADER, bytes.length - Frame.HEADER);
        return length;
    }

    /** Shrinks the buffer to one frame while the application is silent. */
    void rest() {
        length = 0;
        if (bytes.length > Frame.HEADER + Frame.MAX_DATA) {
            bytes = room(1);
        }
    }

    boolean areSeveral() {
        return length > Frame.MAX_DATA;
    }

    /**
     * Writes the data with one call per frame. To avoid copying, each frame's header overwrites the last bytes of the
     * previous frame, which have already been sent.
     */
    void write(OutputStream out) throws IOException {
        for (int at = 0; at < length; at += Frame.MAX_DATA) {
            int size = Math.min(Frame.MAX_DATA, length - at);
            Frame.header(bytes, at, FrameKind.DATA, size);
            out.write(bytes, at, Frame.HEADER + size);
        }
    }
}
