package egoist.sim.messages.internal;

import egoist.protocol.overlay.RandomSample;
import egoist.protocol.random.SplitMix64;
import egoist.sim.group.internal.Membership;
import egoist.sim.random.SeedStreams;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The times and sources of a run's messages, one after the other. They depend only on the scenario, the seed and who is
 * online, so all policies and rules are compared on the same messages.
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
    private final SplitMix64 random;
    private final double intervalMicros;
    private final boolean even;
    private final long untilMicros;
    private double micros;

    /**
     * @param seeds the streams of one replication
     * @param durationMicros the length of the run
     */
    public MessageSchedule(MessageLoad load, int peers, Membership groups, SeedStreams seeds, long durationMicros) {
        int[] candidates = load.sourceGroup().isEmpty()
                ? IntStream.range(0, peers).toArray()
                : groups.peers(load.sourceGroup()).stream().toArray();
        int count = Math.min(load.sources(), candidates.length);
        RandomSample.draw(candidates, 0, count, candidates.length, seeds.random("message-sources"));
        this.sources = Arrays.copyOf(candidates, count);
        this.random = seeds.random("message-times");
        this.intervalMicros = MICROS_PER_SECOND / load.rate();
        this.even = load.even();
        this.untilMicros = durationMicros - load.deadlineMicros();
        this.micros = load.fromMicros() + (even ? 0 : interval());
    }

    private double interval() {
        return even ? intervalMicros : -StrictMath.log(1 - random.nextDouble()) * intervalMicros;
    }

    /** Returns the peers that may publish, in ascending order. */
    public int[] sources() {
        return Arrays.stream(sources).sorted().toArray();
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
        int index = 0;
        for (int attempt = 0; sources.length > 0 && attempt < DRAWS + sources.length; attempt++) {
            index = attempt < DRAWS ? draws.nextInt(sources.length) : (index + 1) % sources.length;
            if (canPublish.test(sources[index])) {
                return sources[index];
            }
        }
        return NO_SOURCE;
    }
}
