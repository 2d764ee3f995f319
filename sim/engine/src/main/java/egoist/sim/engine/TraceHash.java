package egoist.sim.engine;

/**
 * A 64-bit fingerprint of a simulation, used to check that two simulations took the same course. It is a running hash
 * over the inputs that the peers handle, in order. Each input contributes its time, its type and the peers involved.
 *
 * <p>The hash leaves out all pings and pongs between peers. It also leaves out any link-state announcement that tells
 * its receiver nothing new. The simulator may skip those messages to save time, and doing so must not change the hash.
 * Taking measurements or using more threads does not change it either.
 */
public final class TraceHash {
    private static final long TIME_FACTOR = 0x9E3779B97F4A7C15L;
    private static final long FACTOR = 0xD1342543DE82EF95L;

    private long hash = 0x243F6A8885A308D3L;

    /** Adds one event; {@code what} packs its kind and its peers. */
    public void add(long micros, long what) {
        hash = (Long.rotateLeft(hash, 23) ^ (micros * TIME_FACTOR + what)) * FACTOR;
    }

    /** Returns the fingerprint so far. */
    public long value() {
        long z = hash;
        z = (z ^ (z >>> 32)) * TIME_FACTOR;
        return z ^ (z >>> 29);
    }

    /** Returns the fingerprint as 16 hexadecimal digits. */
    @Override
    public String toString() {
        return String.format("%016x", value());
    }
}
