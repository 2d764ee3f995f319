package egoist.node.pubsub.forwarding;

import com.google.protobuf.ByteString;

/**
 * A piece of up to 16 KiB of a batch of published messages. It comes with a Merkle proof, so a node can verify it
 * against the batch's signed header and forward it before the other pieces arrive.
 *
 * @param from the id of the neighbour that sent it; empty at the source
 */
record Chunk(ByteString data, ByteString proof, String from) {}
