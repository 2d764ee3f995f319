package egoist.node.stream.tcp;

/**
 * Binds one forwarded TCP connection (a <em>stream</em>) to one encrypted connection between two nodes (a
 * <em>circuit</em>). It tracks which byte range of the stream has been sent and received on that circuit. A stream has
 * several attachments while it is being set up or is moving to another route, because it then uses several circuits at
 * once.
 */
final class Attachment {
    /** The value of a stream position while the circuit carries no data of the stream in that direction. */
    static final long UNUSED = -1;

    final StreamEnd stream;
    final CircuitEnd circuit;
    /**
     * Whether the other node has answered on this circuit, so that the circuit is no longer only a candidate. Used
     * only at the node that opened the stream.
     */
    boolean chosen;
    /** The offset in the stream of the first byte received on this circuit. */
    long inStart = UNUSED;
    /** The offset in the stream of the next byte to be received on this circuit. */
    long inPosition = UNUSED;
    /** The offset in the stream of the first byte sent on this circuit. */
    long outStart = UNUSED;
    /** The offset in the stream of the next byte to be sent on this circuit. */
    long outPosition = UNUSED;

    Attachment(StreamEnd stream, CircuitEnd circuit) {
        this.stream = stream;
        this.circuit = circuit;
    }

    void receiveFrom(long position) {
        inStart = position;
        inPosition = position;
    }

    /** Requests a writer if the stream sends on this circuit. */
    void requestWriter() {
        if (outPosition != UNUSED) {
            circuit.requestWriter();
        }
    }

    void sendFrom(long position) {
        outStart = position;
        outPosition = position;
    }

    void stopSending() {
        outPosition = UNUSED;
    }

    /** Returns the part of a chunk that this circuit has yet to send. */
    Output write(ReplayBuffer.Chunk chunk) {
        Output data = circuit.write(chunk, outPosition);
        outPosition = chunk.end();
        return data;
    }

    Output writeEnd() {
        outPosition++;
        return Output.of(FrameType.END);
    }
}
