package egoist.node.stream.circuit;

import egoist.protocol.annotation.Internal;

/**
 * The user of a circuit's stream at this end. Called by the thread that reads the circuit.
 *
 * @hidden
 */
@Internal
public interface StreamUser {
    /** For a circuit without a stream. */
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

    /** The exit reached the service. */
    default void accepted() {}

    /** The exit refused the stream. No data follow. */
    default void refused(Refusal why) {}

    /** Data of the other end's application. Blocks until they are written. Returns false to receive no more. */
    boolean data(byte[] bytes, int offset, int length);

    /** The other application has sent all its data. */
    void ended();

    /** The other application disconnected. */
    void reset();

    /** The circuit broke. */
    void lost();
}
