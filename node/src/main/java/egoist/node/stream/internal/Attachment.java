package egoist.node.stream.internal;

/** The use of one circuit by one stream. A stream has several while it opens or changes its route. */
final class Attachment {
    /** Value of a position while that direction does not use this circuit. */
    static final long UNUSED = -1;

    final StreamEnd stream;
    final CircuitEnd circuit;
    /** At the entry: whether the circuit has answered, as opposed to being a candidate. */
    boolean chosen;
    /** Position of the first byte received here. */
    long inStart = UNUSED;
    /** Position of the next byte received here. */
    long inPosition = UNUSED;
    /** Position of the first byte sent here. */
    long outStart = UNUSED;
    /** Position of the next byte sent here. */
    long outPosition = UNUSED;

    Attachment(StreamEnd stream, CircuitEnd circuit) {
        this.stream = stream;
        this.circuit = circuit;
    }

    void receiveFrom(long position) {
        inStart = position;
        inPosition = position;
    }

    void sendFrom(long position) {
        outStart = position;
        outPosition = position;
    }
}
