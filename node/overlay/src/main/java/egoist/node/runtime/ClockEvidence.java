package egoist.node.runtime;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Collects the signs that a node's timestamps are wrong, as the node's network code finds them. For example, another
 * member may refuse the timestamps as too far in the future. A member may also hold a timestamp that this node signed
 * before a restart, and that is later than the node's current ones. The node uses these signs to decide whether it must
 * restart with a corrected clock.
 *
 * <p>This class also tracks the latest timestamp that the node has used, which its clock must exceed after a restart.
 * It is thread-safe.
 */
public final class ClockEvidence {
    private final AtomicLong latestMicros = new AtomicLong();
    private final AtomicLong aheadMillis = new AtomicLong();
    private volatile boolean metMember;
    private volatile boolean tooFarAhead;
    private volatile boolean beganMessages;
    private volatile boolean outranked;

    /**
     * Records a time that the next run must exceed, because this node has signed or stored it. The time may be ahead of
     * the node's clock if it was chosen to supersede a timestamp of an earlier run.
     */
    public void used(long micros) {
        latestMicros.accumulateAndGet(micros, Math::max);
    }

    public long latestUsedMicros() {
        return latestMicros.get();
    }

    /**
     * Records a handshake with a member.
     *
     * @param ahead whether the member confirms the machine's clock, and refuses timestamps that this node uses or holds
     */
    public void met(boolean ahead) {
        metMember = true;
        if (ahead) {
            tooFarAhead = true;
        }
    }

    /** Records by how much a member's clock is ahead of this node's steady clock. */
    public void sawAhead(long millis) {
        aheadMillis.accumulateAndGet(millis, Math::max);
    }

    /**
     * Records that this run has fixed its incarnation, the number that tells its published messages from those of other
     * runs.
     */
    public void beganMessages() {
        beganMessages = true;
    }

    /** Records that members hold a signed description of this node that is later than the current one. */
    public void sawLaterRecord() {
        if (beganMessages) {
            outranked = true;
        }
    }

    /**
     * Returns whether members may know a later incarnation of this node, and therefore refuse the messages of this run.
     */
    public boolean isOutranked() {
        return outranked;
    }

    public long aheadMillis() {
        return aheadMillis.get();
    }

    public boolean hasMetMember() {
        return metMember;
    }

    public boolean isTooFarAhead() {
        return tooFarAhead;
    }
}
