package egoist.protocol.message;

/**
 * Signs announcements and verifies their origins. The codec verifies an announcement before it assigns local ids to
 * the peers in it.
 */
public interface Signatures {
    /** No signatures: every announcement is accepted. */
    Signatures NONE = new Signatures() {
        @Override
        public byte[] sign(byte[] payload) {
            return new byte[0];
        }

        @Override
        public boolean good(byte[] origin, byte[] payload, byte[] signature) {
            return true;
        }
    };

    /** Returns this process's signature over one of its own announcements. */
    byte[] sign(byte[] payload);

    /**
     * Returns whether the signature proves that the announcement comes from its origin.
     *
     * @param origin global id of the origin
     */
    boolean good(byte[] origin, byte[] payload, byte[] signature);
}
