package egoist.node.mqtt;

import com.google.protobuf.ByteString;
import egoist.node.wire.MqttWire.Attributes;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttPublishMessage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.List;

/** The fuzz target for the bytes of an MQTT client: their framing, the packets and their properties. */
public final class FuzzedMqtt {
    /** A client that has logged in may announce a packet of this size, for which the server reserves memory at once. */
    public static final int RESERVED_BYTES = ClientSocket.MAX_PUBLISH_BYTES;

    private static final ServerContext CONTEXT = new ServerContext("", null, null, event -> {}, () -> 0, () -> 0, 0);

    private FuzzedMqtt() {}

    /** Returns valid conversations of MQTT 5, and of a bridge with 3.1.1. */
    public static List<byte[]> good() {
        return List.of(
                conversation(
                        "10 'MQTT' 05 c4 0000 0f 210005 1100000009 1701 2700001000 'a' 07 1800000001 0101 'w' 'gone' 'u' 'p'",
                        "82 0001 020b01 'home/+' 01 'a/#' 2e",
                        "35 'x' 0002 1a 03 'a' 26 'k' 'v' 0200000005 08 'r' 09 'c' 0101 <p>",
                        "62 0002",
                        "50 0001 80 04 1f 'r'",
                        "a2 0003 00 'home/+'",
                        "e0 04 05 1100000000"),
                conversation(
                        "10 'MQTT' 84 c2 003c 'b' 'u' 'p'", "82 0001 '#' 01", "30 't' <p>", "40 0001", "c0", "e0"));
    }

    private static byte[] conversation(String... packets) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (String packet : packets) {
            bytes.writeBytes(RawClient.frame(RawClient.parse(packet), 0));
        }
        return bytes.toByteArray();
    }

    /** Reads a connection as the server does, and returns the number of packets if it ends after one of them. */
    public static int read(byte[] bytes) throws IOException {
        ClientSocket socket = new ClientSocket(new Recorded(bytes), CONTEXT, () -> {}, cause -> {});
        Codec codec = new Codec();
        int packets = 0;
        try {
            ConnectRequest.read(socket, codec, password -> true);
            for (packets++; ; packets++) {
                if (codec.decode(socket.read()) instanceof MqttPublishMessage message) {
                    forward(MqttPublication.of(message, 1), codec);
                }
            }
        } catch (EOFException e) {
            return packets;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        } finally {
            socket.input.release();
            socket.close();
        }
    }

    /** An accepted message must reach a subscriber as a valid packet with the same content. */
    private static void forward(MqttPublication message, Codec codec) throws Rejection {
        message.check();
        Attributes carried = MqttPublication.decode(message.attributes().toByteString());
        byte[] head = codec.encodeHead(new OutgoingMessage(
                message.topic(),
                message.payload(),
                carried.getQos(),
                message.retain(),
                1,
                false,
                MqttPublication.properties(carried, 0)));
        try {
            MqttMessage packet = codec.decode(
                    ByteString.copyFrom(head).concat(message.payload()).toByteArray());
            MqttPublication sent = MqttPublication.of((MqttPublishMessage) packet, 1);
            Attributes expected =
                    message.attributes().toBuilder().clearExpirySeconds().build();
            if (!sent.equals(new MqttPublication(message.topic(), message.payload(), message.retain(), expected))) {
                throw new AssertionError(message + " became " + sent);
            }
        } catch (Rejection e) {
            throw new AssertionError(message + " became invalid", e);
        }
    }

    /** A socket that never touches the network. */
    private static final class Recorded extends Socket {
        private final InputStream in;

        private Recorded(byte[] bytes) {
            this.in = new ByteArrayInputStream(bytes);
        }

        @Override
        public InputStream getInputStream() {
            return in;
        }

        @Override
        public OutputStream getOutputStream() {
            return OutputStream.nullOutputStream();
        }

        @Override
        public void setTcpNoDelay(boolean on) {}

        @Override
        public void setKeepAlive(boolean on) {}
    }
}
