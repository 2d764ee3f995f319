package egoist.protocol.random;

import java.util.random.RandomGenerator;

/**
 * The pseudo-random number generator that makes simulations reproducible. The algorithm is SplitMix64 (Steele, Lea and
 * Flood, Fast splittable pseudorandom number generators, OOPSLA 2014). Every method that Egoist uses is implemented
 * here, so that a seed gives the same results on every Java version. The results equal those of Java 17's
 * {@code SplittableRandom}:
 *
 * <ul>
 *   <li>The state starts as the seed. Each draw adds 0x9E3779B97F4A7C15 to it and mixes the bits. {@link #nextInt()}
 *       uses a different mixing function from {@link #nextLong()}, and takes the upper half.
 *   <li>A range whose size is a power of two uses the low bits of a draw. Other ranges discard the lowest bit and take
 *       the remainder, rejecting draws that would bias the result.
 *   <li>A double is the upper 53 bits of {@link #nextLong()} divided by 2<sup>53</sup>.
 * </ul>
 *
 * <p>{@link #nextGaussian()}, {@link #nextExponential()}, {@link #nextFloat()} and {@link #nextBytes} are inherited
 * from the JDK, and Egoist does not use them. This class is not thread-safe.
 */
public final class SplitMix64 implements RandomGenerator {
    private static final long STEP = 0x9E3779B97F4A7C15L;

    private long state;

    public SplitMix64(long seed) {
        this.state = seed;
    }

    /** Returns an independent generator that continues with the same numbers as this one. */
    public SplitMix64 copy() {
        SplitMix64 copy = new SplitMix64(0);
        copy.state = state;
        return copy;
    }

    /** Mixes the bits of a number. Different numbers give different results. */
    public static long mix(long number) {
        long z = (number ^ (number >>> 30)) * 0xBF58476D1CE4E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
        return z ^ (z >>> 31);
    }

    /** Returns what {@link #nextLong()} would return after {@code skipped} other calls of it, without changing the state. */
    public long peek(int skipped) {
        return mix(state + (skipped + 1L) * STEP);
    }

    /** Has the effect of so many calls of {@link #nextLong()}. */
    public void skip(int calls) {
        state += calls * STEP;
    }

    @Override
    public long nextLong() {
        state += STEP;
        return mix(state);
    }

    @Override
    public int nextInt() {
        state += STEP;
        long z = (state ^ (state >>> 33)) * 0x62A9D9ED799705F5L;
        return (int) (((z ^ (z >>> 28)) * 0xCB24D0A5C88C35B3L) >>> 32);
    }

    @Override
    public int nextInt(int bound) {
        return nextInt(0, bound);
    }

    @Override
    public int nextInt(int origin, int bound) {
        if (origin >= bound) {
            throw empty(origin, bound);
        }
        int size = bound - origin;
        int number = nextInt();
        if ((size & (size - 1)) == 0) {
            return origin + (number & (size - 1));
        }
        if (size < 0) { // The size overflowed, so the range covers more than half of all ints.
            while (number < origin || number >= bound) {
                number = nextInt();
            }
            return number;
        }
        int half = number >>> 1;
        while (half - half % size + (size - 1) < 0) {
            half = nextInt() >>> 1;
        }
        return origin + half % size;
    }

    @Override
    public long nextLong(long bound) {
        return nextLong(0, bound);
    }

    @Override
    public long nextLong(long origin, long bound) {
        if (origin >= bound) {
            throw empty(origin, bound);
        }
        long size = bound - origin;
        long number = nextLong();
        if ((size & (size - 1)) == 0) {
            return origin + (number & (size - 1));
        }
        if (size < 0) {
            while (number < origin || number >= bound) {
                number = nextLong();
            }
            return number;
        }
        long half = number >>> 1;
        while (half - half % size + (size - 1) < 0) {
            half = nextLong() >>> 1;
        }
        return origin + half % size;
    }

    @Override
    public boolean nextBoolean() {
        return nextInt() < 0;
    }

    @Override
    public double nextDouble() {
        return (nextLong() >>> 11) * 0x1.0p-53;
    }

    @Override
    public double nextDouble(double bound) {
        return nextDouble(0, bound);
    }

    @Override
    public double nextDouble(double origin, double bound) {
        if (!(origin < bound && bound - origin < Double.POSITIVE_INFINITY)) {
            throw empty(origin, bound);
        }
        double number = nextDouble() * (bound - origin) + origin;
        return number < bound ? number : Math.nextDown(bound);
    }

    private static IllegalArgumentException empty(Number origin, Number bound) {
        return new IllegalArgumentException("invalid range: from " + origin + " to " + bound + " (exclusive)");
    }
}
