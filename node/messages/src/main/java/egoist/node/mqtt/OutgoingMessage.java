package egoist.node.mqtt;

import com.google.protobuf.ByteString;
import io.netty.handler.codec.mqtt.MqttProperties;

/**
 * The fields of one PUBLISH packet that the node's MQTT server is about to send to a subscribed client.
 *
 * @param packetId 0 for QoS 0
 * @param repeated whether the message was already sent on an earlier connection, which sets the DUP flag
 */
record OutgoingMessage(
        String topic,
        ByteString payload,
        int qos,
        boolean retain,
        int packetId,
        boolean repeated,
        MqttProperties properties) {}
