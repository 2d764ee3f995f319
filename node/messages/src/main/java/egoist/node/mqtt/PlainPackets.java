package egoist.node.mqtt;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.mqtt.MqttFixedHeader;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageType;
import io.netty.handler.codec.mqtt.MqttPublishMessage;
import io.netty.handler.codec.mqtt.MqttPublishVariableHeader;
import io.netty.handler.codec.mqtt.MqttQoS;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A fast path for the MQTT packets that make up nearly all traffic. It decodes and encodes a PUBLISH without
 * properties, and decodes a PUBACK without a reason code. Netty's codec, which handles the other packets, takes several
 * times as long for these two, and much longer to warm up.
 */
final class PlainPackets {
    private static final int PUBACK = MqttMessageType.PUBACK.value() << 4;
    private static final int PUBLISH = MqttMessageType.PUBLISH.value() << 4;
    private static final int TYPE = 0xF0;
    private static final int DUPLICATE = 0b1000;
    private static final int RETAIN = 0b1;

    private PlainPackets() {}

    /**
     * Decodes a packet that has passed {@link PacketSyntax}. Returns null for one that is not plain, or may be invalid.
     *
     * @param start the index after the fixed header
     */
    static @Nullable MqttMessage decode(byte[] bytes, int start, boolean version5) {
        if (bytes[0] == PUBACK && bytes.length == start + Short.BYTES && number(bytes, start) != 0) {
            return Packets.reply(MqttMessageType.PUBACK, number(bytes, start), 0);
        }
        int qos = bytes[0] >> 1 & 3;
        if ((bytes[0] & (TYPE | DUPLICATE)) != PUBLISH || qos == 3) {
            return null;
        }
        int topic = start + Short.BYTES;
        int topicEnd = topic + number(bytes, start);
        int packetId = qos == 0 ? -1 : number(bytes, topicEnd);
        int properties = qos == 0 ? topicEnd : topicEnd + Short.BYTES;
        if (!isPlainTopic(bytes, topic, topicEnd) || packetId == 0 || (version5 && bytes[properties] != 0)) {
            return null;
        }
        int payload = version5 ? properties + 1 : properties;
        return new MqttPublishMessage(
                new MqttFixedHeader(
                        MqttMessageType.PUBLISH,
                        false,
                        MqttQoS.valueOf(qos),
                        (bytes[0] & RETAIN) != 0,
                        bytes.length - start),
                new MqttPublishVariableHeader(
                        new String(bytes, topic, topicEnd - topic, StandardCharsets.US_ASCII), packetId),
                Unpooled.wrappedBuffer(bytes, payload, bytes.length - payload));
    }

    private static int number(byte[] bytes, int at) {
        return Byte.toUnsignedInt(bytes[at]) << Byte.SIZE | Byte.toUnsignedInt(bytes[at + 1]);
    }

    /** Returns whether a topic is ASCII, without control characters and wildcards. */
    private static boolean isPlainTopic(byte[] bytes, int from, int to) {
        for (int i = from; i < to; i++) {
            if (bytes[i] < ' ' || bytes[i] == Byte.MAX_VALUE || bytes[i] == '+' || bytes[i] == '#') {
                return false;
            }
        }
        return from < to;
    }

    /** Encodes a PUBLISH up to its payload. Returns null if it has properties that the client would get. */
    static byte @Nullable [] encodeHead(OutgoingMessage message, boolean version5) {
        if (version5 && !message.properties().isEmpty()) {
            return null;
        }
        byte[] topic = message.topic().getBytes(StandardCharsets.UTF_8);
        int fields = Short.BYTES + topic.length + (message.qos() == 0 ? 0 : Short.BYTES) + (version5 ? 1 : 0);
        int flags = (message.repeated() ? DUPLICATE : 0) | message.qos() << 1 | (message.retain() ? RETAIN : 0);
        byte[] head = Packets.withFixedHeader(
                PUBLISH | flags, fields + message.payload().size(), fields);
        int at = put(topic.length, head, head.length - fields);
        System.arraycopy(topic, 0, head, at, topic.length);
        if (message.qos() > 0) {
            put(message.packetId(), head, at + topic.length);
        }
        return head;
    }

    private static int put(int number, byte[] into, int at) {
        into[at] = (byte) (number >> Byte.SIZE);
        into[at + 1] = (byte) number;
        return at + Short.BYTES;
    }
}
