/**
 * The data types for published messages that the forwarding code, the message store and the rest of
 * {@code egoist.node.pubsub} share. Start reading at {@link Body}, which is a batch of consecutive messages from one
 * publishing node. {@code BodyCodec} encodes a batch, {@code MessageClock} determines the age of a message, and
 * {@code MessageCounters} holds the statistics.
 */
@NullMarked
package egoist.node.pubsub.message;

import org.jspecify.annotations.NullMarked;
