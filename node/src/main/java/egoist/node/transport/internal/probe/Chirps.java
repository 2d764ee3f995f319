package egoist.node.transport.internal.probe;

import egoist.node.transport.internal.frame.ProbeRecord;
import egoist.protocol.message.Chirp;
import egoist.protocol.metric.PathAlgebra;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;

/**
 * Answers the bandwidth probes of versions up to 0.11 as those versions do. They send <em>chirps</em> (Ribeiro et al.,
 * pathChirp, 2003): packets with shrinking gaps, whose delay grows once their rate exceeds the available bandwidth. A
 * chirp fits into the token bucket of many shapers, and its estimate is then far too high.
 */
final class Chirps {
    static final int PACKETS = 24;
    /** The number of growing delays that count as a queue. */
    static final int TREND = 4;

    private static final int MAX_BYTES = 1000;
    private static final long TRAIN_LASTS_NANOS = 1_500_000_000L;
    private static final int MAX_TRAINS = 256;
    private static final double BITS = 8;
    private static final double NANOS_PER_MILLI = 1e6;
    private static final long NANOS_PER_MICRO = 1000;
    private static final int INDEX_MASK = 0xff;
    private static final int NUMBER_SHIFT = 8;

    private final ObjIntConsumer<Chirp> results;
    private final Consumer<String> rejected;
    private final Map<Key, Arrivals> trains = new HashMap<>();

    private record Key(int from, long number) {}

    /** The received packets of one chirp. */
    private static final class Arrivals {
        private final long sentMicros;
        private final int bytes;
        private final long beganNanos;
        private final long[] sent = new long[PACKETS];
        private final long[] arrived = new long[PACKETS];
        private int count;

        private Arrivals(long sentMicros, int bytes, long beganNanos) {
            this.sentMicros = sentMicros;
            this.bytes = bytes;
            this.beganNanos = beganNanos;
        }
    }

    Chirps(ObjIntConsumer<Chirp> results, Consumer<String> rejected) {
        this.results = results;
        this.rejected = rejected;
    }

    /** Records a packet of another node's chirp. */
    void arrived(int from, ProbeRecord packet, long atNanos, int bytes) {
        int index = (int) (packet.nonce() & INDEX_MASK);
        if (bytes > MAX_BYTES || index >= PACKETS) {
            rejected.accept("chirp-malformed");
            return;
        }
        trains.values().removeIf(train -> atNanos - train.beganNanos > TRAIN_LASTS_NANOS);
        if (trains.size() >= MAX_TRAINS) {
            rejected.accept("chirp-rate");
            return;
        }
        Key key = new Key(from, packet.nonce() >>> NUMBER_SHIFT);
        Arrivals train = trains.computeIfAbsent(key, fresh -> new Arrivals(packet.t1(), bytes, atNanos));
        if (bytes != train.bytes) {
            rejected.accept("chirp-malformed");
            return;
        }
        train.sent[train.count] = packet.t2() * NANOS_PER_MICRO;
        train.arrived[train.count++] = atNanos;
        if (index == PACKETS - 1 || train.count == PACKETS) {
            trains.remove(key);
            int kbps = estimateKbps(train.sent, train.arrived, train.count, train.bytes);
            results.accept(new Chirp(train.sentMicros, kbps), from);
        }
    }

    /**
     * Estimates the available bandwidth from the packets' send and arrival times, each in nanoseconds on its own end's
     * clock. The estimate is the sending rate at the start of the final run of growing delays or, without such a run,
     * the highest rate achieved.
     *
     * @param bytes the size of each packet
     * @return the estimate in kbit/s, or 0 if there are too few packets; capped at 67 Gbit/s, because older nodes
     *     reject announcements of faster links
     */
    static int estimateKbps(long[] sent, long[] arrived, int count, int bytes) {
        if (count < PACKETS / 2) {
            return 0;
        }
        int growthFrom = count - 1;
        while (growthFrom > 0
                && arrived[growthFrom] - sent[growthFrom] > arrived[growthFrom - 1] - sent[growthFrom - 1]) {
            growthFrom--;
        }
        boolean congested = count - 1 - growthFrom >= TREND;
        int last = congested ? Math.max(1, growthFrom) : count - 1;
        long gap = sent[last] - sent[last - 1];
        if (!congested) {
            gap = Math.max(gap, (arrived[count - 1] - arrived[count / 2]) / (count - 1 - count / 2));
        }
        double kbps = bytes * BITS / Math.max(1, gap) * NANOS_PER_MILLI;
        return (int) Math.max(1, Math.min(kbps, PathAlgebra.MAX_LINK_COST));
    }
}
