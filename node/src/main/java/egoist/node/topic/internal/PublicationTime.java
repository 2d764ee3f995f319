package egoist.node.topic.internal;

import egoist.node.topic.internal.message.DurableWire.Item;
import egoist.node.topic.internal.message.DurableWire.Page;

/**
 * When a message of a page was published, by this node's clock. Elapsed times are exact while both nodes keep running. Across a
 * restart of either they rest on the machines' clocks, which may have been wrong.
 *
 * @param millis the time if all clocks were right, and the source has not slept
 * @param jumpMillis how long the source has slept since, or how far its clock was set forward; the two cannot be told apart
 * @param skewMillis the difference between the two nodes' clocks, either of which may be the wrong one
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

    /** Returns the time of an item of a page that its source sent at {@code sentMillis}, at the latest. */
    static PublicationTime of(Item item, Page page, long sentMillis) {
        boolean restarted = page.hasUptimeMillis() && item.getAgeMillis() > page.getUptimeMillis();
        return new PublicationTime(
                sentMillis - item.getAgeMillis(),
                page.getNowMillis() - item.getMark().getMillis() - item.getAgeMillis(),
                Math.abs(sentMillis - page.getNowMillis()),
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
