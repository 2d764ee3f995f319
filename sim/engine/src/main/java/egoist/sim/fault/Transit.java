package egoist.sim.fault;

import egoist.protocol.random.SplitMix64;

/**
 * A simulated message on its way from one peer to another, which injected faults can drop, delay or duplicate. One
 * instance is reused for all messages.
 */
public final class Transit {
    private static final long GOLDEN = 0x9E3779B97F4A7C15L;

    private int from;
    private int to;
    private long state;
    private long delayMicros;
    private long repeatMicros;
    private boolean lost;

    /** Resets this object for the next message, whose delay without faults is {@code delayMicros}. */
    public void begin(int from, int to, long atMicros, long delayMicros, long seed) {
        this.from = from;
        this.to = to;
        this.delayMicros = delayMicros;
        this.repeatMicros = -1;
        this.lost = false;
        this.state = SplitMix64.mix(
                seed + atMicros * GOLDEN + ((long) from << 32 | (to & 0xFFFFFFFFL)) * 0xD1342543DE82EF95L);
    }

    int from() {
        return from;
    }

    int to() {
        return to;
    }

    /** Returns the message's delay, including what faults have added so far. */
    public long delayMicros() {
        return delayMicros;
    }

    /** Returns whether a fault has dropped the message. */
    public boolean lost() {
        return lost;
    }

    /** Returns the delay of the message's duplicate, or -1 if it has none. */
    public long repeatMicros() {
        return repeatMicros;
    }

    void lose() {
        lost = true;
    }

    void delayBy(long micros) {
        delayMicros += micros;
    }

    /** Sends a second copy that arrives {@code micros} after the first. */
    void repeatAfter(long micros) {
        repeatMicros = delayMicros + micros;
    }

    /** Returns true with probability {@code p}, using this message's own random stream. */
    boolean chance(double p) {
        return (next() >>> 11) * 0x1p-53 < p;
    }

    /** Returns a random number from 0 to {@code most}, inclusive. */
    long upTo(long most) {
        return (next() >>> 1) % (most + 1);
    }

    private long next() {
        state += GOLDEN;
        return SplitMix64.mix(state);
    }
}
