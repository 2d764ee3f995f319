package egoist.node.pubsub.forwarding;

import egoist.node.topic.MessageSettings;

/**
 * Lowers a node's configured memory limits for published messages if the Java heap is too small for them. A publisher
 * therefore cannot make the node run out of memory.
 */
public final class HeapShare {
    private static final double SHARE = 0.6;
    private static final double RETAINED_SHARE = 0.18;

    private HeapShare() {}

    public static MessageSettings fit(MessageSettings configured, long heapBytes) {
        MessageSettings wanted =
                configured.withRetainedBytes(Math.min(configured.retainedBytes(), scale(heapBytes, RETAINED_SHARE)));
        double factor = SHARE * heapBytes / ((double) wanted.totalBytes() + wanted.subscriberBytes());
        if (factor >= 1) {
            return wanted;
        }
        return wanted.withMemory(scale(wanted.sourceBytes(), factor), scale(wanted.totalBytes(), factor))
                .withSubscriberBytes(scale(wanted.subscriberBytes(), factor));
    }

    private static long scale(long bytes, double factor) {
        return Math.max(MessageSettings.MIN_BYTES, (long) (bytes * factor));
    }

    static String warning(MessageSettings fitted) {
        return "the heap holds only " + (fitted.totalBytes() >> 20) + " MiB of messages for neighbours, "
                + (fitted.retainedBytes() >> 20) + " MiB of retained ones and " + (fitted.subscriberBytes() >> 20)
                + " MiB of unread ones, which is less than configured; raise -Xmx";
    }
}
