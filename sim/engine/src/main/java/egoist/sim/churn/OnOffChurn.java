package egoist.sim.churn;

import egoist.protocol.random.SplitMix64;
import egoist.sim.random.SeedStreams;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.commons.math3.special.Gamma;

/**
 * A churn model in which each peer alternates between being online and offline, independently of the other peers. The
 * lengths of the online and offline periods are drawn from two given distributions. The resulting {@link ChurnRate} is
 * 2 divided by the mean length of an online period in seconds.
 *
 * @param sessions the distribution of the lengths of online periods
 * @param absences the distribution of the lengths of offline periods
 * @param crashes the share of departures that are crashes, 0 to 1
 * @param beginMicros the time before which no peer departs
 */
public record OnOffChurn(Lengths sessions, Lengths absences, double crashes, long beginMicros) implements ChurnModel {
    /** A distribution of durations. */
    @FunctionalInterface
    public interface Lengths {
        /** Maps a uniform random number in (0, 1] to a duration in microseconds. */
        double micros(double uniform);
    }

    public static Lengths exponential(long meanMicros) {
        return uniform -> -meanMicros * StrictMath.log(uniform);
    }

    public static Lengths pareto(long meanMicros, double shape) {
        double smallest = meanMicros * (shape - 1) / shape;
        return uniform -> smallest * StrictMath.pow(uniform, -1 / shape);
    }

    public static Lengths weibull(long meanMicros, double shape) {
        double scale = meanMicros / Gamma.gamma(1 + 1 / shape);
        return uniform -> scale * StrictMath.pow(-StrictMath.log(uniform), 1 / shape);
    }

    @Override
    public List<ChurnEvent> events(int peers, long untilMicros, SeedStreams seeds) {
        List<ChurnEvent> events = new ArrayList<>();
        for (int peer = 0; peer < peers; peer++) {
            SplitMix64 random = seeds.random("churn", peer);
            long at = beginMicros + draw(sessions, random);
            while (at < untilMicros) {
                boolean crash = random.nextDouble() < crashes;
                events.add(new ChurnEvent(at, peer, crash ? ChurnEvent.Kind.CRASH : ChurnEvent.Kind.LEAVE));
                at += draw(absences, random);
                if (at < untilMicros) {
                    events.add(new ChurnEvent(at, peer, ChurnEvent.Kind.JOIN));
                }
                at += draw(sessions, random);
            }
        }
        events.sort(Comparator.comparingLong(ChurnEvent::atMicros).thenComparingInt(ChurnEvent::peer));
        return events;
    }

    /**
     * Draws a duration of at least 1 ms, so that a peer never joins and departs at the same moment, and at most about
     * 30,000 years.
     */
    private static long draw(Lengths lengths, SplitMix64 random) {
        return (long) Math.max(1_000, Math.min(1e18, lengths.micros(1 - random.nextDouble())));
    }
}
