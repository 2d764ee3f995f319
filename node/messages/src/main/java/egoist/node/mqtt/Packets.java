package egoist.node.mqtt;

import com.google.protobuf.CodedOutputStream;
import io.netty.handler.codec.mqtt.MqttConnAckMessage;
import io.netty.handler.codec.mqtt.MqttConnAckVariableHeader;
import io.netty.handler.codec.mqtt.MqttConnectReturnCode;
import io.netty.handler.codec.mqtt.MqttFixedHeader;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageIdVariableHeader;
import io.netty.handler.codec.mqtt.MqttMessageType;
import io.netty.handler.codec.mqtt.MqttProperties;
import io.netty.handler.codec.mqtt.MqttProperties.IntegerProperty;
import io.netty.handler.codec.mqtt.MqttPubReplyMessageVariableHeader;
import io.netty.handler.codec.mqtt.MqttQoS;
import io.netty.handler.codec.mqtt.MqttReasonCodeAndPropertiesVariableHeader;

/**
 * Helper methods that build the MQTT server's control packets, such as CONNACK and PUBACK, and read fields from a
 * client's packets. The packets are always built as for MQTT 5. For a client with an earlier version, Netty's encoder
 * omits the fields that the version lacks.
 */
final class Packets {
    /** Reason codes from this one on are failures. */
    static final int FAILURE = 0x80;

    private Packets() {}

    static MqttMessageType type(int firstByte) throws Rejection {
        Rejection.require(firstByte >> 4 != 0, Rejection.Reason.MALFORMED, "a packet has the type 0");
        return MqttMessageType.valueOf(firstByte >> 4);
    }

    static MqttFixedHeader header(MqttMessageType type) {
        MqttQoS flags = type == MqttMessageType.PUBREL ? MqttQoS.AT_LEAST_ONCE : MqttQoS.AT_MOST_ONCE; // MQTT-3.6.1-1
        return new MqttFixedHeader(type, false, flags, false, 0);
    }

    /** Returns a PUBACK, PUBREC, PUBREL or PUBCOMP. */
    static MqttMessage reply(MqttMessageType type, int packetId, int code) {
        return new MqttMessage(
                header(type),
                new MqttPubReplyMessageVariableHeader(packetId, (byte) code, MqttProperties.NO_PROPERTIES));
    }

    static MqttMessage connAck(int code, boolean sessionPresent, MqttProperties properties) {
        return new MqttConnAckMessage(
                header(MqttMessageType.CONNACK),
                new MqttConnAckVariableHeader(MqttConnectReturnCode.valueOf((byte) code), sessionPresent, properties));
    }

    static MqttMessage disconnect(int code, MqttProperties properties) {
        return new MqttMessage(
                header(MqttMessageType.DISCONNECT),
                new MqttReasonCodeAndPropertiesVariableHeader((byte) code, properties));
    }

    static int packetId(MqttMessage packet) {
        return ((MqttMessageIdVariableHeader) packet.variableHeader()).messageId();
    }

    static long unsigned(MqttProperties properties, int id, long absent) {
        return properties.getProperty(id) instanceof IntegerProperty found
                ? Integer.toUnsignedLong(found.value())
                : absent;
    }

    /** Returns an array that starts with a packet's type and remaining length, followed by {@code room} zeros. */
    static byte[] withFixedHeader(int type, int length, int room) {
        int digits = CodedOutputStream.computeUInt32SizeNoTag(length); // MQTT and protobuf write integers alike
        byte[] bytes = new byte[1 + digits + room];
        bytes[0] = (byte) type;
        for (int digit = 1, rest = length; digit <= digits; digit++, rest >>>= 7) {
            bytes[digit] = (byte) (digit < digits ? rest | 0x80 : rest);
        }
        return bytes;
    }
}
