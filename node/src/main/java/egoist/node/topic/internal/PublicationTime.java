package egoist.node.topic.internal;

import egoist.node.topic.internal.message.DurableWire.Item;
import egoist.node.topic.internal.message.DurableWire.Page;

/**
 * When a message of a page was published, by this node's clock. Elapsed times are exact while both nodes keep running. Across a
 * restart of either they rest on the machines' clocks, which may have been wrong.
 *
 * @param millis the time if all clocks were right, and the source has not slept
 * @param jumpMillis how long the source has slept since, or how far its clock was set forward; the two cannot be told apart
 * @param skewMillis the difference between the two nodes' clocks, or its change if that is larger; either may be the wrong one
 * @param aheadMillis how far the source's clock may have been ahead, if a restart has undone its earlier jumps
 * @param restartMillis when the source's run began, if the message is of an earlier one; otherwise {@link Long#MIN_VALUE}
 */
record PublicationTime(long millis, long jumpMillis, long skewMillis, long aheadMillis, long restartMillis) {
    /** Where a message stands relative to some moment. */
    enum Order {
        BEFORE,
        UNKNOWN,
        AFTER
    }

    /**
     * Returns the time of an item of a page.
     *
     * @param sentMillis when the source sent the page, at the latest
     * @param earlierSkewMillis how far this node's clock was ahead of the source's at an earlier page
     */
    static PublicationTime of(Item item, Page page, long sentMillis, long earlierSkewMillis) {
        long skewMillis = sentMillis - page.getNowMillis();
        boolean restarted = page.hasUptimeMillis() && item.getAgeMillis() > page.getUptimeMillis();
        return new PublicationTime(
                sentMillis - item.getAgeMillis(),
                page.getNowMillis() - item.getMark().getMillis() - item.getAgeMillis(),
                Math.max(Math.abs(skewMillis), Math.abs(skewMillis - earlierSkewMillis)),
                restarted ? Math.min(item.getAheadMillis(), RuleHistory.CLOCK_DOUBT_MILLIS) : 0,
                restarted ? sentMillis - page.getUptimeMillis() : Long.MIN_VALUE);
    }

    /**
     * Compares the message with a moment.
     *
     * @param restarted whether this node has restarted since that moment
     * @param sleptMillis how long this node has slept since then
     */
    Order since(long sinceMillis, boolean restarted, long sleptMillis) {
        boolean needsClocks = restarted || restartMillis > sinceMillis;
        if (millis + (needsClocks ? RuleHistory.CLOCK_DOUBT_MILLIS : 0) < sinceMillis) {
            return Order.BEFORE;
        }
        long earliest = millis - jumpMillis - sleptMillis - (needsClocks ? skewMillis + aheadMillis : 0);
        return earliest < sinceMillis ? Order.UNKNOWN : Order.AFTER;
    }

    /** Compares the message with the start of this run's subscribers. Unlike a rule, they may get a message that is a little older. */
    Order sinceSubscribers(long sinceMillis) {
        long latest = millis + (restartMillis > sinceMillis ? skewMillis : 0);
        return latest >= sinceMillis ? Order.AFTER : since(sinceMillis, false, 0);
    }
}
