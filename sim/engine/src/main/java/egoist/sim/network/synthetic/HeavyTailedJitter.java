package egoist.sim.network.synthetic;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.parameter.ConflictException;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.sim.network.JitterModel;
import egoist.sim.network.PairHash;
import egoist.sim.random.SeedStreams;
import java.util.List;
import java.util.Map;

/**
 * A jitter model whose changes of delay are usually small and occasionally large, as in Internet measurements. It has
 * three components, each of which is computed from the random seed, the pair of peers and the time:
 *
 * <ul>
 *   <li>A slow deviation, which is the same in both directions. It is drawn again at a fixed interval, one hour by
 *       default, but not at the same moment for all pairs. Its size has a configurable median, 90th and 99th
 *       percentile. A small deviation is equally likely to lengthen or to shorten the delay, but a large one always
 *       lengthens it.
 *   <li>An occasional route change, which increases the delay in both directions for a while.
 *   <li>A queueing delay, which is drawn for each message and is never negative.
 * </ul>
 *
 * <p>The default values in {@link #PARAMETERS} are based on Internet measurements.
 */
final class HeavyTailedJitter implements JitterModel {
    /**
     * The model's parameters. With their defaults, two samples of a pair's delay that are more than an hour apart
     * differ by 0.5 % in the median, 10 % in the 90th percentile and 65 % in the 99th. For comparison, consecutive
     * snapshots of the delays between 490 PlanetLab hosts differed by 0.1 %, 7 % and 58 %, taking all snapshots
     * together. Between two particular snapshots, the differences reached 0.3 %, 12 % and 250 %.
     *
     * <p>The queueing delay is based on WonderNetwork's pings of 2018, whose mean deviation was 0.6 %, 7.6 % and 49 %
     * of the delay at the same percentiles. The slow deviation already accounts for part of that.
     */
    static final List<Parameter> PARAMETERS = List.of(
            Parameter.duration("hold", "1h", "1s", "365d", "how long a pair keeps one deviation from its base delay"),
            Parameter.share("median", 0.0015, 10, "median deviation relative to the base delay (0.01 = 1 %)"),
            Parameter.share("p90", 0.045, 10, "90th percentile of the deviation"),
            Parameter.share("p99", 0.45, 10, "99th percentile of the deviation"),
            Parameter.number("shift-rate", 0.5, 0, 10_000, "route shifts of a pair per day"),
            Parameter.share("shift-size", 0.3, 10, "median delay added by a route shift, relative to the base delay"),
            Parameter.duration("shift-duration", "20m", "1s", "365d", "how long a route shift lasts"),
            Parameter.share(
                    "message-median", 0.003, 10, "median jitter of a single message, relative to the link's delay"),
            Parameter.share("message-p90", 0.02, 10, "90th percentile of the jitter of a single message"),
            Parameter.share("message-p99", 0.2, 10, "99th percentile of the jitter of a single message"));

    /**
     * The largest deviation that may shorten a delay. Paths seek out the shortest of all links, so a heavy tail in this
     * direction would make every path of a large overlay almost free. With this limit, the shortest paths among 490
     * PlanetLab nodes take 0.994 of those on their median delays. In the 18 real snapshots they take 0.989 to 1.006.
     *
     * <p>A deviation x multiplies the delay by 1 + x. Half of the deviations up to this limit divide the delay by 1 + x
     * instead.
     */
    private static final double MAX_SHORTENING = 0.045;

    private static final double MICROS_PER_DAY = 86_400e6;

    private final long holdMicros;
    private final long[] deviations;
    private final long shiftMicros;
    private final long shiftThreshold;
    private final long[] shifts;
    private final long[] messages;

    HeavyTailedJitter(Parameters parameters) {
        double median = parameters.number("median");
        double p90 = parameters.number("p90");
        double p99 = parameters.number("p99");
        ordered("median", median, "p90", p90, "p99", p99);
        double messageMedian = parameters.number("message-median");
        double messageP90 = parameters.number("message-p90");
        double messageP99 = parameters.number("message-p99");
        ordered("message-median", messageMedian, "message-p90", messageP90, "message-p99", messageP99);
        this.holdMicros = parameters.micros("hold");
        this.deviations = QuantileFunctions.factorTable(u -> {
            double deviation = QuantileFunctions.pieces(median, p90, p99, Math.abs(2 * u - 1));
            return u < 0.5 && deviation <= MAX_SHORTENING ? 1 / (1 + deviation) : 1 + deviation;
        });
        this.messages = QuantileFunctions.factorTable(
                u -> 1 + QuantileFunctions.pieces(messageMedian, messageP90, messageP99, u));
        this.shiftMicros = parameters.micros("shift-duration");
        double rate = parameters.number("shift-rate");
        double probability = rate * shiftMicros / MICROS_PER_DAY;
        if (probability > 1) {
            throw new ConflictException(
                    "'shift-rate' times 'shift-duration' is " + probability
                            + " days of shifts per day; it must be at most 1",
                    Map.of(
                            "shift-rate",
                            MICROS_PER_DAY / 2 / shiftMicros,
                            "shift-duration",
                            (long) (MICROS_PER_DAY / 2 / rate / 1000) + "ms"));
        }
        this.shiftThreshold = Math.round(probability * 0x1.0p53);
        double size = parameters.number("shift-size");
        this.shifts = QuantileFunctions.factorTable(u -> 1 + QuantileFunctions.logLogistic(size, 0.3, u));
    }

    private static void ordered(String a, double low, String b, double middle, String c, double high) {
        if (low > middle || middle > high) {
            throw new ConflictException(
                    "'" + a + "' (" + low + ") must not exceed '" + b + "' (" + middle + "), nor that '" + c + "' ("
                            + high + ")",
                    low > middle ? Map.of(a, middle, b, low) : Map.of(b, high, c, middle));
        }
    }

    @Override
    public Jitter start(SeedStreams seeds) {
        return new Running(this, seeds.seed("jitter", -1));
    }

    /** The delay variation in one generated network. */
    private record Running(HeavyTailedJitter model, long seed) implements Jitter {
        private static final int SHIFT = 1;
        private static final int SIZE = 2;

        @Override
        public int linkMicros(int baseMicros, int from, int to, long atMicros) {
            long pair = PairHash.ofBoth(seed, from, to);
            long hold = (atMicros + phase(pair, model.holdMicros)) / model.holdMicros;
            long micros = QuantileFunctions.times(baseMicros, model.deviations, PairHash.then(pair, hold));
            if (model.shiftThreshold > 0) {
                long window = (atMicros + phase(pair, model.shiftMicros)) / model.shiftMicros;
                long shift = PairHash.then(PairHash.then(pair, window), SHIFT);
                if (shift >>> 11 < model.shiftThreshold) {
                    micros = QuantileFunctions.times(clamp(micros), model.shifts, PairHash.then(shift, SIZE));
                }
            }
            return clamp(micros);
        }

        @Override
        public boolean changes() {
            return true;
        }

        @Override
        public int messageMicros(int linkMicros, int from, int to, long atMicros) {
            long draw = PairHash.then(PairHash.of(seed, from, to), atMicros);
            return clamp(QuantileFunctions.times(linkMicros, model.messages, draw));
        }

        /**
         * Returns the random time offset of a pair of peers within a period, so that the delays of different pairs do
         * not all change at the same moment.
         */
        private static long phase(long pair, long periodMicros) {
            return Math.multiplyHigh(pair >>> 1, 2 * periodMicros);
        }

        private static int clamp(long micros) {
            return (int) Math.max(1, Math.min(micros, PathAlgebra.MAX_LINK_COST));
        }
    }
}
