package egoist.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.CatchUp;
import egoist.node.topic.Topics;
import egoist.node.topic.internal.Draft;
import egoist.node.topic.internal.NodeTopics;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A real node of version 0.4 or 0.5 is the only path between two nodes that use what it cannot express. */
@Tag("live")
@Timeout(1200)
class MixedVersionTopicsTest {
    private static final int NET = 187;
    private static final byte[] TEXT = {'x'};

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"c128a94", "1feff4f7"})
    void aReleasedNodeForwardsEverythingAndDeliversItsTopicsWithoutAGap(String commit) throws Exception {
        Path key = Files.writeString(directory.resolve("overlay.key"), LocalOverlay.SECRET + "\n");
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
        QuickStart released = new QuickStart(NodeProcess.OPTIONS, ReleasedJar.of(commit));
        try (LocalOverlay overlay =
                        new LocalOverlay(directory, NET, LocalOverlay.usual(2).with("epoch", "3s"));
                NodeProcess old = new NodeProcess(9, NET, 2, directory, released)
                        .with("protocol.epoch", "3s")
                        .with("topics", "news from n0")
                        .start()) {
            Node source = overlay.start(
                    overlay.settings(0).withHidden(NodeSettings.Hidden.FALSE).withBootstraps(List.of()));
            source.follow(LinkRules.of("n1", ""));
            Await.until("joining", () -> old.ready() && source.links().size() == 2, old::tail);
            try (BufferedReader events = new BufferedReader(
                    new InputStreamReader(request(old, "subscribe").getInputStream(), StandardCharsets.UTF_8))) {
                NodeTopics topics = (NodeTopics) source.topics();
                for (int i = 0; i < 200; i++) {
                    topics.retain("Küche 1/°C", TEXT);
                    assertNotNull(topics.submit(
                            new Draft("news", ByteString.copyFrom(TEXT))
                                    .retained(i % 2 == 0)
                                    .attributes(ByteString.copyFrom(Inbox.bytes(i % 5, i))),
                            Await.DEADLINE));
                }
                topics.publish("ü".repeat(512), new byte[Topics.MAX_MESSAGE_BYTES]);
                topics.retain("news", TEXT);
                for (int number = 1; number <= 201; number++) {
                    expect(events, number);
                }

                Node late = overlay.start(overlay.settings(1)
                        .withHidden(NodeSettings.Hidden.FALSE)
                        .withBootstraps(List.of(overlay.endpoint(9))));
                late.follow(LinkRules.of("n0", ""));
                Await.until(
                        "links only with the old node",
                        () -> late.links().size() == 2 && source.links().size() == 2,
                        overlay::picture);
                late.follow(TopicRules.parse("+/# from all"));
                Await.until(
                        "the retained messages", () -> late.topics().traffic().retainedMessages() == 2, old::tail);
                // On a busy machine, the late node may also get some messages from just before its start.
                Inbox earlier = new Inbox(late, late.subscribe("news"));
                while (earlier.message().number() < 201) {}
                Inbox inbox = new Inbox(late, late.topics().subscribe(List.of("+"), CatchUp.NONE));
                topics.publish("news", TEXT);
                expect(events, 202);
                inbox.expect(source, "x");
                topics.will("client", new Draft("news", ByteString.EMPTY), Duration.ZERO)
                        .cancel();
                topics.publishDurably("news", TEXT).get();
                expect(events, 203);
                inbox.expect(source, "x");

                HttpURLConnection post = request(old, "publish");
                post.setDoOutput(true);
                post.getOutputStream().write(TEXT);
                post.getInputStream().close();
                assertEquals("p9", inbox.message().sourceName());
            }
            assertEquals(
                    List.of(),
                    old.text("/metrics")
                            .lines()
                            .filter(line -> line.matches(
                                    "egoist_(.*(malformed|forged|penalty).*|messages_missed_total) [1-9].*"))
                            .toList());
        }
    }

    private HttpURLConnection request(NodeProcess node, String route) throws IOException {
        HttpURLConnection request =
                (HttpURLConnection) URI.create("http://" + node.api() + "/v1/" + route + "?topic=news")
                        .toURL()
                        .openConnection();
        request.setRequestProperty(
                "Authorization",
                "Bearer " + Files.readString(directory.resolve("p9/api.token")).strip());
        request.setRequestProperty("Accept", "*/*");
        return request;
    }

    private static void expect(BufferedReader events, int number) {
        String event = events.lines()
                .filter(line -> line.contains("\"source\""))
                .findFirst()
                .orElseThrow();
        assertTrue(event.contains("\"number\":" + number + ",") && event.contains("\"text\":\"x\""), event);
    }
}
