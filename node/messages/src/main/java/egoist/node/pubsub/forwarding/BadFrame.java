package egoist.node.pubsub.forwarding;

/**
 * Thrown when a neighbouring node sends a frame that no correct node would send, because the frame is malformed or
 * contains forged data. The node then closes the connection and adds to that neighbour's score of misbehaviour.
 */
final class BadFrame extends Exception {
    private static final int MALFORMED_POINTS = 20;
    private static final int FORGED_POINTS = 50;

    private final boolean forged;

    private BadFrame(String text, boolean forged) {
        super(text);
        this.forged = forged;
    }

    static BadFrame malformed(String what) {
        return new BadFrame("sent " + what, false);
    }

    static BadFrame forged(String what) {
        return new BadFrame("forwarded " + what, true);
    }

    String reason() {
        return forged ? "message-forged" : "message-malformed";
    }

    int points() {
        return forged ? FORGED_POINTS : MALFORMED_POINTS;
    }
}
