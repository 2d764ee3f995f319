package egoist.node.mqtt;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import egoist.node.mqtt.Rejection.Reason;
import egoist.node.pubsub.Draft;
import egoist.node.pubsub.NodeTopics;
import egoist.node.stream.rule.TopicRules;
import egoist.node.wire.MqttWire.Attributes;
import io.netty.handler.codec.mqtt.MqttProperties;
import io.netty.handler.codec.mqtt.MqttProperties.BinaryProperty;
import io.netty.handler.codec.mqtt.MqttProperties.IntegerProperty;
import io.netty.handler.codec.mqtt.MqttProperties.StringProperty;
import io.netty.handler.codec.mqtt.MqttProperties.UserProperties;
import io.netty.handler.codec.mqtt.MqttProperties.UserProperty;
import io.netty.handler.codec.mqtt.MqttPublishMessage;
import java.time.Duration;

/**
 * A message that an MQTT client has published, or has registered as its last will. This record converts it into a
 * message for the overlay. It also translates the message's MQTT 5 properties, such as the content type, to and from
 * the format in which nodes pass them to each other.
 */
record MqttPublication(String topic, ByteString payload, boolean retain, Attributes attributes) {
    static final String PROPERTY_LIMIT = "the properties of a message may have at most 8 KiB";

    private static final int MAX_ATTRIBUTE_BYTES = 8 << 10;

    static MqttPublication of(MqttPublishMessage packet, long tag) throws Rejection {
        int qos = packet.fixedHeader().qosLevel().value();
        Rejection.require(
                qos > 0 || !packet.fixedHeader().isDup(),
                Reason.MALFORMED,
                "a message with QoS 0 cannot be a duplicate");
        return new MqttPublication(
                packet.variableHeader().topicName(),
                UnsafeByteOperations.unsafeWrap(packet.payload().nioBuffer()),
                packet.fixedHeader().isRetain(),
                encode(qos, tag, packet.variableHeader().properties()));
    }

    /**
     * Returns this message marked with a session's tag, so that the session's subscriptions with No Local do not
     * receive it.
     */
    MqttPublication from(long tag) {
        return new MqttPublication(
                topic, payload, retain, attributes.toBuilder().setSession(tag).build());
    }

    Draft draft(NodeTopics topics) {
        Draft draft = new Draft(topic, payload)
                .retained(retain)
                .attributes(attributes.toByteString())
                .durable(attributes.getQos() > 0 && topics.stores());
        long seconds = Integer.toUnsignedLong(attributes.getExpirySeconds());
        return seconds == 0 ? draft : draft.lifetime(Duration.ofSeconds(seconds));
    }

    /** Refuses a message that could never be published. */
    void check() throws Rejection {
        Rejection.require(attributes.getSerializedSize() <= MAX_ATTRIBUTE_BYTES, Reason.LIMIT, PROPERTY_LIMIT);
        try {
            TopicRules.checkTopic(topic);
        } catch (IllegalArgumentException e) {
            throw new Rejection(Reason.TOPIC, e.getMessage());
        }
    }

    static Attributes encode(int qos, long sessionTag, MqttProperties properties) throws Rejection {
        Attributes.Builder attributes = Attributes.newBuilder().setQos(qos).setSession(sessionTag);
        for (MqttProperties.MqttProperty<?> property : properties.listAll()) {
            Object value = property.value();
            switch (property.propertyId()) {
                case MqttProperties.PAYLOAD_FORMAT_INDICATOR -> attributes.setUtf8(value.equals(1));
                case MqttProperties.PUBLICATION_EXPIRY_INTERVAL -> attributes.setExpirySeconds((Integer) value);
                case MqttProperties.CONTENT_TYPE -> attributes.setContentType((String) value);
                case MqttProperties.RESPONSE_TOPIC -> attributes.setResponseTopic((String) value);
                case MqttProperties.CORRELATION_DATA ->
                    attributes.setCorrelationData(ByteString.copyFrom((byte[]) value));
                case MqttProperties.USER_PROPERTY ->
                    ((UserProperties) property)
                            .value()
                            .forEach(pair ->
                                    attributes.addUserProperties(pair.key).addUserProperties(pair.value));
                case MqttProperties.TOPIC_ALIAS ->
                    throw new Rejection(Reason.TOPIC_ALIAS, "topic aliases are not supported");
                default -> {} // a will's delay
            }
        }
        Attributes built = attributes.build();
        Rejection.require(
                isValid(built),
                Reason.PROTOCOL,
                "a property has a control character, or a response topic has a wildcard");
        return built;
    }

    /**
     * Reads the attributes of any member's message. Ignores invalid ones, for which clients would close their
     * connections.
     */
    static Attributes decode(ByteString bytes) {
        try {
            Attributes attributes = Attributes.parseFrom(bytes);
            return bytes.size() <= MAX_ATTRIBUTE_BYTES && isValid(attributes)
                    ? attributes
                    : Attributes.getDefaultInstance();
        } catch (InvalidProtocolBufferException e) {
            return Attributes.getDefaultInstance();
        }
    }

    private static boolean isValid(Attributes attributes) {
        String response = attributes.getResponseTopic();
        boolean valid = attributes.getQos() >= 0
                && attributes.getUserPropertiesCount() % 2 == 0
                && isText(attributes.getContentType())
                && isText(response)
                && !response.contains("+")
                && !response.contains("#");
        for (String text : attributes.getUserPropertiesList()) {
            valid &= isText(text);
        }
        return valid;
    }

    /** Returns whether a string is free of the control characters and noncharacters that a receiver may refuse. */
    private static boolean isText(String text) {
        return text.isEmpty()
                || text.codePoints()
                        .noneMatch(c ->
                                Character.isISOControl(c) || (c & 0xFFFE) == 0xFFFE || (c >= 0xFDD0 && c <= 0xFDEF));
    }

    /** Returns the properties for a subscriber, apart from the expiry, which depends on the time. */
    static MqttProperties properties(Attributes attributes, int subscriptionId) {
        MqttProperties properties = new MqttProperties();
        if (subscriptionId != 0) {
            properties.add(new IntegerProperty(MqttProperties.SUBSCRIPTION_IDENTIFIER, subscriptionId));
        }
        if (attributes.getUtf8()) {
            properties.add(new IntegerProperty(MqttProperties.PAYLOAD_FORMAT_INDICATOR, 1));
        }
        if (attributes.hasContentType()) {
            properties.add(new StringProperty(MqttProperties.CONTENT_TYPE, attributes.getContentType()));
        }
        if (attributes.hasResponseTopic()) {
            properties.add(new StringProperty(MqttProperties.RESPONSE_TOPIC, attributes.getResponseTopic()));
        }
        if (attributes.hasCorrelationData()) {
            properties.add(new BinaryProperty(
                    MqttProperties.CORRELATION_DATA,
                    attributes.getCorrelationData().toByteArray()));
        }
        for (int i = 0; i < attributes.getUserPropertiesCount(); i += 2) {
            properties.add(new UserProperty(attributes.getUserProperties(i), attributes.getUserProperties(i + 1)));
        }
        return properties;
    }
}
