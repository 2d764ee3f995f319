package egoist.node.mqtt.internal;

import egoist.node.mqtt.internal.Rejection.Reason;
import egoist.node.mqtt.internal.SessionFilters.Options;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageIdVariableHeader;
import io.netty.handler.codec.mqtt.MqttMessageType;
import io.netty.handler.codec.mqtt.MqttProperties;
import io.netty.handler.codec.mqtt.MqttPubReplyMessageVariableHeader;
import io.netty.handler.codec.mqtt.MqttPublishMessage;
import io.netty.handler.codec.mqtt.MqttReasonCodes.UnsubAck;
import io.netty.handler.codec.mqtt.MqttSubAckMessage;
import io.netty.handler.codec.mqtt.MqttSubAckPayload;
import io.netty.handler.codec.mqtt.MqttSubscribeMessage;
import io.netty.handler.codec.mqtt.MqttSubscriptionOption;
import io.netty.handler.codec.mqtt.MqttTopicSubscription;
import io.netty.handler.codec.mqtt.MqttUnsubAckMessage;
import io.netty.handler.codec.mqtt.MqttUnsubAckPayload;
import io.netty.handler.codec.mqtt.MqttUnsubscribeMessage;
import io.netty.handler.codec.mqtt.MqttVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Acts on the packets between CONNECT and DISCONNECT, on the connection's reading thread. */
final class PacketHandler {
    private final ServerContext context;
    private final ConnectRequest request;
    private final Session session;
    private final ClientSocket socket;
    private final Sender sender;
    private final boolean version5;

    PacketHandler(ServerContext context, ConnectRequest request, Session session, ClientSocket socket, Sender sender) {
        this.context = context;
        this.request = request;
        this.session = session;
        this.socket = socket;
        this.sender = sender;
        this.version5 = request.version() == MqttVersion.MQTT_5.protocolLevel();
    }

    void handle(MqttMessage packet) throws Rejection, InterruptedException {
        switch (packet.fixedHeader().messageType()) {
            case PUBLISH -> publish((MqttPublishMessage) packet);
            case PUBACK, PUBCOMP -> session.acknowledged(Packets.packetId(packet));
            case PUBREC -> received((MqttPubReplyMessageVariableHeader) packet.variableHeader());
            case PUBREL -> {
                session.published().remove(Packets.packetId(packet));
                sender.reply(Packets.reply(MqttMessageType.PUBCOMP, Packets.packetId(packet), 0));
            }
            case SUBSCRIBE -> subscribe((MqttSubscribeMessage) packet);
            case UNSUBSCRIBE -> unsubscribe((MqttUnsubscribeMessage) packet);
            case PINGREQ -> sender.reply(MqttMessage.PINGRESP);
            default -> throw new IllegalArgumentException("PacketSyntax has let pass " + packet.fixedHeader());
        }
    }

    private void publish(MqttPublishMessage packet) throws Rejection, InterruptedException {
        int qos = packet.fixedHeader().qosLevel().value();
        int packetId = packet.variableHeader().packetId();
        Publication message = Publication.of(packet, session.tag());
        if (qos == 0) {
            publish(message, qos);
        } else {
            publishAndAcknowledge(message, qos, packetId);
        }
    }

    private void publishAndAcknowledge(Publication message, int qos, int packetId)
            throws Rejection, InterruptedException {
        MqttMessageType reply = qos == 1 ? MqttMessageType.PUBACK : MqttMessageType.PUBREC;
        PublishedIds published = session.published();
        if (qos == 2 && published.contains(packetId)) {
            sender.acknowledge(Packets.reply(reply, packetId, 0), published.confirmation(packetId));
            return;
        }
        boolean confirm = context.settings.confirm();
        if (confirm) {
            sender.start(session, request.maxPacketBytes());
        }
        long position = confirm ? context.topics.position() : 0;
        int code = publish(message, qos);
        CompletableFuture<Boolean> confirmation = confirm && code == 0 ? context.topics.confirmation(position) : null;
        if (qos == 2 && code == 0) {
            published.add(packetId, confirmation);
        }
        sender.acknowledge(Packets.reply(reply, packetId, code), confirmation);
    }

    /** Returns the reason code. A refusal that no acknowledgement can express ends the connection (MQTT-3.3.5-2). */
    private int publish(Publication message, int qos) throws Rejection, InterruptedException {
        try {
            if (!SystemTopics.isBridgeState(message.topic())) {
                socket.input.awaitNode(() -> context.publish(message));
            }
            return 0;
        } catch (Rejection e) {
            if (!version5 || qos == 0 || e.reason() == Reason.STOPPING) {
                throw e;
            }
            context.reject(session.clientId(), e);
            return e.reason().code;
        }
    }

    private void received(MqttPubReplyMessageVariableHeader pubRec) {
        if (Byte.toUnsignedInt(pubRec.reasonCode()) >= Packets.FAILURE) {
            session.acknowledged(pubRec.messageId());
        } else {
            session.received(pubRec.messageId());
            sender.reply(Packets.reply(MqttMessageType.PUBREL, pubRec.messageId(), 0));
        }
    }

    private void subscribe(MqttSubscribeMessage packet) throws Rejection {
        List<MqttTopicSubscription> wanted = packet.payload().topicSubscriptions();
        int id = (int) Packets.unsigned(
                packet.idAndPropertiesVariableHeader().properties(), MqttProperties.SUBSCRIPTION_IDENTIFIER, 0);
        List<Integer> codes = new ArrayList<>();
        sender.start(session, request.maxPacketBytes());
        synchronized (session) { // holds back retained messages until the SUBACK is queued
            for (MqttTopicSubscription one : wanted) {
                codes.add(subscribe(one.topicFilter(), one.option(), id));
            }
            sender.reply(new MqttSubAckMessage(
                    Packets.header(MqttMessageType.SUBACK),
                    MqttMessageIdVariableHeader.from(Packets.packetId(packet)),
                    new MqttSubAckPayload(codes)));
        }
    }

    private int subscribe(String filter, MqttSubscriptionOption option, int id) {
        int qos = option.qos().value();
        try {
            session.subscribe(
                    filter,
                    new Options(
                            qos,
                            option.isNoLocal() || request.bridge(),
                            option.isRetainAsPublished() || request.bridge(),
                            id),
                    option.retainHandling());
            return qos;
        } catch (Rejection e) {
            context.reject(session.clientId(), e);
            return version5 ? e.reason().code : Packets.FAILURE;
        }
    }

    private void unsubscribe(MqttUnsubscribeMessage packet) {
        List<Short> codes = new ArrayList<>();
        for (String filter : packet.payload().topics()) {
            codes.add((short)
                    (session.unsubscribe(filter) ? UnsubAck.SUCCESS : UnsubAck.NO_SUBSCRIPTION_EXISTED).byteValue());
        }
        sender.reply(new MqttUnsubAckMessage(
                Packets.header(MqttMessageType.UNSUBACK),
                MqttMessageIdVariableHeader.from(Packets.packetId(packet)),
                new MqttUnsubAckPayload(version5 ? codes : List.of())));
    }
}
