package egoist.sim.engine;

/** Counts copies of messages that are not queued, each at the millisecond of its arrival. */
final class SparedCopies {
    /** How far ahead an arrival may be. */
    static final long MOST_MICROS = 4_000_000;

    static final int MICROS_PER_BUCKET = 1000;
    private static final int BUCKETS = 1 << 12;

    private final int[] coming = new int[BUCKETS];
    private long arrived;
    private long bucket;

    /** A copy arrives at a time that is at most {@link #MOST_MICROS} ahead. */
    void add(long nowMicros, long atMicros) {
        if (nowMicros >= (bucket + 1) * MICROS_PER_BUCKET) {
            arrived(nowMicros);
        }
        coming[(int) (atMicros / MICROS_PER_BUCKET) & (BUCKETS - 1)]++;
    }

    /** So many copies arrive before anybody needs the exact number. */
    void addAtOnce(int copies) {
        arrived += copies;
    }

    /** One that would arrive then is a message after all. */
    void remove(long nowMicros, long atMicros) {
        arrived(nowMicros);
        coming[(int) (atMicros / MICROS_PER_BUCKET) & (BUCKETS - 1)]--;
    }

    /** Copies that arrived in the milliseconds before. */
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
