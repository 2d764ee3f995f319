package egoist.node.pubsub.message;

import egoist.node.wire.DurableWire;

/**
 * The age of a message or event, as a lower bound, a best estimate and an upper bound. The exact age is often unknown,
 * because machines reboot and their clocks can be wrong. A decision to discard a message as too old must rely only on
 * the lower bound.
 *
 * @param leastMillis the time that has certainly passed, whatever the clocks have shown
 * @param likelyMillis the age if the machine's clock was right at the end of each boot, and is right now
 * @param mostMillis the time that may have passed, or {@link #UNBOUNDED}
 */
public record Age(long leastMillis, long likelyMillis, long mostMillis) {
    /** Longer than any age, with room for sums. */
    public static final long UNBOUNDED = 1L << 50;

    /**
     * Returns the age that a fetched message had when its source sent the page, the reply that contains it.
     *
     * @param sentMillis the time of sending by this machine's clock. If the source's clock is ahead of it, the younger
     *     estimate holds
     */
    public static Age of(DurableWire.Item item, DurableWire.Page page, long sentMillis) {
        long least = item.getLeastAgeMillis();
        long likely = item.getAgeMillis();
        return new Age(least, Math.max(least, likely - Math.max(0, page.getNowMillis() - sentMillis)), UNBOUNDED);
    }
}
