package egoist.sim.engine;

/**
 * Counts the arrivals of messages that the simulator skips. To save time, the simulator creates no event for a message
 * that would have no effect, such as a duplicate that the receiver would ignore (see {@link FastPathFlooding}). Such a
 * message must still appear in the number of messages that have arrived.
 *
 * <p>For each skipped message, the caller passes the time at which it would have arrived. This class counts the message
 * once the simulated clock has passed that time, with a resolution of one millisecond. The count is therefore exact
 * only at whole milliseconds.
 */
final class SkippedMessages {
    /** The furthest that an arrival may lie in the future when it is added, in microseconds. */
    static final long MAX_MICROS = 4_000_000;

    static final int MICROS_PER_BUCKET = 1000;
    private static final int BUCKETS = 1 << 12;

    private final int[] coming = new int[BUCKETS];
    private long arrived;
    private long bucket;

    /** Adds a message that arrives at {@code atMicros}, at most {@link #MAX_MICROS} from now. */
    void add(long nowMicros, long atMicros) {
        if (nowMicros >= (bucket + 1) * MICROS_PER_BUCKET) {
            arrived(nowMicros);
        }
        coming[(int) (atMicros / MICROS_PER_BUCKET) & (BUCKETS - 1)]++;
    }

    /**
     * Counts messages as having arrived, without waiting for their arrival times. The caller must ensure that those
     * times pass before the count is next read.
     */
    void addAtOnce(int copies) {
        arrived += copies;
    }

    /** Undoes {@link #add} for a message that was to be only counted but is now put into the event queue. */
    void remove(long nowMicros, long atMicros) {
        arrived(nowMicros);
        coming[(int) (atMicros / MICROS_PER_BUCKET) & (BUCKETS - 1)]--;
    }

    /**
     * Returns the number of messages that arrived before the current millisecond. For an exact count in the middle of a
     * millisecond, pass that time to {@link Simulator#countAheadUntil} before running the simulation up to it.
     */
    long arrived(long nowMicros) {
        long now = nowMicros / MICROS_PER_BUCKET;
        for (long end = Math.min(now, bucket + BUCKETS); bucket < end; bucket++) {
            int at = (int) bucket & (BUCKETS - 1);
            arrived += coming[at];
            coming[at] = 0;
        }
        bucket = now;
        return arrived;
    }
}
