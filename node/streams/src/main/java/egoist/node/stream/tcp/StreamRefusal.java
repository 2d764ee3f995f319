package egoist.node.stream.tcp;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * The reason why a node refuses a connection that another member wants to forward to one of the node's services. The
 * node sends this reason to the requesting member.
 *
 * @param reason the kind of refusal
 * @param text details for the operator; may be empty
 */
public record StreamRefusal(Reason reason, String text) {
    private static final int MAX_TEXT = 200;

    /**
     * The kinds of refusal. A frame encodes a reason as its position in this list.
     */
    public enum Reason {
        /**
         * The node does not expose the service to the requesting member. The member does not learn whether the service
         * exists.
         */
        NOT_EXPOSED,
        /** The service does not answer. */
        SERVICE_DOWN,
        /** The refusing node has reached its limit of streams. */
        BUSY,
        /** The same stream was already requested once, and the result of that request is unknown. */
        REPEATED,
        /** The refusing node is leaving the overlay. */
        LEAVING,
        /** A reason that only a later version of the protocol knows. */
        OTHER
    }

    /** Returns the body of the frame that carries this refusal. */
    public byte[] encode() {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        int length = Math.min(utf8.length, MAX_TEXT);
        return ByteBuffer.allocate(1 + length)
                .put((byte) reason.ordinal())
                .put(utf8, 0, length)
                .array();
    }

    /** Parses the body of a frame. An unknown reason becomes {@link Reason#OTHER}. */
    public static StreamRefusal decode(byte[] data) {
        Reason[] all = Reason.values();
        int number = data.length == 0 ? all.length : data[0];
        int length = Math.max(0, Math.min(data.length - 1, MAX_TEXT));
        String text = new String(data, Math.min(1, data.length), length, StandardCharsets.UTF_8);
        return new StreamRefusal(
                number < 0 || number >= all.length ? Reason.OTHER : all[number], text.replaceAll("\\p{Cntrl}", " "));
    }
}
