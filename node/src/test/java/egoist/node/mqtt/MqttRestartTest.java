package egoist.node.mqtt;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.node.NodeSettings;
import egoist.node.files.SetupLock;
import egoist.node.http.Token;
import egoist.node.pubsub.StoreProbes;
import egoist.node.rig.Await;
import egoist.node.topic.MessageSettings;
import egoist.protocol.PeerRecipe;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What clients see when their node restarts, or cannot store. */
@Timeout(600)
@Tag("slow")
class MqttRestartTest {
    private static final String FOR_AN_HOUR = "05 1100000e10";

    @TempDir
    private Path folder;

    private MqttRig rig;

    private void start() throws Exception {
        rig = new MqttRig(MqttRig.startNode(folder, "n1", MessageSettings.DEFAULT));
    }

    @AfterEach
    void stop() throws IOException {
        try {
            rig.server.close();
            rig.close();
        } finally {
            rig.node.close();
        }
    }

    private void restart() throws IOException {
        stop();
        rig = new MqttRig(MqttRig.startNode(rig.node.settings()));
    }

    /** Restarts from the store's files as they are now, without what the node writes when it stops. */
    private void crash() throws IOException {
        NodeSettings old = rig.node.settings();
        Path copy = Files.createTempDirectory(folder, "crashed");
        try (DirectoryStream<Path> files = Files.newDirectoryStream(old.dataDirectory(), "messages.db{,-wal}")) {
            for (Path file : files) {
                Files.copy(file, copy.resolve(file.getFileName()));
            }
        }
        stop();
        rig = new MqttRig(MqttRig.startNode(
                NodeSettings.of(old.overlay(), old.listen(), copy, old.credentials(), PeerRecipe.bestResponse(2))));
    }

    @Test
    void aSessionKeepsItsOptionsItsMessagesAndItsExpiry() throws Exception {
        start();
        RawClient reader = rig.connect5("reader", FOR_AN_HOUR)
                .send("82 0001 020b07 'home/#' 0d 't' 01", "a2 0002 00 't'") // no local, retain as published
                .expect("90 0001 00 01 01", "b0 0002 00 00");
        RawClient writer = rig.connect("writer").send("32 'home/a' 0001 <read>").expect("40 0001");
        reader.expect("32 'home/a' 0001 020b07 <read>")
                .send("40 0001", "33 'home/own' 0001 00 <x>")
                .expect("40 0001")
                .send("e0")
                .expectClosed();
        writer.send("33 'home/b' 0002 <waiting>").expect("40 0002");
        rig.resume("ended", false).close();
        rig.connect("ended");
        restart();
        assertEquals(1, rig.server.status().sessions());
        rig.connect("writer").send("32 't' 0001 <x>", "32 'home/c' 0002 <new>").expect("40 0001", "40 0002");
        rig.advance(Duration.ofMinutes(59));
        rig.connect5("reader", FOR_AN_HOUR)
                .expect("33 'home/b' 0001 020b07 <waiting>", "32 'home/c' 0002 020b07 <new>")
                .send("40 0001", "40 0002", "82 0001 00 'home/own' 04")
                .expect("90 0001 00 00")
                .ping();
        restart();
        rig.advance(Duration.ofMinutes(60));
        assertEquals(0, rig.server.status().sessions());
    }

    @Test
    void qos2DeliversOnceInBothDirectionsAcrossACrash() throws Exception {
        start();
        RawClient reader = rig.resume("reader", false).subscribe("t", 2);
        RawClient writer = rig.resume("writer", false)
                .send("34 't' 0007 <a>", "34 't' 0008 <b>", "34 't' 0009 <c>", "34 't' 000a <d>")
                .expect("50 0007", "50 0008", "50 0009", "50 000a");
        reader.expect("34 't' 0001 <a>", "34 't' 0002 <b>", "34 't' 0003 <c>", "34 't' 0004 <d>")
                .send("50 0001", "70 0001", "50 0002")
                .expect("62 0001", "62 0002");
        writer.send("62 0007").expect("70 0007");
        crash();
        rig.resume("writer", true).send("3c 't' 0008 <b>", "34 't' 0007 <e>").expect("50 0008", "50 0007");
        rig.resume("reader", true)
                .expect("62 0002", "3c 't' 0003 <c>", "3c 't' 0004 <d>", "34 't' 0005 <e>")
                .ping();
    }

    @Test
    void aNodeThatClosesEndsItsClientsWhileItCanStoreTheirAcknowledgements() throws Exception {
        start();
        RawClient reader = rig.connect5("reader", "08 210001 1100000e10")
                .send("82 0001 00 't' 02")
                .expect("90 0001 00 02");
        rig.connect("writer").send("34 't' 0001 <a>", "34 't' 0002 <b>").expect("50 0001", "50 0002");
        reader.expect("34 't' 0001 00 <a>");
        rig.node.close();
        assertEquals(0, rig.server.status().clients());
        restart();
        rig.resume("reader", true).expect("3c 't' 0001 <a>", "34 't' 0002 <b>").ping();
    }

    /** Mosquitto's library repeats PUBREC when it reconnects, and forgets the packet id at PUBREL. */
    @Test
    void aMessageIsNotSentAgainAfterAnEarlyPubRec() throws Exception {
        start();
        RawClient reader = rig.resume("reader", false).subscribe("t", 2);
        rig.connect("writer").send("34 't' 0001 <a>", "34 't' 0002 <b>").expect("50 0001", "50 0002");
        reader.expect("34 't' 0001 <a>", "34 't' 0002 <b>").close();
        restart();
        rig.connect5("reader", "08 210001 1100000e10")
                .expect("3c 't' 0001 00 <a>")
                .send("50 0002", "70 0002", "50 0001", "70 0001")
                .expect("62 0002", "62 0001")
                .send("32 't' 0001 00 <c>")
                .expectInAnyOrder("40 0001", "32 't' 0003 00 <c>");
    }

    @Test
    void aWillIsPublishedAfterACrashButNotAfterDisconnect() throws Exception {
        start();
        rig.open()
                .send("10 'MQTT' 04 ee 0000 'a' 'home/a' 'gone' 'u' 'secret'", "e0")
                .expect("20 00 00")
                .expectClosed();
        rig.open()
                .send("10 'MQTT' 04 ee 0000 'b' 'home/b' 'gone' 'u' 'secret'", "33 'home/b' 0001 <here>")
                .expect("20 00 00", "40 0001");
        rig.resume("hub", false)
                .send("82 0001 'home/+' 00")
                .expect("90 0001 00", "31 'home/b' <here>")
                .subscribe("t", 0);
        crash();
        rig.resume("hub", true).expect("30 'home/b' <gone>").ping();
    }

    @Test
    void theTokenOfVersion05IsKept() throws Exception {
        Path file = Files.copy(
                Path.of("src/test/resources/released/1feff4f7/node/server/egoist-data/mqtt.token"),
                folder.resolve("token"));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        String password = Files.readString(file).strip();
        start();
        rig.server.changePassword(Token.keptIn(file)::matches);
        rig.open().send("10 'MQTT' 04 c2 0000 'a' 'u' '" + password + "'").expect("20 00 00");
    }

    @Test
    void nothingIsAcknowledgedThatTheDiskHasRefused() throws Exception {
        Files.createDirectories(folder.resolve("n1/messages.db/in the way"));
        start();
        RawClient reader = rig.connect("reader").subscribe("t", 0);
        rig.connect("old").send("32 't' 0001 <a>").expectClosed();
        rig.open()
                .send("10 'MQTT' 04 c0 0000 'persistent' 'u' 'secret'")
                .expect("20 00 03")
                .expectClosed();
        rig.open()
                .send("10 'MQTT' 05 40 0000 " + FOR_AN_HOUR + " 'persistent' 'secret'")
                .expectStart("20 00 88");
        RawClient writer = rig.connect5("new", "00");
        for (int attempt = 0; attempt < 2; attempt++) {
            writer.send("34 't' 0001 00 <b>").expectStart("50 0001 80");
        }
        writer.send("30 't' 00 <c>");
        reader.expect("30 't' <c>");
        assertEquals(5, rig.server.status().rejected().get("not-stored"));
    }

    @Test
    void whileTheDiskFailsStoredMessagesGoOutWithQos1AndWaitWithQos2() throws Exception {
        start();
        rig.resume("valve", false).subscribe("t", 2).close();
        rig.resume("recorder", false).subscribe("t", 1).close();
        rig.awaitClients(0);
        RawClient writer =
                rig.connect5("writer", "00").send("34 't' 0001 00 <a>").expect("50 0001");
        StoreProbes.sync(rig.context.topics).get();
        Path file = rig.node.settings().dataDirectory().resolve("messages.db");
        Path away = Files.move(file, folder.resolve("away"));
        writer.send("34 't' 0002 00 <b>").expectStart("50 0002 80");
        RawClient valve = rig.resume("valve", true).subscribe("t", 2);
        rig.resume("recorder", true).expect("32 't' 0001 <a>").subscribe("t", 1);
        valve.ping();
        Files.move(away, file);
        valve.expect("34 't' 0001 <a>");
    }

    @Test
    void releasesKeepTheirOrderThroughACrash() throws Exception {
        start();
        RawClient reader = rig.resume("reader", false).subscribe("t", 2);
        RawClient writer = rig.connect("writer");
        List<String> ids =
                IntStream.rangeClosed(1, 20).mapToObj("%04x"::formatted).toList();
        for (String id : ids) {
            writer.send("34 't' " + id + " <p>").expect("50 " + id);
            reader.expect("34 't' " + id + " <p>").send("50 " + id).expect("62 " + id);
        }
        for (String id : ids.subList(0, 10)) {
            reader.send("70 " + id);
        }
        reader.subscribe("t", 1); // its answer waits for the disk
        crash();
        String[] releases = ids.stream().skip(10).map(id -> "62 " + id).toArray(String[]::new);
        RawClient back = rig.resume("reader", true).expect(releases).subscribe("t", 2);
        rig.connect("writer").send("34 't' 0001 <p>").expect("50 0001");
        back.expect("34 't' 0015 <p>").send("50 0015").expect("62 0015");
        crash();
        rig.resume("reader", true).expect(releases).expect("62 0015").ping();
    }

    @Test
    void aPacketIdThatAwaitsPubCompIsNotUsedAgain() throws Exception {
        start();
        RawClient reader = rig.resume("reader", false).subscribe("t", 2);
        rig.connect("writer").send("34 't' 0001 <a>", "34 't' 0002 <b>").expect("50 0001", "50 0002");
        reader.expect("34 't' 0001 <a>", "34 't' 0002 <b>")
                .send("50 0002", "50 0001")
                .expect("62 0002", "62 0001");
        crash();
        RawClient back = rig.resume("reader", true).expect("62 0002", "62 0001");
        rig.connect("writer").send("34 't' 0001 <c>").expect("50 0001");
        back.expect("34 't' 0003 <c>");
    }

    @Test
    void anotherMessageWithAnUnreleasedPacketIdIsNew() throws Exception {
        start();
        rig.resume("till", false).send("34 't' 0001 <first>").expect("50 0001");
        crash();
        RawClient reader = rig.connect("reader").subscribe("t", 0);
        rig.resume("till", true)
                .send("3c 't' 0001 <first>", "34 't' 0001 <second>")
                .expect("50 0001", "50 0001");
        reader.expect("30 't' <second>").ping();
    }

    @Test
    void nothingLeavesBeforeTheDiskHasIt() throws Exception {
        start();
        RawClient subscriber = rig.resume("subscriber", false);
        RawClient publisher = rig.connect("publisher");
        RawClient witness = rig.connect("witness").subscribe("home/#", 0);
        CompletableFuture<Void> disk = holdStore();
        try {
            subscriber.send("82 0001 't' 01");
            publisher.send("32 'sensors/a' 0001 <p>");
            Await.until("the message", () -> rig.server.status().received() == 1, rig.server::status);
            Await.until(
                    "the filter",
                    () -> rig.node.topics().traffic().topics().stream()
                            .anyMatch(rule -> rule.name().equals("t") && rule.subscribers() == 1),
                    rig.server::status);
            for (int i = 0; i < 200; i++) {
                witness.ping();
            } // the time for a wrong answer to arrive
            assertEquals(0, subscriber.available() + publisher.available());
        } finally {
            disk.complete(null);
        }
        subscriber.expect("90 0001 01");
        publisher.expect("40 0001");
    }

    /** Stops the store's thread until the result is completed. */
    private CompletableFuture<Void> holdStore() {
        CompletableFuture<Void> disk = new CompletableFuture<>();
        Thread test = Thread.currentThread();
        for (boolean held = false; !held; ) {
            CompletableFuture<Boolean> entered = new CompletableFuture<>();
            var unused = StoreProbes.sync(rig.context.topics).thenRun(() -> {
                entered.complete(!Thread.currentThread().equals(test));
                if (entered.join()) {
                    disk.join();
                }
            });
            held = entered.join();
        }
        return disk;
    }

    @Test
    void aReleasedPacketIdIsFreeAfterACrash() throws Exception {
        start();
        rig.resume("till", false)
                .send("34 't' 0001 <sale>")
                .expect("50 0001")
                .send("62 0001")
                .expect("70 0001");
        crash();
        RawClient reader = rig.connect("reader").subscribe("t", 0);
        rig.resume("till", true).send("34 't' 0001 <sale>").expect("50 0001");
        reader.send("30 't' <mark>").expect("30 't' <sale>", "30 't' <mark>");
    }

    @Test
    void clientsAreRefusedUntilJoinHasFinished() throws Exception {
        SetupLock lock = new SetupLock(Files.createDirectories(folder.resolve("n1")));
        try (lock) {
            start();
            rig.open()
                    .send("10 'MQTT' 04 c2 0000 'a' 'u' 'secret'")
                    .expect("20 00 03")
                    .expectClosed();
            rig.open()
                    .send("10 'MQTT' 04 c0 0000 'b' 'u' 'secret'")
                    .expect("20 00 03")
                    .expectClosed();
        }
        rig.connect("a").send("32 't' 0001 <x>").expect("40 0001");
        rig.resume("b", false).ping();
    }
}
