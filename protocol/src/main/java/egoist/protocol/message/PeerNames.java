package egoist.protocol.message;

import java.nio.ByteBuffer;

/** The two ways in which a {@link ViewCodec} names a peer on the wire. */
sealed interface PeerNames {
    /** The id of a peer that the receiver does not know. */
    int UNKNOWN = -1;

    void write(int peer, WireWriter out);

    /** Returns a valid local id, or {@link #UNKNOWN}. */
    int read(WireReader in);

    /** Returns the most links that a peer may claim to have. A policy's input grows with the square of that number. */
    int mostLinks();

    /** Names a peer by its number in an experiment. */
    record Numbers(int peers) implements PeerNames {
        @Override
        public void write(int peer, WireWriter out) {
            out.number(peer);
        }

        @Override
        public int read(WireReader in) {
            return in.integer(0, peers - 1);
        }

        @Override
        public int mostLinks() {
            return peers;
        }
    }

    /** Names a node by its global id. */
    record Global(IdMap ids) implements PeerNames {
        @Override
        public void write(int peer, WireWriter out) {
            ByteBuffer id = ByteBuffer.wrap(ids.globalId(peer));
            out.fixed(id.getLong(), Long.BYTES).fixed(id.getLong(), Long.BYTES);
        }

        @Override
        public int read(WireReader in) {
            ByteBuffer id = ByteBuffer.allocate(IdMap.GLOBAL_BYTES);
            return ids.localId(id.putLong(in.fixed(Long.BYTES))
                    .putLong(in.fixed(Long.BYTES))
                    .array());
        }

        @Override
        public int mostLinks() {
            return 4 * Limits.LINKS;
        }
    }
}
