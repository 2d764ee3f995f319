package egoist.protocol.overlay;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A compact set of peer ids, for sets that are usually small or whose ids are close together. A small set is a sorted
 * array. A larger one is a bitmap that spans only its smallest to its largest id. A peer has a dozen such sets; with
 * thousands of members, full bitmaps would take a third of its memory. Methods are named as in
 * {@link java.util.BitSet}.
 */
public final class IdSet {
    private static final int[] NONE = {};
    private static final int FEWEST = 4;
    private static final int FEW = 64;
    /** The bitmap grows by 1/{@code SPARE} more than is needed. */
    private static final int SPARE = 8;

    private int[] few = NONE;
    /** The bitmap; null while the ids fit the sorted array. */
    private long @Nullable [] many;
    /**
     * While the sorted array is in use, its number of ids. With a bitmap, the number of words omitted before
     * {@link #many}.
     */
    private int count;
    /**
     * A one-word filter with a bit for each id modulo 64; removed ids may leave their bits set. A clear bit proves
     * that an id is absent.
     */
    private long traces;

    /** Returns whether the id is in the set; false for negative ids. */
    public boolean get(int id) {
        if ((traces >>> id & 1) == 0) {
            return false;
        }
        if (many != null) {
            int at = (id >> 6) - count;
            return at >= 0 && at < many.length && (many[at] >>> id & 1) != 0;
        }
        return count > 0 && Arrays.binarySearch(few, 0, count, id) >= 0;
    }

    /**
     * Adds an id.
     *
     * @throws IndexOutOfBoundsException if it is negative
     */
    public void set(int id) {
        if (id < 0) {
            throw new IndexOutOfBoundsException("id " + id);
        }
        traces |= 1L << id;
        if (many == null && !setAmongFew(id)) {
            spread();
        }
        if (many != null) {
            int at = (id >> 6) - count;
            long[] words = at >= 0 && at < many.length ? many : widen(many, id >> 6);
            words[(id >> 6) - count] |= 1L << id;
        }
    }

    /** Adds an id to the sorted array, or returns false if that is full. */
    private boolean setAmongFew(int id) {
        int at = Arrays.binarySearch(few, 0, count, id);
        if (at >= 0) {
            return true;
        }
        if (count == FEW) {
            return false;
        }
        if (count == few.length) {
            few = Arrays.copyOf(few, Math.min(FEW, Math.max(FEWEST, count + count / 2)));
        }
        int place = -at - 1;
        System.arraycopy(few, place, few, place + 1, count - place);
        few[place] = id;
        count++;
        return true;
    }

    private void spread() {
        int first = few[0] >> 6;
        long[] words = new long[(few[count - 1] >> 6) - first + 1];
        for (int i = 0; i < count; i++) {
            words[(few[i] >> 6) - first] |= 1L << few[i];
        }
        many = words;
        few = NONE;
        count = first;
    }

    /** Resizes the bitmap to cover all used words and word number {@code with}. */
    private long[] widen(long[] words, int with) {
        int first = firstWord(words);
        int end = endOfWords(words);
        boolean none = first == end;
        int from = none ? with : Math.min(with, count + first);
        int to = none ? with + 1 : Math.max(with + 1, count + end);
        return move(words, from, to - from + (to - from) / SPARE);
    }

    /** Copies the bitmap into a new array of {@code length} words that starts at word number {@code from}. */
    private long[] move(long[] words, int from, int length) {
        int first = firstWord(words);
        int used = endOfWords(words) - first;
        long[] moved = new long[length];
        if (used > 0) {
            System.arraycopy(words, first, moved, count + first - from, used);
        }
        many = moved;
        count = from;
        return moved;
    }

    private static int firstWord(long[] words) {
        int first = 0;
        while (first < words.length && words[first] == 0) {
            first++;
        }
        return first;
    }

    /** Returns one more than the index of the last word in use, or the length if none is. */
    private static int endOfWords(long[] words) {
        int first = firstWord(words);
        int end = words.length;
        while (end > first && words[end - 1] == 0) {
            end--;
        }
        return end;
    }

    /** Removes an id. */
    public void clear(int id) {
        if ((traces >>> id & 1) == 0) {
            return;
        }
        if (many != null) {
            int at = (id >> 6) - count;
            if (at >= 0 && at < many.length) {
                many[at] &= ~(1L << id);
            }
            return;
        }
        int at = count == 0 ? -1 : Arrays.binarySearch(few, 0, count, id);
        if (at >= 0) {
            count--;
            System.arraycopy(few, at + 1, few, at, count - at);
            retrace();
        }
    }

    private void retrace() {
        traces = 0;
        for (int i = 0; i < count; i++) {
            traces |= 1L << few[i];
        }
    }

    /** Removes all ids. */
    public void clear() {
        many = null;
        few = NONE;
        count = 0;
        traces = 0;
    }

    public boolean isEmpty() {
        return many == null ? count == 0 : firstWord(many) == many.length;
    }

    /** Returns the number of ids. */
    public int cardinality() {
        if (many == null) {
            return count;
        }
        int sum = 0;
        for (long word : many) {
            sum += Long.bitCount(word);
        }
        return sum;
    }

    /** Returns the smallest id of the set from {@code from} on, or -1. */
    public int nextSetBit(int from) {
        if (many != null) {
            return nextOfMany(many, Math.max(from, count << 6));
        }
        int at = count == 0 ? -1 : Arrays.binarySearch(few, 0, count, from);
        int place = at < 0 ? -at - 1 : at;
        return place < count ? few[place] : -1;
    }

    private int nextOfMany(long[] words, int from) {
        int at = (from >> 6) - count;
        if (at >= words.length) {
            return -1;
        }
        long word = words[at] & -1L << from;
        while (word == 0) {
            if (++at == words.length) {
                return -1;
            }
            word = words[at];
        }
        return ((count + at) << 6) + Long.numberOfTrailingZeros(word);
    }

    /** Returns an independent copy. */
    public IdSet copy() {
        IdSet copy = new IdSet();
        copy.few = few.clone();
        copy.count = count;
        copy.traces = traces;
        copy.many = many == null ? null : many.clone();
        return copy;
    }

    /** Frees unused memory. */
    public void trim() {
        if (many == null) {
            few = count == 0 ? NONE : count == few.length ? few : Arrays.copyOf(few, count);
            return;
        }
        int all = cardinality();
        if (all > FEW / 2) {
            int first = firstWord(many);
            int used = endOfWords(many) - first;
            if (used < many.length) {
                move(many, count + first, used);
            }
            return;
        }
        int[] left = all == 0 ? NONE : new int[all];
        int id = -1;
        for (int i = 0; i < all; i++) {
            id = nextSetBit(id + 1);
            left[i] = id;
        }
        many = null;
        few = left;
        count = all;
        retrace();
    }
}
