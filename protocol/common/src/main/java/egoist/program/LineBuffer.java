package egoist.program;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;

/**
 * A byte buffer for building one line of JSON to send to a user's script. A typical line holds about a thousand
 * numbers, so the buffer writes their digits directly, which cuts the encoding time to a third.
 */
final class LineBuffer {
    private static final int MAX_NUMBER_LENGTH = 20;

    private byte[] bytes = new byte[1 << 12];
    private int length;

    LineBuffer clear() {
        length = 0;
        return this;
    }

    byte[] bytes() {
        return Arrays.copyOf(bytes, length);
    }

    LineBuffer put(String text) {
        byte[] more = text.getBytes(StandardCharsets.UTF_8);
        ensureCapacity(more.length);
        System.arraycopy(more, 0, bytes, length, more.length);
        length += more.length;
        return this;
    }

    LineBuffer put(long number) {
        if (number < 0) {
            return put(Long.toString(number));
        }
        ensureCapacity(MAX_NUMBER_LENGTH);
        int digits = 1;
        for (long rest = number; rest >= 10; rest /= 10) {
            digits++;
        }
        long rest = number;
        for (int at = length + digits - 1; at >= length; at--) {
            bytes[at] = (byte) ('0' + rest % 10);
            rest /= 10;
        }
        length += digits;
        return this;
    }

    /** Appends a JSON array of numbers. */
    LineBuffer put(int[] numbers) {
        put("[");
        for (int i = 0; i < numbers.length; i++) {
            if (i > 0) {
                comma();
            }
            put(numbers[i]);
        }
        return put("]");
    }

    /**
     * Appends a JSON array of costs. A missing link (a negative cost) becomes {@code null}, so that a script cannot
     * mistake it for the cheapest.
     */
    LineBuffer putCosts(int[] costs) {
        put("[");
        for (int i = 0; i < costs.length; i++) {
            if (i > 0) {
                comma();
            }
            if (costs[i] < 0) {
                put("null");
            } else {
                put(costs[i]);
            }
        }
        return put("]");
    }

    /** Appends numbers as a string in Base64, with four bytes each. Python reads that much faster than digits. */
    LineBuffer putPacked(int[] numbers) {
        ByteBuffer packed = ByteBuffer.allocate(Integer.BYTES * numbers.length);
        packed.asIntBuffer().put(numbers);
        return put("\"").put(Base64.getEncoder().encodeToString(packed.array())).put("\"");
    }

    private void comma() {
        ensureCapacity(1);
        bytes[length++] = ',';
    }

    private void ensureCapacity(int more) {
        if (length + more > bytes.length) {
            bytes = Arrays.copyOf(bytes, 2 * bytes.length + more);
        }
    }
}
