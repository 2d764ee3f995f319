package egoist.node.mqtt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import egoist.node.Node;
import egoist.node.NodeSettings;
import egoist.node.pubsub.Draft;
import egoist.node.pubsub.StoreConsumers;
import egoist.node.pubsub.StoreProbes;
import egoist.node.rig.Await;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.MessageSettings;
import egoist.node.topic.StoreLimits;
import egoist.node.wire.MqttWire.Attributes;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The exchanges of MQTT 3.1.1 and 5, byte for byte. */
@Tag("slow")
class MqttSessionTest extends OneServer {
    private static final String WITH_WILL = "10 'MQTT' 04 c6 000a 'sensor' 't' 'gone' 'u' 'secret'";

    @Test
    void deliversOnceAtTheLowerOfThePublishedAndTheHighestGrantedQos() throws Exception {
        RawClient reader = rig.connect("reader").subscribe("t", 0).subscribe("+", 1);
        rig.connect("").send("30 't' <a>", "34 't' 0007 <b>").expect("50 0007");
        node.publish("t", new byte[] {'c'});
        reader.expect("30 't' <a>", "32 't' 0001 <b>", "32 't' 0002 <c>");
        reader.send("a2 0002 '+' 'never'").expect("b0 0002");
        node.publish("t", new byte[] {'d'});
        reader.expect("30 't' <d>");
    }

    @Test
    void repeatsOnlyWhatIsUnacknowledgedAndThenSendsWhatWaited() throws Exception {
        RawClient reader = rig.resume("reader", false).subscribe("t", 2);
        RawClient writer = rig.connect("writer")
                .send("32 't' 0001 <a>", "30 't' <b>", "32 't' 0002 <c>", "34 't' 0003 <d>", "34 't' 0004 <e>");
        reader.expect("32 't' 0001 <a>", "30 't' <b>", "32 't' 0002 <c>", "34 't' 0003 <d>", "34 't' 0004 <e>");
        reader.send("40 0002", "50 0003").expect("62 0003").close();
        rig.awaitClients(1);
        writer.send("32 't' 0005 <f>");
        rig.resume("reader", true)
                .expect("62 0003", "3a 't' 0001 <a>", "3c 't' 0004 <e>", "32 't' 0005 <f>")
                .send("70 0003", "40 0001", "40 0005", "50 0004")
                .expect("62 0004")
                .send("70 0004", "e0")
                .expectClosed();
        rig.resume("reader", true).send("30 't' <g>").expect("30 't' <g>");
        assertEquals(0, rig.server.status().gaps());
    }

    @Test
    void publishesARepeatedMessageOfQos2Once() throws Exception {
        RawClient reader = rig.connect("reader").subscribe("t", 0);
        rig.resume("writer", false).send("34 't' 0009 <a>").expect("50 0009").close();
        rig.resume("writer", true)
                .send("3c 't' 0009 <a>", "62 0009", "34 't' 0009 <b>")
                .expect("50 0009", "70 0009", "50 0009");
        reader.expect("30 't' <a>", "30 't' <b>");
    }

    @Test
    void answersPingsWhileAnAcknowledgementWaitsForANeighbour() throws Exception {
        rig.server.follow(MqttRig.settings(1, true));
        rig.connect("writer").send("32 'x' 0001 <a>").ping().ping();
    }

    @Test
    void publishesAMessageOnceThatItsClientRepeatsWhileNoNeighbourConfirmsIt() throws Exception {
        rig.server.follow(MqttRig.settings(2, true));
        RawClient reader = rig.connect("reader").subscribe("t", 0);
        rig.resume("writer", false)
                .send("32 't' 0008 <a>", "34 't' 0009 <b>")
                .ping()
                .close();
        reader.expect("30 't' <a>", "30 't' <b>");
        rig.resume("writer", true).send("3a 't' 0008 <a>", "3c 't' 0009 <b>", "30 't' <c>");
        reader.expect("30 't' <c>");
    }

    @Test
    void withoutAStoreLetsAClientRepeatAMessageThatNoNeighbourHasConfirmed(@TempDir Path folder) throws Exception {
        NodeSettings settings =
                MqttRig.nodeSettings(folder, "n2", MessageSettings.DEFAULT.withRetention(Duration.ofSeconds(1)));
        try (Node alone = MqttRig.withTopics(Node.start(settings, event -> {}, StoreLimits.OFF));
                MqttRig own = new MqttRig(alone)) {
            own.server.follow(MqttRig.settings(1, true));
            own.resume("writer", false).send("34 't' 0009 <a>").expectClosed();
            own.server.follow(MqttRig.settings(1, false));
            own.resume("writer", true).send("3c 't' 0009 <a>").expect("50 0009");
            assertEquals(2, own.server.status().received());
        }
    }

    @Test
    void repeatsFromTheStoreWhatNoLongerFitsIntoMemory() throws Exception {
        RawClient reader = rig.resume("reader", false).subscribe("t", 2);
        RawClient writer = rig.connect("writer").send("34 't' 0001 <a>").expect("50 0001");
        reader.expect("34 't' 0001 <a>").close();
        for (int i = 0; i < 2; i++) {
            writer.write(RawClient.frame(RawClient.parse("32 't' 0002"), 3 << 20))
                    .expect("40 0002");
            node.publish("home/large", new byte[3 << 20]);
        }
        RawClient again = rig.resume("reader", true).expect("3c 't' 0001 <a>");
        assertEquals(3 << 20, again.expectStart("32 't' 0002").length());
        assertEquals(3 << 20, again.expectStart("32 't' 0003").length());
        assertEquals(0, rig.server.status().gaps());
    }

    @Test
    void endsASessionAtACleanStartAndAfterItsExpiry() throws Exception {
        rig.resume("a", false).close();
        rig.connect("a").close();
        rig.resume("a", false).close();
        rig.awaitClients(0);
        rig.advance(Duration.ofHours(23));
        rig.resume("a", true).close();
        rig.awaitClients(0);
        rig.advance(Duration.ofHours(24));
        rig.resume("a", false);
    }

    @Test
    void publishesTheWillUnlessTheClientHasSentDisconnect() throws Exception {
        RawClient reader = rig.connect("reader").subscribe("t", 0);
        rig.open().send(WITH_WILL, "30 't' <a>", "e0").expect("20 00 00").expectClosed();
        RawClient first =
                rig.open().send(WITH_WILL, "30 't' <b>").expect("20 00 00").ping();
        RawClient second =
                rig.open().send(WITH_WILL, "30 't' <c>").expect("20 00 00").ping();
        first.expectClosed();
        reader.expect("30 't' <a>", "30 't' <b>", "30 't' <gone>", "30 't' <c>");

        rig.advance(Duration.ofSeconds(15));
        second.ping();
        rig.advance(Duration.ofSeconds(16));
        second.expectClosed();
        reader.expect("30 't' <gone>");
    }

    @Test
    void publishesWillsAndAcknowledgesNothingMoreWhenTheNodeLeaves() throws Exception {
        RawClient reader =
                rig.connect5("reader", "00").send("82 0001 00 't' 00").expect("90 0001 00 00");
        RawClient sensor = rig.open().send(WITH_WILL).expect("20 00 00");
        rig.server.leave();
        sensor.send("32 't' 0001 <late>").expectClosed();
        reader.expect("30 't' 00 <gone>");
        rig.server.close();
        reader.expectStart("e0 8b");
    }

    @Test
    void appliesTheRulesForTopics() throws Exception {
        rig.connect("a")
                .send("82 0001 'other' 00 'a\tb' 00 '$share/g/t' 00 '$SYS/broker/#' 00 '+' 00")
                .expect("90 0001 00 80 80 80 00")
                .send("30 'orders' <not from boss>", "30 'other' <unlisted>", "30 't' <a>")
                .expect("30 'orders' <not from boss>", "30 'other' <unlisted>", "30 't' <a>");
        assertTrue(rig.log.get(0).contains("other from all"), rig.log::toString);
        rig.connect5("b", "00")
                .send("82 0001 00 'other' 00 'a\tb' 00 '$share/g/t' 00", "32 '$SYS/egoist/gap' 0002 00 <false>")
                .expect("90 0001 00 00 8f 9e")
                .expectStart("40 0002 90");
    }

    @Test
    void appliesACorrectedRuleToARunningClient() throws Exception {
        TopicRules rules = rig.context.topics.rules();
        RawClient reader = rig.connect("reader").subscribe("garden/#", 0);
        try {
            node.follow(TopicRules.parse(rules + ", garden/# from nobody"));
            reader.send("30 'garden/rain' <0>").ping();
            node.follow(TopicRules.parse(rules + ", garden/# from all"));
            reader.send("30 'garden/rain' <1>").expect("30 'garden/rain' <1>");
        } finally {
            node.follow(rules);
        }
    }

    @Test
    void reportsDiscardedMessagesOnTheReservedTopic() throws Exception {
        RawClient reader = rig.resume("reader", false).subscribe("t", 1).subscribe(SystemTopics.GAP, 0);
        node.publish("t", new byte[] {'a'});
        reader.expect("32 't' 0001 <a>").close();
        rig.awaitClients(0);
        node.publish("t", new byte[3 << 20]);
        node.publish("t", new byte[3 << 20]);
        awaitDelivery();
        RawClient again = rig.resume("reader", true);
        again.expect("30 '$SYS/egoist/gap' <{\"topic\":\"t\",\"reason\":\"unacknowledged\",\"missed\":1}>");
        JsonNode gap = JsonMapper.shared().readTree(again.expectStart("30 '$SYS/egoist/gap'"));
        assertEquals("slow-subscriber", gap.path("reason").asString());
        assertEquals(node.id().toString(), gap.path("source").asString());
        assertEquals(1, gap.path("missed").asInt());
        assertEquals(3 << 20, again.expectStart("32 't' 0002").length());
    }

    @Test
    void releasesThePacketIdOfADiscardedMessageWithQos2() throws Exception {
        RawClient reader = rig.resume("reader", false).subscribe("t", 2);
        node.publish("t", new byte[] {'a'});
        reader.expect("34 't' 0001 <a>").close();
        rig.awaitClients(0);
        node.publish("t", new byte[3 << 20]);
        node.publish("t", new byte[3 << 20]);
        awaitDelivery();
        rig.resume("reader", true).expect("62 0001").expectStart("34 't' 0002");
    }

    @Test
    void refusesANewSubscriptionRatherThanEndASessionThatHoldsAMessage() throws Exception {
        rig.server.follow(MqttRig.settings(2, false));
        rig.resume("recorder", false).subscribe("t", 1).close();
        rig.awaitClients(0);
        rig.advance(Duration.ofSeconds(5));
        rig.resume("idle", false).close();
        rig.awaitClients(0);
        node.topics().publishDurably("t", new byte[] {'a'}).get();
        awaitDelivery();
        rig.resume("third", false).subscribe("t", 1).close();
        rig.resume("fourth", false).send("82 0001 't' 01").expect("90 0001 80").close();
        rig.awaitClients(0);
        rig.resume("recorder", true).expect("32 't' 0001 <a>");
    }

    @Test
    void aSessionThatAnOperatorEndsDisconnectsItsClientWhichThenGetsAGap() throws Exception {
        RawClient client = rig.resume("ended", false).subscribe("t", 1);
        StoreConsumers consumers = rig.context.topics.consumers();
        StoreProbes.sync(rig.context.topics).get();
        consumers.end(List.of(StoreConsumers.find(consumers.list().get(), "ended")));
        rig.advance(Duration.ofSeconds(1));
        client.expectClosed();
        String report =
                rig.resume("ended", false).subscribe("$SYS/egoist/gap", 0).expectStart("30 '$SYS/egoist/gap'");
        assertTrue(report.contains("lost"), report);
    }

    @Test
    void clientsGetEachOthersMessagesWithoutAnEntry() throws Exception {
        RawClient reader = rig.connect("reader").subscribe("unlisted", 1).subscribe("orders", 1);
        rig.connect("writer").send("30 'orders' <a>", "32 'unlisted' 0001 <b>").expect("40 0001");
        reader.expect("30 'orders' <a>", "32 'unlisted' 0001 <b>");
    }

    /** A bridged mosquitto loses further ones. */
    @Test
    void sendsAClientOfMqtt3TwentyUnfinishedMessagesWithQos2() throws Exception {
        RawClient reader = rig.connect("reader").subscribe("t", 2);
        for (int i = 0; i < 21; i++) {
            node.publish("t", new byte[] {'a'});
        }
        for (int id = 1; id <= 20; id++) {
            reader.expect("34 't' %04x <a>".formatted(id));
        }
        reader.send("50 0001").expect("62 0001").ping().send("70 0001").expect("34 't' 0015 <a>");
    }

    /** Home Assistant and Node-RED assign messages to overlapping subscriptions by one identifier in each packet. */
    @Test
    void sendsSubscriptionIdentifiersAndHonoursOptions() throws Exception {
        RawClient writer =
                rig.connect("writer").send("31 'home/lamp 💡/state' <on>").ping();
        awaitDelivery();
        RawClient reader = rig.connect5("reader", "00");
        reader.send("82 0001 020b01 'home/lamp 💡/state' 00")
                .expect("90 0001 00 00", "31 'home/lamp 💡/state' 020b01 <on>");
        reader.send("82 0002 020b02 'home/+/state' 2c").expect("90 0002 00 00"); // no retained, as published, no local
        writer.send("31 'home/lamp 💡/state' <off>");
        reader.expect("30 'home/lamp 💡/state' 020b01 <off>", "31 'home/lamp 💡/state' 020b02 <off>");
        reader.send("31 'home/lamp 💡/state' 00").expect("30 'home/lamp 💡/state' 020b01");
    }

    @Test
    void noLocalHoldsForMessagesFromJustBeforeTheSubscription() throws Exception {
        RawClient client = rig.connect5("client", "00");
        var unused = node.topics().publishDurably("t", new byte[1]); // later messages wait for its sync
        client.send("30 'home/b' 00 <y>", "82 0002 00 'home/#' 04")
                .expect("90 0002 00 00")
                .send("30 'home/b' 00 <z>")
                .ping();
        rig.connect("writer").send("30 'home/c' <other>");
        client.expect("30 'home/c' 00 <other>");
    }

    @Test
    void sendsTheCopiesOfAMessageWithinTheWindowAndAcrossConnections() throws Exception {
        String windowOfOne = "08 210001 1100015180";
        RawClient reader = rig.connect5("reader", windowOfOne)
                .send("82 0001 020b01 't' 01", "82 0002 020b02 '+' 01")
                .expect("90 0001 00 01", "90 0002 00 01");
        node.publish("t", new byte[] {'a'});
        reader.expect("32 't' 0001 020b01 <a>").ping().close();
        rig.connect5("reader", windowOfOne)
                .expect("3a 't' 0001 020b01 <a>")
                .send("40 0001")
                .expect("32 't' 0002 020b02 <a>");
    }

    /** These are the packets of mosquitto 2.0 with a default bridge. */
    @Test
    void returnsToABridgeNoneOfItsMessagesButTheRetainFlagsOfOthers() throws Exception {
        String state = "'$SYS/broker/connection/pi.home/state'";
        String connect = "10 'MQTT' 84 ec 003c 'pi.home' " + state + " '0' 'u' 'secret'";
        rig.open()
                .send(connect, "33 " + state + " 0001 <1>", "33 'home/bridged/own' 0002 <a>")
                .expect("20 00 00", "40 0001", "40 0002");
        awaitDelivery();
        RawClient bridge = rig.open().send(connect).expect("20 01 00").subscribe("home/bridged/#", 0);
        bridge.send("31 'home/bridged/own'").ping();
        rig.connect("").send("31 'home/bridged/other'");
        bridge.expect("31 'home/bridged/other'");
    }

    @Test
    void keepsToTheClientsWindowAndPacketSize() throws Exception {
        RawClient reader = rig.connect5("reader", "08 210001 2700000064");
        reader.send("82 0001 00 't' 01 '$SYS/+/gap' 00").expect("90 0001 00 01 00");
        for (String text : List.of("a", "x".repeat(100), "b")) {
            node.publish("t", text.getBytes(StandardCharsets.UTF_8));
        }
        awaitDelivery();
        reader.expect("32 't' 0001 00 <a>").ping().send("40 0001");
        assertTrue(reader.expectStart("30 '$SYS/egoist/gap'").contains("too-large"));
        reader.expect("32 't' 0003 00 <b>");
    }

    @Test
    void delaysWillsAndExpiresMessages() throws Exception {
        String forADay = "05 1100015180";
        rig.connect5("reader", forADay)
                .send("82 0001 00 't' 00")
                .expect("90 0001 00 00")
                .close();
        rig.awaitClients(0);
        RawClient sensor =
                rig.open().send("10 'MQTT' 05 44 0000 " + forADay + " 'sensor' 05 180000003c 't' 'gone' 'secret'");
        sensor.expectStart("20 00 00");
        sensor.send("30 't' 05 0200000005 <stale>").ping().close();
        rig.awaitClients(0);
        rig.advance(Duration.ofSeconds(59));
        node.publish("t", new byte[] {'a'});
        rig.advance(Duration.ofHours(1));
        rig.connect5("reader", forADay).expect("30 't' 00 <a>", "30 't' 00 <gone>");
    }

    @Test
    void ignoresAttributesThatWouldMakeAClientDisconnect() throws Exception {
        RawClient reader =
                rig.connect5("reader", "00").send("82 0001 00 't' 00").expect("90 0001 00 00");
        for (ByteString attributes : List.of(
                ByteString.fromHex("ffff"),
                Attributes.newBuilder().setQos(-1).build().toByteString(),
                Attributes.newBuilder().setContentType("\0").build().toByteString(),
                Attributes.newBuilder().addUserProperties("no value").build().toByteString())) {
            var unused =
                    rig.context.topics.submit(new Draft("t", ByteString.EMPTY).attributes(attributes), Await.DEADLINE);
            reader.expect("30 't' 00");
        }
    }
}
