package egoist.node.mqtt;

import egoist.io.Labels;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when the node's MQTT server refuses a client's connection, subscription or message. It carries the MQTT reason
 * code for the client, and an explanation for the node's log and for MQTT 5 clients.
 */
final class Rejection extends IOException {
    private static final long serialVersionUID = 1;
    private static final int NO_CONNACK = -1;
    private static final int SERVER_UNAVAILABLE = 0x88;
    private static final int MAX_TEXT = 500;

    /** The reasons, each with its reason code of MQTT 5 and its CONNACK return code of MQTT 3. */
    enum Reason {
        UNCONFIRMED(0x80, NO_CONNACK),
        NOT_STORED(0x80, 3),
        MALFORMED(0x81, NO_CONNACK),
        PROTOCOL(0x82, NO_CONNACK),
        VERSION(0x84, 1),
        CLIENT_ID(0x85, 2),
        PASSWORD(0x86, 4),
        NOT_ALLOWED(0x87, 5),
        STOPPING(0x8B, 3),
        AUTHENTICATION_METHOD(0x8C, NO_CONNACK),
        SILENT(0x8D, NO_CONNACK),
        TAKEN_OVER(0x8E, NO_CONNACK),
        FILTER(0x8F, NO_CONNACK),
        TOPIC(0x90, NO_CONNACK),
        TOPIC_ALIAS(0x94, NO_CONNACK),
        TOO_LARGE(0x95, NO_CONNACK),
        LIMIT(0x97, 3),
        ENDED(0x98, NO_CONNACK),
        SHARED_SUBSCRIPTION(0x9E, NO_CONNACK);

        final int code;
        final int returnCode;

        Reason(int code, int returnCode) {
            this.code = code;
            this.returnCode = returnCode;
        }

        /**
         * Returns whether MQTT 5 allows this reason's code in CONNACK. Only for reasons that can arise before a session
         * exists.
         */
        boolean fitsConnAck() {
            return this != STOPPING && this != SILENT && this != TOPIC_ALIAS;
        }

        /**
         * Returns the code for a CONNACK of MQTT 5. Only there may a failed store be "Server unavailable", which tells
         * the client to try again.
         */
        int connAckCode() {
            return this == NOT_STORED ? SERVER_UNAVAILABLE : code;
        }

        boolean hasReturnCode() {
            return returnCode != NO_CONNACK;
        }

        String label() {
            return Labels.of(this);
        }
    }

    private final Reason reason;

    Rejection(Reason reason, @Nullable String text) {
        super(text);
        this.reason = reason;
    }

    static void require(boolean condition, Reason reason, String text) throws Rejection {
        if (!condition) {
            throw new Rejection(reason, text);
        }
    }

    Reason reason() {
        return reason;
    }

    /** Returns the explanation as one short line, although it may quote the client. */
    String text() {
        String text = String.valueOf(getMessage());
        return text.substring(0, Math.min(MAX_TEXT, text.length())).replaceAll("\\p{C}", "?");
    }
}
