package egoist.node.topic;

/**
 * Tells a listener that a node has published, received or missed a batch of messages, or has received part of a batch
 * twice. A batch holds the messages that one node published within a few milliseconds and signed together. The fields
 * {@code source}, {@code incarnation} and {@code batch} identify the same batch on all nodes, so a program can trace
 * the batch's path through the overlay.
 *
 * @param source the id of the member that published the batch
 * @param batch the sequence number of the batch's first message, counted over all topics of the source
 * @param messages the number of messages in the batch, or of missed messages
 * @param partner the id of the neighbour that sent the duplicate chunk, or the last chunk of a received batch;
 *     otherwise empty
 * @param bytes the size of the batch, or of a duplicate chunk; 0 for missed messages
 */
public record MessageEvent(
        Kind kind, String source, long incarnation, long batch, long messages, String partner, int bytes) {
    /** What happened. */
    public enum Kind {
        /** This node has signed the batch and begun to send it. */
        PUBLISHED,
        /** This node wants the batch and has all of it, and all earlier ones that it will get. */
        RECEIVED,
        /** A chunk of the batch has arrived again. */
        DUPLICATE,
        /** This node has given up on one or more batches. */
        MISSED
    }
}
