package egoist.node.mqtt;

import com.google.protobuf.ByteString;
import egoist.node.mqtt.Rejection.Reason;
import egoist.node.pubsub.Draft;
import egoist.node.wire.MqttWire.FilterNote;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageIdVariableHeader;
import io.netty.handler.codec.mqtt.MqttMessageType;
import io.netty.handler.codec.mqtt.MqttProperties;
import io.netty.handler.codec.mqtt.MqttPubReplyMessageVariableHeader;
import io.netty.handler.codec.mqtt.MqttPublishMessage;
import io.netty.handler.codec.mqtt.MqttQoS;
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
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Handles the packets that an MQTT client sends between CONNECT and DISCONNECT, such as PUBLISH, SUBSCRIBE and
 * acknowledgements. It passes published messages to the overlay, updates the client's session, and queues the replies.
 * It runs on the thread that reads the client's connection.
 */
final class PacketHandler {
    private final ServerContext context;
    private final Sessions sessions;
    private final ConnectRequest request;
    private final MqttSession session;
    private final ClientSocket socket;
    private final Sender sender;
    private final boolean version5;

    /** Whether a message could not be stored. Before MQTT 5, the client then repeats it and all later ones. */
    private final AtomicBoolean failed = new AtomicBoolean();

    PacketHandler(
            ServerContext context,
            Sessions sessions,
            ConnectRequest request,
            MqttSession session,
            ClientSocket socket,
            Sender sender) {
        this.context = context;
        this.sessions = sessions;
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
                session.published.release(Packets.packetId(packet));
                sender.reply(Packets.reply(MqttMessageType.PUBCOMP, Packets.packetId(packet), 0));
            }
            case SUBSCRIBE -> subscribe((MqttSubscribeMessage) packet);
            case UNSUBSCRIBE -> unsubscribe((MqttUnsubscribeMessage) packet);
            case PINGREQ -> sender.reply(MqttMessage.PINGRESP);
            default -> throw new IllegalArgumentException("PacketSyntax has let pass " + packet.fixedHeader());
        }
    }

    private void publish(MqttPublishMessage packet) throws Rejection, InterruptedException {
        // A message with a tag takes twice as long to forward, so it has one only if it can meet a filter with No
        // Local.
        boolean kept = packet.fixedHeader().isRetain() || packet.fixedHeader().qosLevel() != MqttQoS.AT_MOST_ONCE;
        MqttPublication message = MqttPublication.of(packet, kept || session.usesNoLocal() ? session.tag() : 0);
        int qos = message.attributes().getQos();
        int packetId = packet.variableHeader().packetId();
        if (qos == 0) {
            var unused = submit(message, message.draft(context.topics));
            return;
        }
        ByteString digest = qos == 2 ? PublishedIds.digest(message) : ByteString.EMPTY;
        CompletableFuture<Integer> code = session.published.earlierAttempt(
                packetId, qos, packet.fixedHeader().isDup(), digest);
        boolean confirm = context.settings.confirm();
        if (confirm || (code != null && !code.isDone())) {
            sender.start(session, request.maxPacketBytes()); // the reader must not wait for a neighbour
        }
        if (code == null) {
            code = publish(message, packetId, digest, confirm);
            session.published.add(packetId, qos, digest, code);
        }
        sender.acknowledge(
                qos == 1 ? MqttMessageType.PUBACK : MqttMessageType.PUBREC, packetId, code, session.published);
    }

    /** Returns the reason code of a message with QoS 1 or 2, which is complete when it may be sent. */
    private CompletableFuture<Integer> publish(
            MqttPublication message, int packetId, ByteString digest, boolean confirm)
            throws Rejection, InterruptedException {
        Draft draft = session.published.note(
                message.draft(context.topics).confirmed(confirm),
                packetId,
                message.attributes().getQos(),
                digest);
        long position = confirm ? context.topics.position() : 0;
        CompletableFuture<Void> stored;
        try {
            stored = submit(message, version5 ? draft : draft.series(failed));
        } catch (Rejection e) {
            if (!version5 || e.reason() == Reason.STOPPING) {
                throw e;
            }
            return CompletableFuture.completedFuture(refuse(e));
        }
        CompletableFuture<Integer> code = stored.handle((done, failure) -> failure == null
                ? 0
                : refuse(new Rejection(
                        cause(failure) instanceof Draft.StoreFull ? Reason.LIMIT : Reason.NOT_STORED,
                        cause(failure).getMessage())));
        if (!confirm || SystemTopics.isBridgeState(message.topic())) {
            return code;
        }
        CompletableFuture<Integer> confirmed =
                context.topics.confirmation(position).thenApply(yes -> yes ? 0 : unconfirmed());
        return code.thenCompose(result -> result == 0 ? confirmed : code);
    }

    /** A stored message reaches the members later even without a confirmation, so the client must not repeat it. */
    private int unconfirmed() {
        if (!context.topics.stores()) {
            return Sender.NO_ANSWER;
        }
        context.warn(
                "unconfirmed",
                session.clientId(),
                "no neighbour has confirmed receiving a message; it is only on this disk");
        return 0;
    }

    private static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    private CompletableFuture<Void> submit(MqttPublication message, Draft draft)
            throws Rejection, InterruptedException {
        return SystemTopics.isBridgeState(message.topic())
                ? CompletableFuture.completedFuture(null)
                : socket.input.awaitNode(() -> context.publish(message, draft));
    }

    /** Returns the reason code. A refusal that no acknowledgement can express ends the connection (MQTT-3.3.5-2). */
    private int refuse(Rejection cause) {
        context.reject(session.clientId(), cause);
        return version5 ? cause.reason().code : Sender.NO_ANSWER;
    }

    private void received(MqttPubReplyMessageVariableHeader pubRec) {
        if (Byte.toUnsignedInt(pubRec.reasonCode()) >= Packets.FAILURE) {
            session.acknowledged(pubRec.messageId());
        } else {
            session.received(pubRec.messageId());
            sender.reply(Packets.reply(MqttMessageType.PUBREL, pubRec.messageId(), 0));
        }
    }

    private void subscribe(MqttSubscribeMessage packet) throws Rejection, InterruptedException {
        List<MqttTopicSubscription> wanted = packet.payload().topicSubscriptions();
        int id = (int) Packets.unsigned(
                packet.idAndPropertiesVariableHeader().properties(), MqttProperties.SUBSCRIPTION_IDENTIFIER, 0);
        requireRoomForCodes(wanted.size());
        List<Integer> codes = new ArrayList<>();
        sender.start(session, request.maxPacketBytes());
        if (!session.usesNoLocal() && wanted.stream().anyMatch(one -> isNoLocal(one.option()))) {
            // The client's messages without a tag may still wait behind a durable one.
            var unused = socket.input.awaitNode(() -> {
                context.topics.awaitRelease();
                return session;
            });
        }
        int refusal = takePlace();
        synchronized (session) { // holds back retained messages until the SUBACK is queued
            for (MqttTopicSubscription one : wanted) {
                codes.add(refusal != 0 ? refusal : subscribe(one.topicFilter(), one.option(), id));
            }
            sender.reply(new MqttSubAckMessage(
                    Packets.header(MqttMessageType.SUBACK),
                    MqttMessageIdVariableHeader.from(Packets.packetId(packet)),
                    new MqttSubAckPayload(codes)));
        }
    }

    /** Returns 0, or the code for all filters of a SUBSCRIBE if the limit on sessions is reached. */
    private int takePlace() {
        try {
            sessions.requirePlace(session);
            return 0;
        } catch (Rejection e) {
            return refuseFilter(e);
        }
    }

    private int refuseFilter(Rejection cause) {
        context.reject(session.clientId(), cause);
        return version5 ? cause.reason().code : Packets.FAILURE;
    }

    /** Refuses a request whose reply would exceed the client's Maximum Packet Size (MQTT 5, statement 3.1.2-24). */
    private void requireRoomForCodes(int count) throws Rejection {
        int length = Short.BYTES + 1 + count; // the packet id and no properties
        Rejection.require(
                Packets.withFixedHeader(0, length, 0).length + length <= request.maxPacketBytes(),
                Reason.TOO_LARGE,
                "the answer for so many filters exceeds the client's Maximum Packet Size");
    }

    private boolean isNoLocal(MqttSubscriptionOption option) {
        return option.isNoLocal() || request.bridge();
    }

    private int subscribe(String filter, MqttSubscriptionOption option, int id) {
        int qos = option.qos().value();
        try {
            FilterNote options = FilterNote.newBuilder()
                    .setQos(qos)
                    .setNoLocal(isNoLocal(option))
                    .setRetainAsPublished(option.isRetainAsPublished() || request.bridge())
                    .setSubscriptionId(id)
                    .build();
            session.subscribe(filter, options, option.retainHandling());
            return qos;
        } catch (Rejection e) {
            return refuseFilter(e);
        }
    }

    private void unsubscribe(MqttUnsubscribeMessage packet) throws Rejection {
        requireRoomForCodes(packet.payload().topics().size());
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
