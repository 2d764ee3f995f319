package egoist.protocol.message;

import java.util.List;

/**
 * The messages with which real nodes that have partial views keep their lists of members equal. They travel on
 * connections. A member's entry in the list is its {@link Announcement}, which has no links.
 *
 * <p>These messages name a member by its <em>key</em>, its place in the {@code RingOrder}. A key is equal on all nodes,
 * and costs the receiver no local id.
 */
public sealed interface ListMessage extends ViewMessage {
    /** The tags and the length of the list. */
    int FIXED_BYTES = WireSize.FRAME_HEADER + 8;

    /** Identifies one announcement of the member with that key. */
    record Version(long key, long epoch, long sequence) {
        /** The sequence number takes one to five bytes. */
        int wireBytes() {
            return 2 * Long.BYTES + (sequence < 64 ? 1 : 5);
        }
    }

    @Override
    default Kind kind() {
        return Kind.DATABASE_SUMMARY;
    }

    /** Names at most {@link Limits#SUMMARY} entries that the sender has, and whose members it does not count as failed. */
    record Offer(List<Version> versions) implements ListMessage {
        @Override
        public int wireBytes() {
            return FIXED_BYTES + versions.stream().mapToInt(Version::wireBytes).sum();
        }
    }

    /** Requests at most {@link Limits#SYNC_PART} entries. The reply is a {@link DatabaseSync}. */
    record Request(long[] keys) implements ListMessage {
        @Override
        public int wireBytes() {
            return FIXED_BYTES + Long.BYTES * keys.length;
        }

        @Override
        public Kind kind() {
            return Kind.SYNC_REQUEST;
        }
    }

    /** Reports that somebody's pings to at most {@link Limits#SUMMARY} members have gone unanswered. */
    record Suspicion(List<Version> versions) implements ListMessage {
        @Override
        public int wireBytes() {
            return FIXED_BYTES + versions.stream().mapToInt(Version::wireBytes).sum();
        }

        @Override
        public Kind kind() {
            return Kind.PROBE_REQUEST;
        }
    }

    /**
     * Compares two lists.
     *
     * @param digests one for each part of the sender's list. Their number is a power of two up to {@link #MAX_PARTS}
     * @param last whether the sender already knows which parts differ
     */
    record Comparison(int[] digests, boolean last) implements ListMessage {
        public static final int MAX_PARTS = 256;

        @Override
        public int wireBytes() {
            return FIXED_BYTES + Integer.BYTES * digests.length;
        }
    }
}
