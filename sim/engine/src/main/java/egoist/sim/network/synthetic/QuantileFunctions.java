package egoist.sim.network.synthetic;

import egoist.protocol.random.SplitMix64;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Provides the quantile functions (inverse distribution functions) from which the network models draw heavy-tailed
 * random values, such as delays. It can also precompute a function as a lookup table, for code that needs a value for
 * every message. All calculations use {@code StrictMath}, so the results are the same on every machine.
 */
public final class QuantileFunctions {
    /** The number of entries in a lookup table of a quantile function. The last entry is the quantile 1 - 1/8192. */
    private static final int TABLE = 4096;

    private static final int TABLE_BITS = 12;

    /**
     * The number of bits after the binary point in the entries of a lookup table, which are factors stored as
     * fixed-point numbers.
     */
    private static final int FRACTION_BITS = 20;

    /**
     * The largest factor that a lookup table may hold. The limit ensures that a factor times a delay of 2^26
     * microseconds fits in a long.
     */
    private static final double MAX_FACTOR = 1 << 12;

    /**
     * The maximum access delay (the delay between a peer and the rest of the network): a quarter of a second, about
     * one satellite hop.
     */
    static final long MAX_ACCESS_MICROS = 250_000;

    /**
     * The spread (the shape parameter of the log-logistic distribution) of access delays, for latency models that have
     * no setting for the spread.
     */
    public static final double ACCESS_SPREAD = 0.6;

    /** The tables of {@link #logLogisticTable} by spread. Each point of a sweep creates its own models. */
    private static final Map<Double, long[]> LOG_LOGISTIC_TABLES = new ConcurrentHashMap<>();

    /** A quantile function: non-decreasing on the open interval (0, 1). */
    interface Quantile {
        double at(double u);
    }

    private QuantileFunctions() {}

    /**
     * Returns the quantile {@code u} of a log-logistic distribution. A share {@code 10^-d} of its values lies above
     * about {@code 10^(d * spread)} times the median.
     *
     * @param spread 0 for a constant; 1 or more for an infinite mean
     */
    static double logLogistic(double median, double spread, double u) {
        return median * StrictMath.pow(u / (1 - u), spread);
    }

    /**
     * Returns the quantile {@code u} of a non-negative distribution given by its median, 90th and 99th percentile. It
     * is linear below the median and piecewise Pareto above, with an unbounded tail.
     */
    static double pieces(double median, double p90, double p99, double u) {
        if (median <= 0) {
            return 0;
        }
        if (u <= 0.5) {
            return median * (u / 0.5);
        }
        if (u <= 0.9) {
            // Linear on a log-log scale, from the median (tail probability 0.5) to p90 (tail probability 0.1).
            return median * StrictMath.pow(0.5 / (1 - u), StrictMath.log(p90 / median) / StrictMath.log(5));
        }
        return p90 * StrictMath.pow(0.1 / (1 - u), StrictMath.log10(p99 / p90));
    }

    /** Tabulates a quantile function as fixed-point factors. Entry i is its value at (i + 0.5) / {@link #TABLE}. */
    static long[] factorTable(Quantile factor) {
        long[] table = new long[TABLE];
        for (int i = 0; i < TABLE; i++) {
            double value = Math.min(MAX_FACTOR, factor.at((i + 0.5) / TABLE));
            table[i] = Math.round(value * (1 << FRACTION_BITS));
        }
        return table;
    }

    /** Returns the table of the log-logistic distribution with median 1. It is shared, so it must not be changed. */
    static long[] logLogisticTable(double spread) {
        return LOG_LOGISTIC_TABLES.computeIfAbsent(spread, absent -> factorTable(u -> logLogistic(1, spread, u)));
    }

    /** Multiplies a number of at most 2^30 by the table entry that the upper bits of {@code hash} select. */
    static long times(long number, long[] table, long hash) {
        return (number * table[(int) (hash >>> (Long.SIZE - TABLE_BITS))]) >> FRACTION_BITS;
    }

    /**
     * Draws log-logistic one-way access delays for the peers: 90 % are below 9^spread times the median and 99 % below
     * 99^spread times. None exceeds {@link #MAX_ACCESS_MICROS}.
     */
    public static int[] accessMicros(long medianMicros, double spread, int peers, SplitMix64 random) {
        int[] access = new int[peers];
        for (int peer = 0; peer < peers; peer++) {
            double u = random.nextDouble(0x1.0p-20, 1 - 0x1.0p-20);
            access[peer] = (int) Math.min(MAX_ACCESS_MICROS, Math.round(logLogistic((double) medianMicros, spread, u)));
        }
        return access;
    }
}
