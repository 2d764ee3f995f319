package egoist.node.topic.internal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.protocol.forwarding.internal.Notice;
import egoist.protocol.forwarding.internal.Packet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Learns from the partners' notices how many of this node's messages another member has. Thread-safe. */
final class Receipts {
    private final LongSupplier nanoClock;

    @GuardedBy("this")
    private long confirmed;

    @GuardedBy("this")
    private boolean stopped;

    Receipts(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /**
     * Reads a partner's notices about this node.
     *
     * @param sent the number of messages that this node has signed
     */
    synchronized void noticed(Packet.Notices packet, int self, long incarnation, long sent) {
        for (Notice notice : packet.notices()) {
            if (notice.source() == self && notice.incarnation() == incarnation && notice.next() > confirmed) {
                confirmed = Math.min(sent, notice.next());
                notifyAll();
            }
        }
    }

    /** Waits until a partner has the first {@code count} messages. Returns false on a timeout or after {@link #stop}. */
    synchronized boolean await(long count, long timeoutNanos) throws InterruptedException {
        long began = nanoClock.getAsLong();
        for (long left = timeoutNanos;
                confirmed < count && left > 0 && !stopped;
                left = timeoutNanos - (nanoClock.getAsLong() - began)) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return confirmed >= count;
    }

    synchronized void stop() {
        stopped = true;
        notifyAll();
    }
}
