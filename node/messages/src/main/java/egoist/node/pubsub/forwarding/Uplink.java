package egoist.node.pubsub.forwarding;

import egoist.node.runtime.TokenBucket;
import egoist.node.wire.TimingFrame;
import egoist.protocol.forwarding.dissemination.UplinkFlow;
import egoist.protocol.forwarding.dissemination.UplinkMeter;
import java.util.function.LongSupplier;

/**
 * Manages the bandwidth that a node's connections share for sending published messages. If the rate of the node's
 * uplink is configured, this class spaces the outgoing frames to stay within that rate. Otherwise it estimates the rate
 * from the frames' delays. Thread-safe.
 */
final class Uplink {
    private static final long ASSUMED_BITS_PER_SECOND = 50_000_000;

    private final UplinkMeter meter = new UplinkMeter(ASSUMED_BITS_PER_SECOND);
    private final LongSupplier setBytesPerSecond;
    private final LongSupplier nanoClock;
    private final long startNanos;
    private final TokenBucket pace;

    /**
     * Creates an uplink.
     *
     * @param setBytesPerSecond the configured or emulated rate; 0 for none
     */
    Uplink(LongSupplier setBytesPerSecond, LongSupplier nanoClock) {
        this.setBytesPerSecond = setBytesPerSecond;
        this.nanoClock = nanoClock;
        this.startNanos = nanoClock.getAsLong();
        this.pace = new TokenBucket(0, 0, nanoClock);
    }

    /** Returns the time in nanoseconds from which a frame may be written. */
    long reserve(int bytes) {
        long rate = setBytesPerSecond.getAsLong();
        if (rate <= 0) {
            return nanoClock.getAsLong();
        }
        pace.setRate((double) rate);
        return pace.takeNanos(bytes) + nanoClock.getAsLong();
    }

    /** Returns the set rate, or else the learnt one, or 0 while that is unknown. */
    synchronized long bitsPerSecond() {
        long set = setBytesPerSecond.getAsLong();
        return set > 0 ? set * Byte.SIZE : meter.bitsPerSecond();
    }

    /** Returns the clock of marks and reports. */
    long micros() {
        return (nanoClock.getAsLong() - startNanos) / 1000;
    }

    synchronized UplinkFlow open(Runnable probe) {
        return meter.open(probe);
    }

    /** Records a frame that is about to be written, and returns whether it must carry a mark. */
    synchronized boolean write(UplinkFlow flow, int bytes) {
        return setBytesPerSecond.getAsLong() == 0 && flow.write(bytes, micros());
    }

    synchronized void carried(int bytes) {
        meter.carried(bytes);
    }

    synchronized void report(UplinkFlow flow, TimingFrame report) throws BadFrame {
        long now = micros();
        for (long read : report.getReadMicrosList()) {
            if (!flow.report(read, report.getClockMicros() - read, now)) {
                throw BadFrame.malformed("a report with impossible times, or of frames that were not sent");
            }
        }
    }

    synchronized void close(UplinkFlow flow) {
        flow.close();
    }

    synchronized void update() {
        meter.update(micros());
    }
}
