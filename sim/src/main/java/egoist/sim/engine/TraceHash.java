package egoist.sim.engine;

import egoist.protocol.annotation.Internal;

/**
 * A 64-bit fingerprint of a run, computed from the time, type and peers of each event in order. A simulation adds
 * every input of a peer except pings, pongs and announcements that are not new to the peer. Equal hashes indicate
 * equal runs. Observers, the number of threads and the fast path do not affect the hash.
 *
 * @hidden
 */
@Internal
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
