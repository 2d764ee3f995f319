package egoist.node.mqtt;

import egoist.node.mqtt.Rejection.Reason;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.mqtt.MqttConnectMessage;
import io.netty.handler.codec.mqtt.MqttConnectVariableHeader;
import io.netty.handler.codec.mqtt.MqttDecoder;
import io.netty.handler.codec.mqtt.MqttEncoder;
import io.netty.handler.codec.mqtt.MqttFixedHeader;
import io.netty.handler.codec.mqtt.MqttIdentifierRejectedException;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageType;
import io.netty.handler.codec.mqtt.MqttPublishMessage;
import io.netty.handler.codec.mqtt.MqttPublishVariableHeader;
import io.netty.handler.codec.mqtt.MqttQoS;
import io.netty.handler.codec.mqtt.MqttUnacceptableProtocolVersionException;
import io.netty.handler.codec.mqtt.MqttVersion;

/**
 * Decodes and encodes the MQTT packets of one connection, in the protocol version that the client's CONNECT packet
 * names. It uses Netty's MQTT codec, but only on byte arrays and on the caller's thread, so Netty never touches the
 * socket. This class is thread-safe.
 */
final class Codec {
    static final int MAX_CLIENT_ID = 256;

    /** Mosquitto's bridges add this to the protocol's level 3 or 4. */
    private static final int BRIDGE_BIT = 0x80;

    private static final UnpooledByteBufAllocator HEAP = new UnpooledByteBufAllocator(false, true);

    private final EmbeddedChannel channel;
    private byte[] encoded = {};
    private volatile boolean version5;
    private volatile boolean bridge;

    Codec() {
        channel = new EmbeddedChannel(
                new Collector(),
                MqttEncoder.INSTANCE,
                new MqttDecoder(ClientSocket.MAX_PUBLISH_BYTES, MAX_CLIENT_ID, true));
        channel.config().setAllocator(HEAP);
    }

    /** Takes the encoder's result before it reaches the channel's queue of writes. */
    private final class Collector extends ChannelOutboundHandlerAdapter {
        @Override
        public void write(ChannelHandlerContext context, Object packet, ChannelPromise promise) {
            encoded = ByteBufUtil.getBytes((ByteBuf) packet);
            ((ByteBuf) packet).release();
        }
    }

    boolean isVersion5() {
        return version5;
    }

    /** Returns whether the client is another broker, which needs No Local and Retain As Published before MQTT 5. */
    boolean isBridge() {
        return bridge;
    }

    /** Decodes the first packet. Its syntax depends on the version, so the decoder comes first. */
    synchronized MqttConnectMessage decodeConnect(byte[] bytes) throws Rejection {
        int name = headerBytes(bytes) + Short.BYTES;
        int level = name < bytes.length ? name + Byte.toUnsignedInt(bytes[name - 1]) : bytes.length;
        bridge = level < bytes.length
                && (bytes[level] == (byte) (BRIDGE_BIT | 3) || bytes[level] == (byte) (BRIDGE_BIT | 4));
        if (bridge) {
            bytes[level] &= (byte) ~BRIDGE_BIT;
        }
        MqttMessage packet = runDecoder(bytes);
        PacketSyntax.check(bytes, version5);
        return (MqttConnectMessage) packet;
    }

    /** Decodes one whole later packet. The payload of a PUBLISH shares the array. */
    MqttMessage decode(byte[] bytes) throws Rejection {
        PacketSyntax.check(bytes, version5);
        MqttMessage plain = PlainPackets.decode(bytes, headerBytes(bytes), version5);
        return plain != null ? plain : runDecoder(bytes);
    }

    synchronized MqttMessage runDecoder(byte[] bytes) throws Rejection {
        channel.pipeline().fireChannelRead(Unpooled.wrappedBuffer(bytes));
        MqttMessage packet = channel.readInbound();
        if (packet == null) {
            throw new Rejection(Reason.MALFORMED, "a packet is shorter than its fields");
        }
        if (packet.variableHeader() instanceof MqttConnectVariableHeader connect) {
            version5 = connect.version() == MqttVersion.MQTT_5.protocolLevel();
        }
        Throwable error = packet.decoderResult().cause();
        if (error instanceof MqttUnacceptableProtocolVersionException) {
            throw new Rejection(Reason.VERSION, "only MQTT 3.1, 3.1.1 and 5 are supported");
        } else if (error != null) {
            throw new Rejection(
                    error instanceof MqttIdentifierRejectedException ? Reason.CLIENT_ID : Reason.MALFORMED,
                    error.getMessage());
        }
        return packet;
    }

    synchronized byte[] encode(MqttMessage packet) {
        var unused = channel.pipeline().write(packet, channel.voidPromise());
        channel.checkException();
        return encoded;
    }

    /** Encodes a PUBACK or PUBREC. A success has the same four bytes in all versions, and needs no encoder. */
    byte[] encodeAnswer(MqttMessageType type, int packetId, int code) {
        return code == 0
                ? new byte[] {(byte) (type.value() << 4), Short.BYTES, (byte) (packetId >> Byte.SIZE), (byte) packetId}
                : encode(Packets.reply(type, packetId, code));
    }

    /** Encodes a PUBLISH up to its payload, which all subscribers share and the encoder would copy for each. */
    byte[] encodeHead(OutgoingMessage message) {
        byte[] plain = PlainPackets.encodeHead(message, version5);
        return plain != null ? plain : runEncoder(message);
    }

    byte[] runEncoder(OutgoingMessage message) {
        byte[] empty = encode(new MqttPublishMessage(
                new MqttFixedHeader(
                        MqttMessageType.PUBLISH,
                        message.repeated(),
                        MqttQoS.valueOf(message.qos()),
                        message.retain(),
                        0),
                new MqttPublishVariableHeader(message.topic(), message.packetId(), message.properties()),
                Unpooled.EMPTY_BUFFER));
        int start = headerBytes(empty);
        int fields = empty.length - start;
        byte[] head =
                Packets.withFixedHeader(empty[0], fields + message.payload().size(), fields);
        System.arraycopy(empty, start, head, head.length - fields, fields);
        return head;
    }

    private static int headerBytes(byte[] packet) {
        int bytes = 2;
        while (packet[bytes - 1] < 0) {
            bytes++;
        }
        return bytes;
    }
}
