package egoist.node.topic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.Node;
import egoist.node.NodeSettings;
import egoist.node.files.SetupLock;
import egoist.node.pubsub.NodeTopics;
import egoist.node.pubsub.SourceLag;
import egoist.node.pubsub.StoreConsumers;
import egoist.node.pubsub.store.NotStored;
import egoist.node.rig.Await;
import egoist.node.rig.LocalOverlay;
import egoist.node.stream.rule.TopicRules;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The store between real nodes in this process, through the Java API. */
@Timeout(600)
@Tag("slow")
class DurableMessagesTest {
    @TempDir
    private Path directory;

    private static Node start(LocalOverlay overlay, int number, String rules) throws Exception {
        NodeSettings settings = overlay.settings(number);
        Node node = overlay.start(number == 0 ? settings.withBootstraps(List.of()) : settings);
        node.follow(TopicRules.parse(rules));
        return node;
    }

    private static Subscription session(Node node) {
        return node.topics().subscribe("recorder", List.of("meter"), CatchUp.NONE);
    }

    private static void publish(Node node, String text) throws Exception {
        node.topics().publishDurably("meter", text.getBytes(UTF_8), false, text).get();
    }

    private static String next(Subscription subscription) throws InterruptedException {
        return assertInstanceOf(TopicMessage.class, subscription.poll(Await.DEADLINE))
                .text();
    }

    @ParameterizedTest
    @ValueSource(strings = {"full", "partial"})
    void aSessionOutlastsCrashesOfBothNodesAndLocalMessagesStayLocal(String view) throws Exception {
        try (LocalOverlay overlay = new LocalOverlay(directory, LocalOverlay.fast(2, view))) {
            Node source = start(overlay, 0, "camera from n0");
            Node hub = start(overlay, 1, "meter from n0");
            try (Subscription meter = session(hub)) {
                publish(source, "1");
                assertEquals("1", next(meter));
                meter.acknowledge();
                publish(source, "2");
                assertEquals("2", next(meter));
            }
            overlay.crash(hub);
            publish(source, "3");
            overlay.crash(source);
            source = start(overlay, 0, "camera from n0");
            publish(source, "3");
            publish(source, "4");
            hub = start(overlay, 1, "meter from n0");
            Subscription meter = session(hub);
            assertEquals(List.of("2", "3", "4"), List.of(next(meter), next(meter), next(meter)));

            long position = source.topics().position();
            source.publish("camera", new byte[500_000]);
            publish(source, "5");
            assertEquals("5", next(meter));
            // Only trees, which need a full view, spare a member the topics that it does not want.
            assertTrue(view.equals("partial") || hub.topics().traffic().bytesIn() < 100_000);
            assertTrue(source.topics().confirmation(position).get());
            assertTrue(hub.topics().traffic().bytesIn() > 500_000);
        }
    }

    /** The hub has never answered the source, so only its record says which publishers it accepts. */
    @Test
    void aMemberThatIsOffHoldsBackOnlyTheTopicsThatItAcceptsFromAPublisher() throws Exception {
        try (LocalOverlay overlay = new LocalOverlay(directory, LocalOverlay.fast(2))) {
            Node source = start(overlay, 0, "");
            Node hub = start(overlay, 1, "camera from another, meter from n0");
            try (Subscription meter = hub.topics().subscribe("meter")) {
                Await.until(
                        "the source knows the hub's topics",
                        () -> {
                            source.publish("meter", new byte[1]);
                            return meter.poll(Duration.ofMillis(200)) != null;
                        },
                        () -> overlay.log);
            }
            overlay.crash(hub);
            source.topics().publishDurably("camera", new byte[1000]).get();
            source.topics().publishDurably("camera", new byte[1000]).get();
            publish(source, "1");
            StoreConsumers consumers = ((NodeTopics) source.topics()).consumers();
            assertEquals(1, consumers.list().get().get(0).messages());
        }
    }

    @Test
    void forgettingAMemberIsNotConfirmedWhileTheDiskFails() throws Exception {
        try (LocalOverlay overlay = new LocalOverlay(directory, LocalOverlay.fast(2))) {
            Node source = start(overlay, 0, "");
            Node hub = start(overlay, 1, "meter from n0");
            StoreConsumers consumers = ((NodeTopics) source.topics()).consumers();
            publish(source, "1");
            Await.until("the consumer", () -> !consumers.list().get().isEmpty(), () -> overlay.log);
            overlay.crash(hub);
            Await.until(
                    "the member's absence", () -> consumers.list().get().get(0).away() != null, () -> overlay.log);
            Files.delete(directory.resolve("n0/messages.db"));
            assertThrows(NotStored.class, () -> source.forgetName("n1"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"full", "partial"})
    void aBacklogReachesOnlyTheMemberThatLacksIt(String view) throws Exception {
        try (LocalOverlay overlay = new LocalOverlay(directory, LocalOverlay.fast(2, view))) {
            Node bystander = start(overlay, 0, "meter from all");
            Node source = start(overlay, 1, "");
            Node hub = start(overlay, 2, "meter from all");
            Subscription current = session(bystander);
            try (Subscription meter = session(hub)) {
                publish(source, "1");
                assertEquals(List.of("1", "1"), List.of(next(meter), next(current)));
            }
            overlay.crash(hub);
            String large = "x".repeat(500_000);
            source.topics().publishDurably("meter", large.getBytes(UTF_8)).get();
            assertEquals(large, next(current));
            overlay.crash(source);
            source = start(overlay, 1, "");
            long before = bystander.topics().traffic().receivedBytes();
            Subscription meter = session(start(overlay, 2, "meter from all"));
            assertEquals(List.of("1", large), List.of(next(meter), next(meter)));
            publish(source, "2");
            assertEquals(List.of("2", "2"), List.of(next(meter), next(current)));
            assertTrue(bystander.topics().traffic().receivedBytes() - before < 100_000);
        }
    }

    @Test
    void aSourceThatLeavesWithUnconfirmedMessagesShowsThat() throws Exception {
        try (LocalOverlay overlay = new LocalOverlay(directory, LocalOverlay.fast(2))) {
            overlay.uplinkBitsPerSecond = 64_000;
            Node hub = start(overlay, 0, "meter from all");
            Subscription meter = session(hub);
            Node source = start(overlay, 1, "");
            publish(source, "1");
            assertEquals("1", next(meter));
            source.topics().publishDurably("meter", new byte[1_000_000]).get();
            source.leave(Duration.ofSeconds(2));
            SourceLag.Reporter reporter = (SourceLag.Reporter) hub.topics();
            Await.until(
                    "the lag",
                    () -> reporter.lags().stream().anyMatch(lag -> lag.state() == SourceLag.State.AWAY),
                    reporter::lags);
            assertEquals(0, hub.topics().traffic().missed(), "the stream has not shown it yet");
        }
    }

    @Test
    void aNodeAcknowledgesNothingWhileItsSetupMayBeUndone() throws Exception {
        try (LocalOverlay overlay = new LocalOverlay(directory, LocalOverlay.fast(2))) {
            SetupLock lock =
                    new SetupLock(Files.createDirectories(overlay.settings(0).dataDirectory()));
            Node node = start(overlay, 0, "meter from all");
            assertThrows(IllegalStateException.class, () -> publish(node, "1"));
            assertThrows(IllegalStateException.class, () -> node.topics().retain("meter", new byte[1]));
            assertThrows(IllegalStateException.class, () -> session(node));
            lock.close();
            Subscription meter = session(node);
            publish(node, "2");
            assertEquals("2", next(meter));
        }
    }

    @Test
    void aNewIdentityReportsAGapForTheLogThatItSetsAside() throws Exception {
        try (LocalOverlay overlay = new LocalOverlay(directory, LocalOverlay.fast(2))) {
            Subscription meter = session(start(overlay, 0, "meter from all"));
            Node source = start(overlay, 1, "");
            publish(source, "1");
            assertEquals("1", next(meter));
            overlay.crash(source);
            overlay.forgetIdentity(1);
            source = start(overlay, 1, "");
            publish(source, "2");
            assertInstanceOf(TopicGap.class, meter.poll(Await.DEADLINE));
            assertEquals("2", next(meter));
        }
    }

    @Test
    void aSessionGetsUnacknowledgedMessagesAgainAlthoughItsDiskHasRefusedThem() throws Exception {
        try (LocalOverlay overlay = new LocalOverlay(directory, LocalOverlay.fast(2))) {
            Node source = start(overlay, 0, "");
            Node hub = start(overlay, 1, "meter from n0");
            try (Subscription meter = session(hub)) {
                publish(source, "1");
                assertEquals("1", next(meter));
                Files.delete(directory.resolve("n1/messages.db"));
                publish(source, "2");
                assertEquals("2", next(meter));
            }
            publish(source, "3");
            Subscription meter = session(hub);
            assertEquals(List.of("1", "2", "3"), List.of(next(meter), next(meter), next(meter)));
        }
    }
}
