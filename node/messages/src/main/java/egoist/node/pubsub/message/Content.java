package egoist.node.pubsub.message;

import egoist.node.wire.BatchHeader;

/**
 * Classifies a range of a publisher's sequence numbers by how hard its messages are to recover. Control messages can be
 * requested again, durable messages can be fetched from the publisher's disk, and plain messages cannot be recovered. A
 * range gets the class of the hardest kind that it may contain. A node that has missed the range uses the class to
 * decide whether it must report a loss to its subscribers.
 */
public enum Content {
    /** Only requests, answers, wills and repetitions of retained messages, for which a member can ask again. */
    CONTROL,
    /** Also durable messages, which are in the source's log. */
    DURABLE,
    /** Also plain messages, which exist nowhere else. */
    PLAIN;

    /**
     * Returns what a stream may hold from a sequence number to the end of a later batch.
     *
     * <p>The batch's header has two counts of sequence numbers, both counted back from the end of the batch. One says
     * how many numbers hold no plain message, and the other how many hold only control messages.
     */
    public static Content since(long first, BatchHeader later) {
        long numbers = later.getFirst() + later.getCount() - first;
        if (numbers > later.getWithoutPlain()) {
            return PLAIN;
        }
        return numbers > later.getWithoutMessages() ? DURABLE : CONTROL;
    }
}
