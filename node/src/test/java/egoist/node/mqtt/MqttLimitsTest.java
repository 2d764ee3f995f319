package egoist.node.mqtt;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.rig.Await;
import egoist.node.rig.Effort;
import egoist.node.topic.Topics;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients that break the protocol or a limit are closed, and the others carry on. */
@Tag("slow")
class MqttLimitsTest extends OneServer {
    @Test
    void refusesAConnectWithItsReturnCode() throws Exception {
        Map<String, String> replies = Map.of(
                "10 'MQTT' 06 c2 0000 'a' 'u' 'secret'", "20 00 01",
                "10 'MQTT' 04 c0 0000 '' 'u' 'secret'", "20 00 02",
                "10 'MQTT' 04 c2 0000 'a' 'u' 'wrong'", "20 00 04",
                "10 'MQTT' 04 02 0000 'a'", "20 00 04",
                "10 'MQTT' 05 46 0000 00 'a' 00 '$SYS/x' 'will' 'secret'", "20 00 90",
                "10 'MQTT' 05 42 0000 0a 1100000001 1100000002 'a' 'secret'", "20 00 82",
                "10 'MQTT' 05 42 0000 02 1702 'a' 'secret'", "20 00 82",
                "10 'MQTT' 05 42 0000 04 16 'x' 'a' 'secret'", "20 00 82",
                "10 'MQTT' 05 42 0000 00 'a' 'wrong'", "20 00 86",
                "10 'MQTT' 05 42 0000 04 15 'x' 'a' 'secret'", "20 00 8c");
        RawClient bystander = rig.connect("a");
        for (var reply : replies.entrySet()) {
            RawClient client = rig.open().send(reply.getKey(), "30 't' <ignored>");
            client.expectStart(reply.getValue());
            client.expectClosed();
        }
        bystander.ping();
        assertEquals(0, rig.server.status().received());
    }

    @Test
    void closesMalformedClients() throws Exception {
        RawClient bystander = rig.connect("bystander").subscribe("t", 0);
        for (String first : List.of(
                "c0",
                "10",
                "11 'MQTT' 04 02 0000 'a'",
                "10 'MQTT' 04 03 0000 'a'",
                "10 'MQTT' 04 22 0000 'a'",
                "10 'MQTT' 04 c6 0000 'a' '$SYS/x' 'will' 'u' 'secret'",
                "10 'MQTT' 04 42 0000 'a' 'secret'")) {
            rig.open().send(first).expectClosed();
        }
        for (String start : List.of("<GET / HTTP/1.1>", "160301", "10 ffffffff", "10 ffff7f")) {
            rig.open().write(RawClient.parse(start)).expectClosed();
        }
        for (String packet : List.of(
                "00",
                "f0",
                "d0",
                "c1",
                "c0 00",
                "c0 c000",
                "20 0000",
                "10 'MQTT' 04 02 0000 'a'",
                "36 't' 0001",
                "38 't'",
                "32 't' 0000",
                "30 ''",
                "30 't/#'",
                "30 '$SYS/x'",
                "30 0005 74",
                "30 0001 ff",
                "30 0001 00",
                "30 0003 eda080",
                "60 0001",
                "80 0001 't' 00",
                "82 0001",
                "82 0001 't' 03",
                "82 0001 't' 04",
                "82 0001 't' 40",
                "82 0001 '' 00",
                "82 0001 't/#/x' 00",
                "82 0001 't+' 00",
                "40 0001 00",
                "e0 00 00",
                "a2 0001 't/#/x'",
                "a2 0001")) {
            assertDoesNotThrow(rig.connect("").send(packet, "c0")::expectClosed, packet);
        }
        rig.connect5("", "00")
                .write(RawClient.frame(RawClient.parse("30 't' 00"), 8 << 20))
                .expectStart("e0 95");
        rig.connect5("", "00")
                .write(RawClient.frame(RawClient.parse("30 't' 818001"), 16_385))
                .expectStart("e0 95");
        bystander.send("30 't' <a>").expect("30 't' <a>");
    }

    @Test
    void explainsWhatMqtt5Forbids() throws Exception {
        Map<String, String> codes = Map.of(
                "30 't' 08 03 'a' 03 'b'", "82",
                "30 't' 02 0102", "82",
                "30 't' 05 1800000001", "81",
                "30 't' 02 0b01", "81",
                "30 't' 03 03 'a'", "81",
                "30 't' 8000", "81",
                "82 0001 04 0b01 0b02 't' 00", "82",
                "82 0001 02 0b00 't' 00", "82",
                "40 0001 00 05 1100000001", "81",
                "f0", "82");
        for (var code : codes.entrySet()) {
            rig.connect5("", "00").send(code.getKey()).expectStart("e0" + code.getValue());
        }
        rig.connect5("", "00").write(RawClient.parse("c0 8000")).expectStart("e0 81");
        rig.connect("").write(RawClient.parse("c0 8000")).expect("d0");
        rig.open().send("10 'MQTT' 05 42 0000 04 03 'x' 'a' 'secret'").expectStart("20 00 81");
    }

    /** The rig fails the test if any thread has ended with an exception. */
    @Test
    void survivesDamagedPackets() throws Exception {
        List<String> conversation = List.of(
                "10 'MQTT' 05 44 0000 03 210005 '' 05 1800000001 'w' 'gone' 'secret'",
                "82 0001 020b01 'home/+' 01",
                "34 'x' 0002 0b 03 'a' 26 'k' 'v' <p>",
                "62 0002",
                "50 0001 00 00",
                "a2 0003 00 'home/+'",
                "e0 00 05 1100000000");
        Random random = new Random(1);
        for (int round = 0; round < Effort.cases(50, 10_000); round++) {
            List<byte[]> packets = conversation.stream().map(RawClient::parse).toList();
            byte[] damaged = packets.get(random.nextInt(packets.size()));
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt(random.nextBoolean() ? 48 : 256);
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            packets.forEach(packet -> bytes.writeBytes(RawClient.frame(packet, 0)));
            try (Socket client = new Socket(InetAddress.getLoopbackAddress(), rig.port())) {
                bytes.writeTo(client.getOutputStream());
                drain(client);
            }
        }
        rig.awaitClients(0);
    }

    private static void drain(Socket client) throws IOException {
        try {
            client.shutdownOutput();
            client.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (SocketException e) {
            // The server has closed first.
        }
    }

    @Test
    void closesClientsThatFallSilentBeforeConnectOrInsideAPacket() throws Exception {
        RawClient silent = rig.open();
        RawClient idle = rig.connect("idle");
        RawClient halfway =
                rig.connect("halfway").write(RawClient.parse("c000 300a00")).expect("d0");
        rig.advance(Duration.ofSeconds(31));
        silent.expectClosed();
        halfway.expectClosed();
        idle.ping();
    }

    @Test
    void takesTheMemoryOfAStalledPacketForAnotherClient() throws Exception {
        rig.connect("").write(RawClient.parse("c000 30 80808002")).expect("d0");
        rig.connect("").write(RawClient.parse("c000 30 80808002")).expect("d0");
        RawClient other = rig.connect("other").write(RawClient.frame(RawClient.parse("32 'x' 0001"), 40_000));
        Await.until("a wait for memory", rig.context.inputMemory::isAwaited, rig.server::status);
        rig.advance(Duration.ofSeconds(4));
        other.expect("40 0001");
    }

    /** The clock stands still, so no stalled client is closed to make room. */
    @Test
    void clientsThatStallInTheSameMessageDelayNobody() throws Exception {
        for (int i = 0; i < 4; i++) {
            rig.connect("").subscribe("t", 0);
        }
        RawClient reader = rig.connect("").subscribe("t", 0);
        node.publish("t", new byte[Topics.MAX_MESSAGE_BYTES]);
        assertEquals(Topics.MAX_MESSAGE_BYTES, reader.expectStart("30 't'").length());
        Await.until("five copies", () -> rig.server.status().sent() == 5, rig.server::status);
    }

    /** MQTT.js ignores the server's Receive Maximum. */
    @Test
    void servesAClientThatExceedsReceiveMaximum() throws Exception {
        List<String> ids = IntStream.rangeClosed(1, Sender.MAX_UNACKNOWLEDGED + 1)
                .mapToObj(id -> HexFormat.of().toHexDigits((short) id))
                .toList();
        rig.connect5("", "00")
                .send(ids.stream().map(id -> "34 'x' " + id + " 00").toArray(String[]::new))
                .expect(ids.stream().map(id -> "50 " + id).toArray(String[]::new));
    }

    @Test
    void absentSessionsKeepOutOnlyNewSubscriptionsAndConnectionsHaveTheirOwnLimit() throws Exception {
        rig.server.follow(MqttRig.settings(2, false));
        for (String id : List.of("older", "newer")) {
            rig.resume(id, false).subscribe("t", 1).close();
            rig.awaitClients(0);
        }
        rig.resume("third", false).send("82 0001 't' 01").expect("90 0001 80").close();
        rig.awaitClients(0);
        Await.until("the advice", () -> rig.log.toString().contains("egoist node consumers --end-away"), () -> rig.log);
        rig.connect("clean").ping();
        rig.resume("older", true);
        rig.open()
                .send("10 'MQTT' 04 c0 0000 'newer' 'u' 'secret'")
                .expect("20 00 03")
                .expectClosed();
        assertEquals(List.of("mqtt.clients", "mqtt.sessions"), reachedLimits());
        rig.connect("clean").close(); // a takeover needs no further room
        rig.awaitClients(1);
        rig.resume("newer", true).send("a2 0001 't'").expect("b0 0001").close();
        rig.awaitClients(1);
        assertEquals(List.of(), reachedLimits());
        rig.resume("third", true).subscribe("t", 1);
    }

    private List<String> reachedLimits() {
        rig.server.poll();
        return rig.problems.current().stream()
                .map(problem -> problem.text().replaceAll(" .*", ""))
                .toList();
    }

    @Test
    void clientsWithRandomIdsLockOutNeitherAPublisherNorASubscriber() throws Exception {
        int limit = 4;
        rig.server.follow(MqttRig.settings(limit, false));
        rig.resume("hub", false).subscribe("home/#", 1).close();
        Random random = new Random(1);
        for (int number = 0; number < 60; number++) {
            rig.awaitClients(0);
            try (RawClient stray = rig.resume("page-" + number, false)) {
                switch (random.nextInt(3)) {
                    case 0 -> stray.send("82 0001 't' 01").expectStart("90 0001");
                    case 1 ->
                        stray.send("34 'sensors/stray' 0001 <never released>").expect("50 0001");
                    default -> stray.ping();
                }
            }
            if (random.nextInt(6) == 0) {
                rig.connect5("sensor", "05 1100000e10")
                        .send("32 'sensors/a' 0001 00 <21>")
                        .expect("40 0001")
                        .close();
                rig.resume("hub", true).subscribe("home/#", 1).close();
            }
        }
        assertEquals(
                List.of("mqtt.sessions"),
                reachedLimits().stream().filter("mqtt.sessions"::equals).toList());
        assertTrue(rig.server.status().sessions() <= 3 * limit, rig.server.status()::toString);
    }

    @Test
    void noAnswerExceedsTheMaximumPacketSizeOfItsClient() throws Exception {
        rig.open()
                .send("10 'MQTT' 05 42 0000 05 2700000020 '' 'secret'")
                .expect("20 00 95 00")
                .expectClosed();
        rig.open().send("10 'MQTT' 05 42 0000 05 2700000004 'c' 'secret'").expectClosed();
        RawClient client = rig.connect5("c", "05 2700000020");
        client.send("82 0001 00" + " 't' 00".repeat(27)).expect("90 0001 00" + " 00".repeat(27));
        client.send("82 0002 00" + " 't' 00".repeat(28)).expectStart("e0 95");
    }
}
