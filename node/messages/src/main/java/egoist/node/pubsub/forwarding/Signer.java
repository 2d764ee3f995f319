package egoist.node.pubsub.forwarding;

import static egoist.protocol.forwarding.ForwardingRule.CHUNK_BYTES;

import com.google.protobuf.ByteString;
import egoist.node.identity.Identity;
import egoist.node.pubsub.message.Body;
import egoist.node.pubsub.message.Content;
import egoist.node.wire.BatchHeader;
import egoist.protocol.forwarding.dissemination.Batch;
import java.util.ArrayList;
import java.util.List;

/**
 * Prepares a batch of this node's published messages for sending. It cuts the encoded batch into chunks, builds a
 * Merkle tree over them, and signs a header that contains the tree's root. Batches must be signed in the order of their
 * publication, because each header also summarizes the batches before it.
 */
final class Signer {
    /** Distinguishes these signatures from those of records and announcements. */
    static final String PURPOSE = "messages";

    private final Identity identity;
    private final String overlay;
    private int withoutPlain;
    private int withoutMessages;

    Signer(Identity identity, String overlay) {
        this.identity = identity;
        this.overlay = overlay;
    }

    /** A body that is ready to be signed. */
    record Cut(int count, int bytes, List<Chunk> chunks, ByteString root, Content content, int[] keys) {}

    static Cut cut(Body body) {
        return cut(body.count(), body.encode(), body.content(), body.keys());
    }

    static Cut cut(int count, ByteString encoded, Content content, int... keys) {
        List<ByteString> parts = new ArrayList<>();
        for (int from = 0; from < encoded.size(); from += CHUNK_BYTES) {
            parts.add(encoded.substring(from, Math.min(encoded.size(), from + CHUNK_BYTES)));
        }
        HashTree tree = new HashTree(parts);
        List<Chunk> chunks = new ArrayList<>(parts.size());
        for (int index = 0; index < parts.size(); index++) {
            chunks.add(new Chunk(parts.get(index), tree.proof(index), ""));
        }
        return new Cut(count, encoded.size(), chunks, tree.root(), content, keys);
    }

    Seal sign(Batch batch, Cut cut, long clockMillis) {
        withoutPlain = cut.content == Content.PLAIN ? 0 : add(withoutPlain, batch.count());
        withoutMessages = cut.content == Content.CONTROL ? add(withoutMessages, batch.count()) : 0;
        ByteString header = BatchHeader.newBuilder()
                .setSource(ByteString.copyFrom(identity.id().bytes()))
                .setIncarnation(batch.incarnation())
                .setFirst(batch.first())
                .setCount(batch.count())
                .setBytes(batch.bytes())
                .setPublishedMicros(batch.publishedMicros())
                .setPreviousMicros(batch.previousMicros())
                .setClockMillis(clockMillis)
                .setRoot(cut.root)
                .setTopics(FrameEncoder.summary(batch.topics()))
                .setWithoutPlain(withoutPlain)
                .setWithoutMessages(withoutMessages)
                .build()
                .toByteString();
        byte[] signature = identity.sign(PURPOSE, overlay, header.toByteArray());
        return new Seal(identity.id(), header, ByteString.copyFrom(signature));
    }

    /** The limit keeps a header within the size that members accept. */
    private static int add(int numbers, int more) {
        return (int) Math.min(Integer.MAX_VALUE, (long) numbers + more);
    }
}
