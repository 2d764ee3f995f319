package egoist.protocol.message;

/**
 * Maps between <em>local ids</em>, the small integers that identify peers within one process, and the global ids used
 * on the wire. Within this module, only {@link MessageCodec} sees both.
 */
public interface IdMap {
    /** Length of a global id, in bytes. */
    int GLOBAL_BYTES = 16;

    /** Returns the global id, {@link #GLOBAL_BYTES} long, of a known local id. */
    byte[] globalId(int localId);

    /**
     * Returns a peer's local id, assigning one if the peer is new.
     *
     * @param globalId {@link #GLOBAL_BYTES} long
     * @return 0 or greater, or -1 if this process has no room for another peer
     */
    int localId(byte[] globalId);
}
