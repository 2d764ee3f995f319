package egoist.node.mqtt;

import static egoist.node.mqtt.Rejection.require;
import static io.netty.handler.codec.mqtt.MqttProperties.AUTHENTICATION_DATA;
import static io.netty.handler.codec.mqtt.MqttProperties.AUTHENTICATION_METHOD;
import static io.netty.handler.codec.mqtt.MqttProperties.CONTENT_TYPE;
import static io.netty.handler.codec.mqtt.MqttProperties.CORRELATION_DATA;
import static io.netty.handler.codec.mqtt.MqttProperties.MAXIMUM_PACKET_SIZE;
import static io.netty.handler.codec.mqtt.MqttProperties.PAYLOAD_FORMAT_INDICATOR;
import static io.netty.handler.codec.mqtt.MqttProperties.PUBLICATION_EXPIRY_INTERVAL;
import static io.netty.handler.codec.mqtt.MqttProperties.REASON_STRING;
import static io.netty.handler.codec.mqtt.MqttProperties.RECEIVE_MAXIMUM;
import static io.netty.handler.codec.mqtt.MqttProperties.REQUEST_PROBLEM_INFORMATION;
import static io.netty.handler.codec.mqtt.MqttProperties.REQUEST_RESPONSE_INFORMATION;
import static io.netty.handler.codec.mqtt.MqttProperties.RESPONSE_TOPIC;
import static io.netty.handler.codec.mqtt.MqttProperties.SERVER_REFERENCE;
import static io.netty.handler.codec.mqtt.MqttProperties.SESSION_EXPIRY_INTERVAL;
import static io.netty.handler.codec.mqtt.MqttProperties.SUBSCRIPTION_IDENTIFIER;
import static io.netty.handler.codec.mqtt.MqttProperties.TOPIC_ALIAS;
import static io.netty.handler.codec.mqtt.MqttProperties.TOPIC_ALIAS_MAXIMUM;
import static io.netty.handler.codec.mqtt.MqttProperties.USER_PROPERTY;
import static io.netty.handler.codec.mqtt.MqttProperties.WILL_DELAY_INTERVAL;

import egoist.node.mqtt.Rejection.Reason;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Set;

/**
 * Checks a packet from an MQTT client for the violations of the specification that Netty's decoder overlooks. These
 * include wrong lengths, reserved bits that are set, misplaced wildcards in topic filters, and forbidden or repeated
 * properties. Section numbers in the comments refer to the MQTT 5 specification.
 */
final class PacketSyntax {
    private static final Set<Integer> OF_CONNECT = Set.of(
            SESSION_EXPIRY_INTERVAL,
            AUTHENTICATION_METHOD,
            AUTHENTICATION_DATA,
            REQUEST_PROBLEM_INFORMATION,
            REQUEST_RESPONSE_INFORMATION,
            RECEIVE_MAXIMUM,
            TOPIC_ALIAS_MAXIMUM,
            MAXIMUM_PACKET_SIZE);
    private static final Set<Integer> OF_WILL = ofMessageAnd(WILL_DELAY_INTERVAL);
    private static final Set<Integer> OF_PUBLISH = ofMessageAnd(TOPIC_ALIAS);
    private static final Set<Integer> OF_DISCONNECT = Set.of(SESSION_EXPIRY_INTERVAL, REASON_STRING, SERVER_REFERENCE);
    private static final int WILL_FLAG = 0b100;
    private static final int QOS_BITS = 0b110;

    private final ByteBuffer in;
    private final boolean version5;

    private PacketSyntax(byte[] packet, boolean version5) {
        this.in = ByteBuffer.wrap(packet);
        this.version5 = version5;
    }

    private static Set<Integer> ofMessageAnd(int other) {
        return Set.of(
                PAYLOAD_FORMAT_INDICATOR,
                PUBLICATION_EXPIRY_INTERVAL,
                CONTENT_TYPE,
                RESPONSE_TOPIC,
                CORRELATION_DATA,
                other);
    }

    /** Checks one whole packet. */
    static void check(byte[] packet, boolean version5) throws Rejection {
        try {
            new PacketSyntax(packet, version5).packet();
        } catch (BufferUnderflowException e) {
            throw new Rejection(Reason.MALFORMED, "a packet is shorter than its fields");
        }
    }

    private void packet() throws Rejection {
        int first = Byte.toUnsignedInt(in.get());
        variableInteger();
        switch (Packets.type(first)) {
            case CONNECT -> connect();
            case PUBLISH -> {
                string();
                skip((first & QOS_BITS) == 0 ? 0 : Short.BYTES);
                properties(OF_PUBLISH);
                skip(in.remaining());
            }
            case PUBACK, PUBREC, PUBREL, PUBCOMP -> {
                skip(Short.BYTES);
                reason(Set.of(REASON_STRING));
            }
            case SUBSCRIBE -> filters(true);
            case UNSUBSCRIBE -> filters(false);
            case DISCONNECT -> reason(OF_DISCONNECT);
            case PINGREQ -> {}
            default -> throw new Rejection(Reason.PROTOCOL, "unexpected " + Packets.type(first));
        }
        require(!in.hasRemaining(), Reason.MALFORMED, "a packet is longer than its fields");
    }

    private void connect() throws Rejection {
        string();
        skip(1); // the protocol's level
        int flags = in.get();
        skip(Short.BYTES);
        properties(OF_CONNECT);
        string();
        if ((flags & WILL_FLAG) != 0) {
            properties(OF_WILL);
            string();
            string();
        }
        for (int credentials = Integer.bitCount(flags & 0b1100_0000); credentials > 0; credentials--) {
            string();
        }
    }

    /** Reads a reason code and properties, of which MQTT 5 may omit the second or both. */
    private void reason(Set<Integer> allowed) throws Rejection {
        skip(version5 && in.hasRemaining() ? 1 : 0);
        if (in.hasRemaining()) {
            properties(allowed);
        }
    }

    private void filters(boolean subscribes) throws Rejection {
        skip(Short.BYTES);
        properties(subscribes ? Set.of(SUBSCRIPTION_IDENTIFIER) : Set.of());
        require(in.hasRemaining(), Reason.PROTOCOL, "SUBSCRIBE and UNSUBSCRIBE need a filter");
        while (in.hasRemaining()) {
            filter();
            int reserved = version5 ? 0b1100_0000 : 0b1111_1100;
            require(!subscribes || (in.get() & reserved) == 0, Reason.MALFORMED, "SUBSCRIBE has reserved bits set");
        }
    }

    /** Sections 4.7.1 and 4.7.3. */
    private void filter() throws Rejection {
        int start = string();
        int last = in.position() - 1;
        require(start <= last, Reason.MALFORMED, "a filter is empty");
        for (int i = start; i <= last; i++) {
            byte character = in.get(i);
            boolean beginsLevel = i == start || in.get(i - 1) == '/';
            require(
                    (character != '+' && character != '#')
                            || (beginsLevel && (i == last || (character == '+' && in.get(i + 1) == '/'))),
                    Reason.MALFORMED,
                    "in a filter, + must be a whole level and # the whole last one, as in home/+/lamp/#");
        }
    }

    /** Section 2.2.2. Every packet may have user properties, and only they may be repeated. */
    private void properties(Set<Integer> allowed) throws Rejection {
        int length = version5 ? variableInteger() : 0;
        // Decoded properties take many times their size, so megabytes of them must not reach the decoder.
        require(length <= ClientSocket.SMALL_BYTES, Reason.TOO_LARGE, MqttPublication.PROPERTY_LIMIT);
        int end = in.position() + length;
        for (long seen = 0; in.position() < end; ) {
            int id = variableInteger();
            if (id != USER_PROPERTY && !allowed.contains(id)) {
                throw new Rejection(Reason.MALFORMED, "this packet cannot have the property " + id);
            } else if (id != USER_PROPERTY && (seen & 1L << id) != 0) {
                throw new Rejection(Reason.PROTOCOL, "the property " + id + " is repeated");
            }
            seen |= 1L << id;
            value(id);
        }
        require(in.position() == end, Reason.MALFORMED, "a property exceeds the length of the properties");
    }

    private void value(int id) throws Rejection {
        switch (id) {
            case PAYLOAD_FORMAT_INDICATOR, REQUEST_PROBLEM_INFORMATION, REQUEST_RESPONSE_INFORMATION ->
                require((in.get() & ~1) == 0, Reason.PROTOCOL, "the property " + id + " must be 0 or 1");
            case RECEIVE_MAXIMUM, TOPIC_ALIAS_MAXIMUM, TOPIC_ALIAS -> skip(Short.BYTES);
            case PUBLICATION_EXPIRY_INTERVAL, SESSION_EXPIRY_INTERVAL, WILL_DELAY_INTERVAL, MAXIMUM_PACKET_SIZE ->
                skip(Integer.BYTES);
            case SUBSCRIPTION_IDENTIFIER ->
                require(variableInteger() > 0, Reason.PROTOCOL, "a subscription identifier must not be 0");
            case USER_PROPERTY -> {
                string();
                string();
            }
            default -> string();
        }
    }

    /** Section 1.5.5. Earlier versions do not demand the shortest form. */
    private int variableInteger() throws Rejection {
        int value = 0;
        for (int shift = 0; shift < ClientSocket.MAX_LENGTH_BITS; shift += 7) {
            byte digit = in.get();
            value |= (digit & 0x7F) << shift;
            if (digit >= 0) {
                require(!version5 || shift == 0 || digit > 0, Reason.MALFORMED, "a number has needless bytes");
                return value;
            }
        }
        throw new Rejection(Reason.MALFORMED, "a number has more than four bytes");
    }

    /** Skips a string or binary data, and returns where its content starts. */
    private int string() {
        return skip(Short.toUnsignedInt(in.getShort()));
    }

    private int skip(int bytes) {
        int start = in.position();
        if (bytes > in.remaining()) {
            throw new BufferUnderflowException();
        }
        in.position(start + bytes);
        return start;
    }
}
