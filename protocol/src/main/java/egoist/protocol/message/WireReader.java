package egoist.protocol.message;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.LongSupplier;

/**
 * Reads numbers, lists and strings from a message that a {@link WireWriter} has written. Each method throws
 * {@link IllegalArgumentException} if bytes are missing or a value is out of range. A list may not have more elements
 * than there are bytes left, so a forged length cannot cause a large allocation.
 */
public final class WireReader {
    private final byte[] bytes;
    private final int end;
    private int next;

    public WireReader(byte[] bytes) {
        this(bytes, bytes.length);
    }

    public WireReader(byte[] bytes, int end) {
        this.bytes = bytes;
        this.end = end;
    }

    public static void require(boolean valid, String field) {
        if (!valid) {
            throw new IllegalArgumentException("invalid " + field);
        }
    }

    public long fixed(int width) {
        require(width <= end - next, "length");
        long value = 0;
        for (int i = 0; i < width; i++) {
            value |= Byte.toUnsignedLong(bytes[next++]) << (Byte.SIZE * i);
        }
        return value;
    }

    public long number() {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            long part = fixed(1);
            value |= (part & 0x7f) << shift;
            if (part < 0x80) {
                return (value >>> 1) ^ -(value & 1);
            }
        }
        throw new IllegalArgumentException("invalid number");
    }

    /** Reads a number from {@code min} to {@code max}, inclusive. */
    public long number(long min, long max) {
        long value = number();
        require(value >= min && value <= max, "number");
        return value;
    }

    public int integer(int min, int max) {
        return (int) number(min, max);
    }

    /** Reads an int that is not negative. */
    public int count() {
        return integer(0, Integer.MAX_VALUE);
    }

    /** Reads a time or a duration, which is small enough for sums of them not to overflow. */
    public long micros() {
        return number(0, 1L << 56);
    }

    /** Reads the length of a list. */
    public int length() {
        int length = count();
        require(length <= end - next, "length");
        return length;
    }

    public boolean flag() {
        return number(0, 1) == 1;
    }

    /** Reads the ordinal of an enum constant. */
    public <T> T choice(T[] values) {
        return values[integer(0, values.length - 1)];
    }

    public long[] numbers() {
        return numbers(this::number);
    }

    public long[] numbers(LongSupplier element) {
        long[] values = new long[length()];
        Arrays.setAll(values, i -> element.getAsLong());
        return values;
    }

    public int[] integers(int min, int max) {
        int[] values = new int[length()];
        Arrays.setAll(values, i -> integer(min, max));
        return values;
    }

    public byte[] bytes() {
        int length = length();
        next += length;
        return Arrays.copyOfRange(bytes, next - length, next);
    }

    public String text() {
        return new String(bytes(), StandardCharsets.UTF_8);
    }

    /** Returns what was read, provided that no bytes are left over. */
    public <T> T whole(T value) {
        require(next == end, "length");
        return value;
    }
}
