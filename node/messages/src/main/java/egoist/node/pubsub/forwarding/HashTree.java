package egoist.node.pubsub.forwarding;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import egoist.io.Sha256;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A Merkle tree, as in RFC 6962, over the chunks into which a batch of published messages is cut. The publisher signs
 * only the tree's root. A receiver can then verify each chunk by itself, before the other chunks have arrived.
 */
final class HashTree {
    static final int HASH_BYTES = 32;

    private static final byte LEAF = 0;
    private static final byte INNER = 1;

    /** The hashes of each level, from the leaves to the root. A last hash without a sibling moves up unchanged. */
    private final List<List<ByteString>> levels = new ArrayList<>();

    HashTree(List<ByteString> chunks) {
        MessageDigest digest = Sha256.digest();
        List<ByteString> level = new ArrayList<>(chunks.size());
        for (ByteString chunk : chunks) {
            level.add(hash(digest, LEAF, chunk, ByteString.EMPTY));
        }
        levels.add(level);
        while (level.size() > 1) {
            List<ByteString> above = new ArrayList<>();
            for (int i = 0; i < level.size(); i += 2) {
                above.add(i + 1 < level.size() ? hash(digest, INNER, level.get(i), level.get(i + 1)) : level.get(i));
            }
            levels.add(above);
            level = above;
        }
    }

    ByteString root() {
        return levels.get(levels.size() - 1).get(0);
    }

    /** Returns the siblings on the path from a chunk to the root. */
    ByteString proof(int index) {
        ByteString proof = ByteString.EMPTY;
        int position = index;
        for (List<ByteString> level : levels) {
            if ((position ^ 1) < level.size()) {
                proof = proof.concat(level.get(position ^ 1));
            }
            position /= 2;
        }
        return proof;
    }

    /** Returns the root to which a proof leads from one of {@code count} chunks, or null if its length is wrong. */
    static @Nullable ByteString root(ByteString chunk, int index, int count, ByteString proof) {
        MessageDigest digest = Sha256.digest();
        ByteString hash = hash(digest, LEAF, chunk, ByteString.EMPTY);
        int used = 0;
        for (int position = index, width = count; width > 1; position /= 2, width = (width + 1) / 2) {
            if ((position ^ 1) < width) {
                if (used + HASH_BYTES > proof.size()) {
                    return null;
                }
                ByteString sibling = proof.substring(used, used + HASH_BYTES);
                used += HASH_BYTES;
                hash = position % 2 == 0 ? hash(digest, INNER, hash, sibling) : hash(digest, INNER, sibling, hash);
            }
        }
        return used == proof.size() ? hash : null;
    }

    private static ByteString hash(MessageDigest digest, byte kind, ByteString first, ByteString second) {
        digest.update(kind);
        digest.update(first.asReadOnlyByteBuffer());
        digest.update(second.asReadOnlyByteBuffer());
        return UnsafeByteOperations.unsafeWrap(digest.digest());
    }
}
