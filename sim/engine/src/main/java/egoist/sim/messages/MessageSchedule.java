package egoist.sim.messages;

import egoist.protocol.overlay.RandomSample;
import egoist.protocol.random.SplitMix64;
import egoist.sim.group.Membership;
import egoist.sim.measure.WeightedSample;
import egoist.sim.random.SeedStreams;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Generates the time and the publishing peer of each application message in a simulation, one message after another.
 * The sequence depends only on the scenario, the random seed and which peers are online. All neighbour selection
 * policies and forwarding algorithms are therefore compared on the same messages.
 */
public final class MessageSchedule {
    /** The value of {@link #nextMicros} after the last message. */
    public static final long END = Long.MAX_VALUE;

    /** The result of {@link #take} if no source is online. */
    public static final int NO_SOURCE = -1;

    private static final double MICROS_PER_SECOND = 1e6;
    /** The number of random sources that are tried before all are searched. */
    private static final int DRAWS = 16;

    private final int[] sources;
    /** How often each source publishes, in any scale; empty if all candidates have the same weight. */
    private final double[] shares;

    private final SplitMix64 random;
    private final double intervalMicros;
    private final boolean even;
    private final long untilMicros;
    private double micros;

    /**
     * @param seeds the random streams of the simulation's seed
     * @param durationMicros the length of the run
     */
    MessageSchedule(MessageLoad load, double[] weights, Membership groups, SeedStreams seeds, long durationMicros) {
        int[] candidates = load.sourceGroup().isEmpty()
                ? IntStream.range(0, weights.length).toArray()
                : groups.peers(load.sourceGroup()).stream().toArray();
        boolean equal = Arrays.stream(candidates)
                        .mapToDouble(peer -> weights[peer])
                        .distinct()
                        .count()
                <= 1;
        candidates = Arrays.stream(candidates)
                .filter(peer -> equal || weights[peer] > 0)
                .toArray();
        int count = Math.min(load.sources(), candidates.length);
        SplitMix64 draws = seeds.random("message-sources");
        RandomSample.draw(candidates, 0, equal ? count : candidates.length, candidates.length, draws);
        boolean sampled = !equal && count < candidates.length;
        this.sources = sampled
                ? WeightedSample.of(candidates, weights, false, count, draws)
                : Arrays.copyOf(candidates, count);
        this.shares = equal
                ? new double[0]
                : Arrays.stream(sources)
                        .mapToDouble(peer -> sampled ? 1 : weights[peer])
                        .toArray();
        this.random = seeds.random("message-times");
        this.intervalMicros = MICROS_PER_SECOND / load.rate();
        this.even = load.even();
        this.untilMicros = durationMicros - load.deadlineMicros();
        this.micros = load.fromMicros() + (even ? 0 : interval());
    }

    private double interval() {
        return even ? intervalMicros : -StrictMath.log(1 - random.nextDouble()) * intervalMicros;
    }

    /** Returns the time of the next message, or {@link #END}. */
    public long nextMicros() {
        return Math.round(micros) < untilMicros ? Math.round(micros) : END;
    }

    /**
     * Moves on to the following message, and returns the source of the one that is due: a random source that can
     * publish, or {@link #NO_SOURCE}.
     */
    public int take(IntPredicate canPublish) {
        SplitMix64 draws = new SplitMix64(random.nextLong());
        micros += interval();
        if (shares.length > 0) {
            return byShare(canPublish, draws);
        }
        int index = 0;
        for (int attempt = 0; sources.length > 0 && attempt < DRAWS + sources.length; attempt++) {
            index = attempt < DRAWS ? draws.nextInt(sources.length) : (index + 1) % sources.length;
            if (canPublish.test(sources[index])) {
                return sources[index];
            }
        }
        return NO_SOURCE;
    }

    private int byShare(IntPredicate canPublish, SplitMix64 draws) {
        int chosen = NO_SOURCE;
        double total = 0;
        for (int i = 0; i < sources.length; i++) {
            double share = canPublish.test(sources[i]) ? shares[i] : 0;
            total += share;
            chosen = draws.nextDouble() * total < share ? sources[i] : chosen;
        }
        return chosen;
    }
}
