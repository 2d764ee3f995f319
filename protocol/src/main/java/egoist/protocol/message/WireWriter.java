package egoist.protocol.message;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Writes numbers, lists and strings into a growing byte array, for the messages of partial views, and those between
 * the machines of a live simulation. {@link WireReader} reads them back.
 */
public final class WireWriter {
    private byte[] bytes = new byte[128];
    private int size;

    private void reserve(int more) {
        if (size + more > bytes.length) {
            bytes = Arrays.copyOf(bytes, 2 * size + more);
        }
    }

    /** Writes the lowest {@code width} bytes of a number. */
    public WireWriter fixed(long value, int width) {
        reserve(width);
        for (int i = 0; i < width; i++) {
            bytes[size++] = (byte) (value >>> (Byte.SIZE * i));
        }
        return this;
    }

    /** Writes a number like protobuf's {@code sint64}: the smaller its magnitude, the fewer bytes it takes. */
    public WireWriter number(long value) {
        long rest = (value << 1) ^ (value >> (Long.SIZE - 1));
        for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
            fixed(rest | 0x80, 1);
        }
        return fixed(rest, 1);
    }

    public WireWriter flag(boolean value) {
        return number(value ? 1 : 0);
    }

    public WireWriter numbers(long[] values) {
        number(values.length);
        for (long value : values) {
            number(value);
        }
        return this;
    }

    public WireWriter integers(int[] values) {
        number(values.length);
        for (int value : values) {
            number(value);
        }
        return this;
    }

    public WireWriter bytes(byte[] values) {
        number(values.length);
        reserve(values.length);
        System.arraycopy(values, 0, bytes, size, values.length);
        size += values.length;
        return this;
    }

    public WireWriter text(String text) {
        return bytes(text.getBytes(StandardCharsets.UTF_8));
    }

    public byte[] toArray() {
        return Arrays.copyOf(bytes, size);
    }
}
