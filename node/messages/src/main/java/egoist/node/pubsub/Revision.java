package egoist.node.pubsub;

import egoist.node.pubsub.message.Body;

/**
 * The version of a retained message, which is the message that is kept on a topic for future subscribers. Of two
 * messages that one node has retained on one topic, the version tells which is newer. It combines the message's
 * timestamp with a number that grows at each restart of that node.
 *
 * <p>The timestamp alone is not enough, because the node's clock may be set back during a restart. The node cannot
 * always correct for that, because it may also have lost the data that hold its earlier timestamps.
 *
 * @param incarnation identifies the run of the node that published the message, or is {@link #UNKNOWN}
 */
record Revision(long incarnation, long stamp) {
    static final long UNKNOWN = 1;

    Revision {
        incarnation = Math.max(UNKNOWN, incarnation);
    }

    static Revision of(Delivery message) {
        Body.Entry entry = message.entry;
        boolean original = entry.kind() == Body.Kind.MESSAGE && entry.mark().getPublishedIn() == 0;
        return new Revision(
                original ? message.origin.incarnation() : entry.mark().getPublishedIn(), entry.stamp());
    }

    boolean isAfter(Revision other) {
        boolean byStamp = incarnation == UNKNOWN || other.incarnation == UNKNOWN || incarnation == other.incarnation;
        return byStamp ? stamp > other.stamp : incarnation > other.incarnation;
    }

    /** Returns a revision just before this one whose stamp is not below some limit. */
    Revision before(long minStamp) {
        return stamp > minStamp ? new Revision(incarnation, stamp - 1) : new Revision(incarnation - 1, minStamp);
    }
}
