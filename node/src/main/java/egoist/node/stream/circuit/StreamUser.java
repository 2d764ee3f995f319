package egoist.node.stream.circuit;

import egoist.protocol.annotation.Internal;

/**
 * Receives the data and events of the stream on a circuit. Called by the thread that reads the circuit.
 *
 * @deprecated Nodes no longer use {@code Circuit}; use {@code Node.streams()}.
 * @hidden
 */
@Deprecated
@Internal
public interface StreamUser {
    /** A receiver that discards everything, for a circuit without a stream. */
    StreamUser NOBODY = new StreamUser() {
        @Override
        public boolean data(byte[] bytes, int offset, int length) {
            return false;
        }

        @Override
        public void ended() {}

        @Override
        public void reset() {}

        @Override
        public void lost() {}
    };

    /** Called when the other node has connected to the service. */
    default void accepted() {}

    /** Called when the other node has refused the stream. No data follow. */
    default void refused(Refusal why) {}

    /**
     * Receives data from the other end's application, and blocks until they are written. Returns false to receive no
     * more.
     */
    boolean data(byte[] bytes, int offset, int length);

    /** Called when the other application has sent all its data. */
    void ended();

    /** Called when the other application has disconnected. */
    void reset();

    /** Called when the circuit has broken. */
    void lost();
}
