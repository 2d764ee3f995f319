package egoist.sim.data.input.internal;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;

/**
 * Decodes UTF-8, UTF-16 and Windows-1252, with or without a byte order mark. A byte that is not valid UTF-8 is decoded
 * as Windows-1252. This is safe because a single non-ASCII byte is never valid UTF-8.
 */
public final class TextDecoder extends Reader {
    /** The characters of Windows-1252 from 0x80 to 0x9f. The five unassigned codes map to themselves. */
    private static final String WINDOWS =
            "\u20ac\u0081\u201a\u0192\u201e\u2026\u2020\u2021\u02c6\u2030\u0160\u2039\u0152\u008d\u017d\u008f"
                    + "\u0090\u2018\u2019\u201c\u201d\u2022\u2013\u2014\u02dc\u2122\u0161\u203a\u0153\u009d\u017e\u0178";

    private static final int BUFFER_SIZE = 1 << 16;

    private enum Encoding {
        BYTES,
        BIG_ENDIAN,
        LITTLE_ENDIAN
    }

    private final InputStream input;
    private final byte[] bytes = new byte[BUFFER_SIZE];
    private final Encoding encoding;
    private int at;
    private int end;
    private boolean ended;
    private char waiting;
    private boolean windows;

    public TextDecoder(InputStream input) throws IOException {
        this.input = input;
        fill();
        this.encoding = encoding();
    }

    private Encoding encoding() {
        int first = end > 0 ? bytes[0] & 0xff : 0;
        int second = end > 1 ? bytes[1] & 0xff : 0;
        if (first == 0xfe && second == 0xff) {
            at = 2;
            return Encoding.BIG_ENDIAN;
        }
        if (first == 0xff && second == 0xfe) {
            at = 2;
            return Encoding.LITTLE_ENDIAN;
        }
        if (first == 0xef && second == 0xbb && end > 2 && (bytes[2] & 0xff) == 0xbf) {
            at = 3;
            return Encoding.BYTES;
        }
        int[] zeros = new int[2];
        int looked = Math.min(end, 512) & ~1;
        for (int i = 0; i < looked; i++) {
            zeros[i & 1] += bytes[i] == 0 ? 1 : 0;
        }
        if (zeros[0] * 4 > looked && zeros[1] == 0) {
            return Encoding.BIG_ENDIAN;
        }
        return zeros[1] * 4 > looked && zeros[0] == 0 ? Encoding.LITTLE_ENDIAN : Encoding.BYTES;
    }

    /** Moves the unread bytes to the front of the buffer and fills the rest. */
    private void fill() throws IOException {
        System.arraycopy(bytes, at, bytes, 0, end - at);
        end -= at;
        at = 0;
        int read = input.readNBytes(bytes, end, BUFFER_SIZE - end);
        ended = read < BUFFER_SIZE - end;
        end += read;
    }

    @Override
    public int read(char[] to, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (end - at < 4 && !ended) {
            fill();
        }
        int out = offset;
        int stop = offset + length;
        if (waiting != 0) {
            to[out++] = waiting;
            waiting = 0;
        }
        if (encoding == Encoding.BYTES) {
            out = utf8(to, out, stop);
        } else {
            while (out < stop && end - at >= 2) {
                int high = bytes[encoding == Encoding.BIG_ENDIAN ? at : at + 1] & 0xff;
                int low = bytes[encoding == Encoding.BIG_ENDIAN ? at + 1 : at] & 0xff;
                to[out++] = (char) (high << 8 | low);
                at += 2;
            }
        }
        return out == offset ? -1 : out - offset;
    }

    private int utf8(char[] to, int start, int stop) {
        int out = start;
        int in = at;
        int safe = ended ? end : end - 3;
        while (out < stop && in < safe) {
            byte next = bytes[in];
            if (next >= 0) {
                to[out++] = (char) next;
                in++;
                continue;
            }
            int size = sequence(in);
            if (size == 1) {
                windows = true;
                int code = next & 0xff;
                to[out++] = code < 0xa0 ? WINDOWS.charAt(code - 0x80) : (char) code;
            } else {
                int code = next & (0xff >> (size + 1));
                for (int i = 1; i < size; i++) {
                    code = code << 6 | (bytes[in + i] & 0x3f);
                }
                if (code > 0xffff) {
                    to[out++] = Character.highSurrogate(code);
                    if (out == stop) {
                        waiting = Character.lowSurrogate(code);
                    } else {
                        to[out++] = Character.lowSurrogate(code);
                    }
                } else {
                    to[out++] = (char) code;
                }
            }
            in += size;
        }
        at = in;
        return out;
    }

    /** Returns whether any byte so far was decoded as Windows-1252. */
    public boolean isWindows1252() {
        return windows;
    }

    /** Returns the length of the UTF-8 sequence at this position, or 1 if there is no valid one. */
    private int sequence(int in) {
        int first = bytes[in] & 0xff;
        int size = first >= 0xc2 && first < 0xe0
                ? 2
                : first >= 0xe0 && first < 0xf0 ? 3 : first >= 0xf0 && first < 0xf5 ? 4 : 1;
        if (in + size > end) {
            return 1;
        }
        for (int i = 1; i < size; i++) {
            if ((bytes[in + i] & 0xc0) != 0x80) {
                return 1;
            }
        }
        return size;
    }

    @Override
    public void close() throws IOException {
        input.close();
    }
}
