package egoist.node.mqtt;

import static egoist.node.mqtt.Rejection.require;

import com.google.protobuf.ByteString;
import egoist.node.mqtt.Rejection.Reason;
import io.netty.handler.codec.mqtt.MqttConnectMessage;
import io.netty.handler.codec.mqtt.MqttConnectPayload;
import io.netty.handler.codec.mqtt.MqttConnectVariableHeader;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttProperties;
import io.netty.handler.codec.mqtt.MqttProperties.IntegerProperty;
import io.netty.handler.codec.mqtt.MqttProperties.StringProperty;
import io.netty.handler.codec.mqtt.MqttVersion;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The contents of an MQTT client's CONNECT packet, after the server has validated the packet and checked the password.
 * The options of MQTT 3 clients are converted to their equivalents in MQTT 5, so that the rest of the server can treat
 * all versions alike.
 *
 * @param bridge whether the client has declared itself a bridge, as mosquitto does before MQTT 5
 * @param clientId empty if the server is to choose one
 * @param keepAliveSeconds 0 for none
 * @param expirySeconds how long the client wants its session to outlast the connection
 * @param window the number of unacknowledged messages that the client may be sent
 * @param maxPacketBytes the size of the largest packet that the client accepts
 */
record ConnectRequest(
        int version,
        boolean bridge,
        String clientId,
        boolean cleanStart,
        int keepAliveSeconds,
        long expirySeconds,
        int window,
        long maxPacketBytes,
        @Nullable MqttPublication will,
        long willDelaySeconds) {
    /** The maximum number of unacknowledged messages to one client. */
    static final int MAX_WINDOW = 128;

    static ConnectRequest read(ClientSocket socket, Codec codec, Predicate<byte[]> password)
            throws IOException, InterruptedException {
        MqttConnectMessage packet = codec.decodeConnect(socket.readConnect());
        MqttConnectVariableHeader header = packet.variableHeader();
        MqttConnectPayload payload = packet.payload();
        MqttProperties properties = header.properties();
        boolean version5 = header.version() == MqttVersion.MQTT_5.protocolLevel();
        require(
                header.isWillFlag()
                        ? header.willQos() <= 2 && payload.willTopic() != null
                        : header.willQos() == 0 && !header.isWillRetain(),
                Reason.MALFORMED,
                "CONNECT has an invalid will");
        require(
                version5 || header.hasUserName() || !header.hasPassword(),
                Reason.MALFORMED,
                "a password needs a user name; any name will do");
        require(
                properties.getProperty(MqttProperties.AUTHENTICATION_METHOD) == null,
                Reason.AUTHENTICATION_METHOD,
                "only passwords are supported");
        require(
                properties.getProperty(MqttProperties.AUTHENTICATION_DATA) == null,
                Reason.PROTOCOL,
                "authentication data need a method");
        require(
                header.hasPassword() && password.test(payload.passwordInBytes()),
                Reason.PASSWORD,
                "the password must be the node's MQTT token; 'egoist node status' names its file");
        String id = payload.clientIdentifier();
        require(
                id.length() <= Codec.MAX_CLIENT_ID,
                Reason.CLIENT_ID,
                "a client id has at most " + Codec.MAX_CLIENT_ID + " characters");
        require(
                version5 || header.isCleanSession() || !id.isEmpty(),
                Reason.CLIENT_ID,
                "a persistent session needs a client id");
        long window = Packets.unsigned(properties, MqttProperties.RECEIVE_MAXIMUM, MAX_WINDOW);
        long maxPacket = Packets.unsigned(properties, MqttProperties.MAXIMUM_PACKET_SIZE, Long.MAX_VALUE);
        require(window > 0 && maxPacket > 0, Reason.PROTOCOL, "Receive Maximum and Maximum Packet Size must not be 0");
        return new ConnectRequest(
                header.version(),
                codec.isBridge(),
                id,
                header.isCleanSession(),
                header.keepAliveTimeSeconds(),
                Packets.unsigned(
                        properties,
                        MqttProperties.SESSION_EXPIRY_INTERVAL,
                        version5 || header.isCleanSession() ? 0 : Long.MAX_VALUE),
                (int) Math.min(MAX_WINDOW, window),
                maxPacket,
                header.isWillFlag() && !SystemTopics.isBridgeState(payload.willTopic()) ? will(header, payload) : null,
                Packets.unsigned(payload.willProperties(), MqttProperties.WILL_DELAY_INTERVAL, 0));
    }

    private static MqttPublication will(MqttConnectVariableHeader header, MqttConnectPayload payload) throws Rejection {
        MqttPublication will = new MqttPublication(
                payload.willTopic(),
                ByteString.copyFrom(payload.willMessageInBytes()),
                header.isWillRetain(),
                MqttPublication.encode(header.willQos(), 0, payload.willProperties()));
        will.check();
        return will;
    }

    /** Returns the CONNACK that accepts the client, and states the server's limits. */
    MqttMessage accept(String assignedId, boolean resumed, Duration maxExpiry) {
        MqttProperties limits = new MqttProperties();
        limits.add(new IntegerProperty(MqttProperties.RECEIVE_MAXIMUM, Sender.MAX_UNACKNOWLEDGED));
        limits.add(new IntegerProperty(MqttProperties.MAXIMUM_PACKET_SIZE, ClientSocket.MAX_PUBLISH_BYTES));
        limits.add(new IntegerProperty(MqttProperties.SHARED_SUBSCRIPTION_AVAILABLE, 0));
        if (expirySeconds > maxExpiry.toSeconds()) {
            limits.add(new IntegerProperty(MqttProperties.SESSION_EXPIRY_INTERVAL, (int) maxExpiry.toSeconds()));
        }
        if (clientId.isEmpty()) {
            limits.add(new StringProperty(MqttProperties.ASSIGNED_CLIENT_IDENTIFIER, assignedId));
        }
        return Packets.connAck(0, resumed && version != MqttVersion.MQTT_3_1.protocolLevel(), limits);
    }
}
