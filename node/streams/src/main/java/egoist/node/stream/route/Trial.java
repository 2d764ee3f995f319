package egoist.node.stream.route;

/**
 * Measures the throughput of an alternative route while a bulk transfer uses it, and compares the result with the
 * throughput of the transfer's previous route. A slow alternative delays the transfer, so it is abandoned early. A fast
 * alternative is measured for longer, because a new TCP connection on a lossy route can be fast for its first seconds.
 *
 * <p>The measurement has three phases:
 *
 * <ul>
 *   <li>During TCP's slow start, the throughput is ignored.
 *   <li>The alternative must then reach a minimum throughput, or the measurement ends early. The minimum starts at 45 %
 *       of the previous route's throughput, and rises to 90 % within seconds.
 *   <li>An alternative that stays above the minimum is measured for 4 to 20 s, usually for 10 s. The result is its
 *       throughput in the second half of that time.
 * </ul>
 */
final class Trial {
    /**
     * A route is clearly better if its throughput is this multiple of the baseline, after allowing for the variation of
     * both.
     */
    private static final double DECISIVE_GAIN = 3;

    private static final double DECISIVE_SECONDS = 4;
    private static final double USUAL_SECONDS = 10;
    /** A connection that has left slow start too early needs this long to show what its route carries. */
    private static final double MAX_SECONDS = 20;
    /**
     * To stay on trial, a route must reach this share of the baseline, plus {@link #SHARE_PER_PERIOD} for each elapsed
     * period.
     */
    private static final double FIRST_SHARE = 0.3;

    private static final double SHARE_PER_PERIOD = 0.15;
    private static final double MAX_SHARE = 0.9;
    /** A period lasts a second, or this many round trips if that is longer. */
    private static final int PERIOD_ROUND_TRIPS = 4;
    /** TCP's initial window: ten segments. */
    private static final double INITIAL_WINDOW_BYTES = 14_600;
    /** The round trips that a move takes in addition to slow start. */
    private static final int MOVE_ROUND_TRIPS = 3;

    private static final double MIN_WARM_UP_SECONDS = 0.5;
    private static final double MAX_WARM_UP_SECONDS = 4;

    final Route route;
    final TrialBudget.Cause cause;
    /** The bytes per second of the route that the streams came from. */
    final double baseline;

    private final double baselineVariation;
    private final ThroughputTrials.Candidate candidate;
    private final RateWindow window = new RateWindow();
    private double seconds;
    private double bytes;
    private double measuredSeconds;

    Trial(ThroughputTrials.Candidate candidate, TrialBudget.Cause cause, double baseline, double baselineVariation) {
        this.route = candidate.route();
        this.candidate = candidate;
        this.cause = cause;
        this.baseline = baseline;
        this.baselineVariation = baselineVariation;
    }

    /** Returns the seconds from a move until slow start has reached that rate. */
    static double warmUpSeconds(double roundTripSeconds, double bytesPerSecond) {
        double doublings =
                Math.log(Math.max(1, bytesPerSecond * roundTripSeconds / INITIAL_WINDOW_BYTES)) / Math.log(2);
        double total = (MOVE_ROUND_TRIPS + doublings) * roundTripSeconds;
        return Math.max(MIN_WARM_UP_SECONDS, Math.min(MAX_WARM_UP_SECONDS, total));
    }

    /** Returns the seconds of transfer that a trial of a useless route costs: two warm-ups and one period. */
    static double worstCost(ThroughputTrials.Candidate candidate, double baseline) {
        return 2 * warmUpSeconds(candidate.roundTripSeconds(), baseline) + periodSeconds(candidate);
    }

    private static double periodSeconds(ThroughputTrials.Candidate candidate) {
        return Math.max(1, PERIOD_ROUND_TRIPS * candidate.roundTripSeconds());
    }

    /** Adds a sample from the route on trial, and returns whether the trial is over. */
    boolean add(ThroughputTrials.Sample sample) {
        if (seconds >= warmUpSeconds(candidate.roundTripSeconds(), baseline)) {
            window.add(sample);
            measuredSeconds += sample.seconds();
        }
        seconds += sample.seconds();
        bytes += (double) sample.bytes();
        double period = periodSeconds(candidate);
        if (measuredSeconds < period) {
            return false;
        }
        // The short window spares a route that is still speeding up, and the long one a route that waits for a packet.
        double atBest = Math.max(window.rate(3 * period), window.rate(Math.min(period, measuredSeconds / 2)));
        double required = Math.min(MAX_SHARE, FIRST_SHARE + SHARE_PER_PERIOD * measuredSeconds / period);
        double length = isDecisive() ? DECISIVE_SECONDS : window.isGrowing() ? MAX_SECONDS : USUAL_SECONDS;
        return atBest < required * baseline || measuredSeconds >= length;
    }

    /**
     * Returns whether the route has won.
     *
     * @param deviations how many standard deviations of each route's throughput the gain must exceed
     */
    boolean hasWon(double deviations) {
        return isDecisive()
                || (RouteRanking.carriesMore(route, rate(), baseline) && rate() > margin(deviations) * baseline);
    }

    boolean isDecisive() {
        return rate() > DECISIVE_GAIN * margin(1) * baseline;
    }

    private double margin(double deviations) {
        return (1 + deviations * window.variation()) * (1 + deviations * baselineVariation);
    }

    /** Returns the bytes per second in the second half of the trial. */
    double rate() {
        return Math.min(candidate.maxBytesPerSecond(), window.rate(window.seconds() / 2));
    }

    /** Returns the seconds by which the trial has delayed the transfer. */
    double cost() {
        return baseline == 0 ? 0 : Math.max(0, seconds - bytes / baseline);
    }
}
