package egoist.protocol.landmark;

/**
 * Arithmetic on four 15-bit distances at once, packed into the four 16-bit parts (<em>lanes</em>) of a {@code long}. It
 * speeds up the policy {@code BoundedBestResponse}, which adds and compares long arrays of distances. Plain
 * {@code short} arrays would be slower: the JIT compiler of Java 17 turns additions, shifts and masks into SIMD
 * instructions, but not the minimum of {@code short} values.
 *
 * <p>The top bit of each lane is kept zero, so that a subtraction can use it as a borrow bit without affecting the next
 * lane.
 */
public final class Lanes {
    public static final int PER_WORD = 4;

    /**
     * Vectors are padded with zeros to a multiple of this many words, the size of a cache line. A loop over one line has
     * a constant length, so the compiler unrolls it completely.
     */
    public static final int LINE = 8;

    /** The distance of a landmark that is out of reach. An offer, at most 2.125 times this value, fits a lane. */
    public static final int FAR = 15_400;

    private static final long ONES = 0x0001_0001_0001_0001L;
    private static final long TOPS = 0x8000_8000_8000_8000L;
    private static final long EVEN = 0x0000_FFFF_0000_FFFFL;

    private Lanes() {}

    /** Returns the number of words in a vector. */
    public static int words(int landmarks) {
        return ((landmarks - 1) / (PER_WORD * LINE) + 1) * LINE;
    }

    /** Returns a word with the same value in all lanes. */
    public static long all(int value) {
        return value * ONES;
    }

    /** Returns a lane of the vector that begins at the word {@code at}. */
    static int get(long[] words, int at, int lane) {
        return (int) (words[at + lane / PER_WORD] >>> (16 * (lane % PER_WORD))) & 0xFFFF;
    }

    /** Sets a lane of the vector that begins at the word {@code at} to 0. */
    static void clear(long[] words, int at, int lane) {
        words[at + lane / PER_WORD] &= ~(0xFFFFL << (16 * (lane % PER_WORD)));
    }

    /** Returns {@code max(0, a - b)} in each lane. */
    public static long excess(long a, long b) {
        long difference = (a | TOPS) - b;
        long notLess = difference & TOPS;
        return difference & (notLess - (notLess >>> 15));
    }

    public static long min(long a, long b) {
        return a - excess(a, b);
    }

    /** Returns 0 in the lanes that are 0, and {@link #FAR} in the others. */
    public static long farUnlessZero(long word) {
        long positive = ((word | TOPS) - ONES) & TOPS;
        return all(FAR) & (positive - (positive >>> 15));
    }

    /**
     * Returns the distances over a link to another peer. If that peer's distance is at least the own distance plus the
     * link, its path may lead back through the deciding peer, and an eighth of its distance is added.
     */
    public static long offer(long theirs, long link, long mine) {
        long mayLeadBack = ((theirs | TOPS) - mine - link) & TOPS;
        return theirs + link + ((theirs >>> 3) & ((mayLeadBack >>> 2) - (mayLeadBack >>> 15)));
    }

    /** Adds neighbouring lanes into two 32-bit halves. Such words can be summed without overflow. */
    public static long widened(long word) {
        return (word & EVEN) + ((word >>> 16) & EVEN);
    }

    /** Returns the sum of the two halves of a {@link #widened} word. */
    public static int total(long halves) {
        return (int) halves + (int) (halves >>> 32);
    }
}
