package egoist.node.pubsub.forwarding;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import egoist.node.identity.GlobalId;
import egoist.node.pubsub.message.Content;
import egoist.node.wire.BatchHeader;

/**
 * The header of a batch of published messages, together with the publisher's valid signature of that header. All chunks
 * of the batch share one instance, so the signature is verified only once.
 *
 * @param header the encoded header, exactly as it was signed
 */
record Seal(GlobalId source, ByteString header, ByteString signature) {
    /** Returns what the source's stream may hold from a number to the end of this batch. */
    Content contentSince(long first) {
        try {
            return Content.since(first, BatchHeader.parseFrom(header));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("a header was sealed without having been decoded", e);
        }
    }
}
