package egoist.node.pubsub;

import egoist.node.pubsub.message.Body;
import egoist.protocol.forwarding.dissemination.Profiles;
import java.util.function.LongSupplier;

/**
 * Decides where to split a node's outgoing messages into batches, so that other nodes do not receive topics that they
 * do not want. A batch is signed and forwarded as a whole, so it should end when the next message has a different set
 * of receivers. Each extra batch costs a signature, so the rate of splits is limited. Beyond that rate, a mixed batch
 * goes to every node that wants any of its messages. Only one thread may call {@link #cuts}.
 */
final class AudienceCuts {
    /** Twice the longest wait of {@code BatchPace}, so that cuts cannot build up a backlog. */
    private static final long NANOS_PER_CUT = 10_000_000;

    private static final int BURST = 16;

    private final LongSupplier nanoClock;
    private volatile Profiles profiles = Profiles.UNKNOWN;
    /** The time from which the next cut is allowed. */
    private long allowedNanos;

    AudienceCuts(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.allowedNanos = nanoClock.getAsLong() - BURST * NANOS_PER_CUT;
    }

    void follow(Profiles next) {
        profiles = next;
    }

    /** Returns whether another member is known to want a topic. Any thread may ask. */
    boolean isWanted(String topic) {
        return profiles.othersWant(topic);
    }

    /** Returns whether a batch ends between two entries. */
    boolean cuts(Body.Entry last, Body.Entry next) {
        if (last.kind() == next.kind() && last.topic().equals(next.topic())) {
            return false;
        }
        long credit = nanoClock.getAsLong() - allowedNanos;
        if (credit < 0 || profiles.sameAudience(last.key(), next.key())) {
            return false;
        }
        allowedNanos += NANOS_PER_CUT + Math.max(0, credit - BURST * NANOS_PER_CUT);
        return true;
    }
}
