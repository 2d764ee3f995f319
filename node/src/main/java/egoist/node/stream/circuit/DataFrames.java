package egoist.node.stream.circuit;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** Data of an application, read at once and sent in up to four frames. There is room for one until it is filled. */
final class DataFrames {
    private static final int MAX_FRAMES = 4;

    private byte[] bytes = room(1);
    private int length;

    private static byte[] room(int frames) {
        return new byte[Frame.HEADER + frames * Frame.MAX_DATA];
    }

    /** Reads what there is. Returns its length, or -1 at the end. */
    int read(InputStream in) throws IOException {
        if (length == Frame.MAX_DATA && bytes.length == Frame.HEADER + length) {
            bytes = room(MAX_FRAMES);
        }
        length = in.read(bytes, Frame.HEADER, bytes.length - Frame.HEADER);
        return length;
    }

    /** Gives memory back while the application is silent. */
    void rest() {
        length = 0;
        if (bytes.length > Frame.HEADER + Frame.MAX_DATA) {
            bytes = room(1);
        }
    }

    boolean areSeveral() {
        return length > Frame.MAX_DATA;
    }

    /** Writes each frame by itself. Its header takes the place of data that the frame before it has sent. */
    void write(OutputStream out) throws IOException {
        for (int at = 0; at < length; at += Frame.MAX_DATA) {
            int size = Math.min(Frame.MAX_DATA, length - at);
            Frame.header(bytes, at, FrameKind.DATA, size);
            out.write(bytes, at, Frame.HEADER + size);
        }
    }
}
