package egoist.node.mqtt;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttProperties;
import io.netty.handler.codec.mqtt.MqttPublishMessage;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the shortcuts with Netty's codec. */
class PlainPacketsTest {
    private static final List<String> TOPICS = List.of("a", "home/lamp", "Küche/°C", "x".repeat(300));

    private final Random random = new Random(1);

    private static Codec codec(boolean version5) throws Rejection {
        Codec codec = new Codec();
        String connect = version5 ? "10 'MQTT' 05 02 0000 00 'a'" : "10 'MQTT' 04 02 0000 'a'";
        codec.decodeConnect(RawClient.frame(RawClient.parse(connect), 0));
        return codec;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theHeadOfAMessageIsNettys(boolean version5) throws Rejection {
        Codec codec = codec(version5);
        for (int i = 0; i < 500; i++) {
            int qos = random.nextInt(3);
            OutgoingMessage message = new OutgoingMessage(
                    TOPICS.get(random.nextInt(TOPICS.size())),
                    ByteString.copyFrom(new byte[random.nextInt(1 << random.nextInt(16))]),
                    qos,
                    random.nextBoolean(),
                    qos == 0 ? 0 : random.nextInt(1, 65_536),
                    qos > 0 && random.nextBoolean(),
                    new MqttProperties());
            assertArrayEquals(codec.runEncoder(message), PlainPackets.encodeHead(message, version5));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatItDecodesNettyDecodesAlike(boolean version5) throws Rejection {
        Codec codec = codec(version5);
        String properties = version5 ? " 00" : "";
        List<String> valid =
                List.of("30 'a/b'" + properties + " <p>", "33 'a' 0001" + properties, "34 'a' ff00 00 01", "40 0100");
        int compared = 0;
        for (String text : valid) {
            byte[] packet = RawClient.frame(RawClient.parse(text), 0);
            assertNotNull(PlainPackets.decode(packet, 2, version5), text);
            for (int at = 0; at < packet.length; at += at == 0 ? 2 : 1) { // the length has been checked before
                for (int value = 0; value < 256; value++) {
                    byte[] changed = packet.clone();
                    changed[at] = (byte) value;
                    compared += compare(changed, codec) ? 1 : 0;
                }
            }
        }
        assertTrue(compared > 1000, compared + " packets");
    }

    private static boolean compare(byte[] packet, Codec codec) throws Rejection {
        try {
            PacketSyntax.check(packet, codec.isVersion5());
        } catch (Rejection e) {
            return false;
        }
        MqttMessage plain = PlainPackets.decode(packet, 2, codec.isVersion5());
        if (plain != null) {
            assertEquals(content(codec.runDecoder(packet)), content(plain));
        }
        return plain != null;
    }

    private static List<Object> content(MqttMessage packet) throws Rejection {
        return packet instanceof MqttPublishMessage message
                ? List.of(
                        message.fixedHeader().toString(),
                        message.variableHeader().packetId(),
                        MqttPublication.of(message, 0))
                : List.of(packet.fixedHeader().messageType(), Packets.packetId(packet));
    }
}
