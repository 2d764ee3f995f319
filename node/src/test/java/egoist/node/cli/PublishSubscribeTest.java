package egoist.node.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.Endpoint;
import egoist.node.Node;
import egoist.node.NodeSettings;
import egoist.node.client.NodeExitCodes;
import egoist.node.http.LoneNode;
import egoist.node.identity.Credentials;
import egoist.node.identity.DenyList;
import egoist.node.identity.Identity;
import egoist.node.identity.OverlayKeys;
import egoist.node.pubsub.NodeTopics;
import egoist.node.pubsub.StoreProbes;
import egoist.node.rig.Await;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.CatchUp;
import egoist.node.topic.Connectivity;
import egoist.node.topic.MessageSettings;
import egoist.node.topic.StoreLimits;
import egoist.node.topic.Topics;
import egoist.node.view.NodeProblem;
import egoist.protocol.PeerRecipe;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Runs {@code publish} and {@code subscribe} against a real node. */
@Timeout(300)
@Tag("slow")
class PublishSubscribeTest {
    @TempDir
    private Path folder;

    private LoneNode lone;

    @AfterEach
    void stop() {
        lone.close();
    }

    /** A command that runs on its own thread. */
    private final class Run {
        private final StringWriter err = new StringWriter();
        private final StringWriter text = new StringWriter();
        private final FutureTask<Integer> code;

        Run(byte[] input, OutputStream out, String arguments) {
            Map<String, String> environment =
                    Map.of("EGOIST_API", lone.api.toString(), "EGOIST_API_TOKEN_FILE", lone.tokenFile.toString());
            code = new FutureTask<>(() -> TestCommands.commandLine(environment, new ByteArrayInputStream(input), out)
                    .setOut(new PrintWriter(text, true))
                    .setErr(new PrintWriter(err, true))
                    .execute(arguments.split(" ")));
            new Thread(code, arguments).start();
        }

        void assertEnds(int expected, String message) throws Exception {
            assertEquals(expected, code.get(), err.toString());
            assertTrue(err.toString().contains(message), err.toString());
        }
    }

    private Run publish(byte[] input, String arguments) {
        return new Run(input, OutputStream.nullOutputStream(), "publish " + arguments);
    }

    private Run subscribe(OutputStream out, String options) throws Exception {
        Run run = new Run(new byte[0], out, "subscribe news " + options);
        Await.until("the subscription", () -> run.err.toString().contains("subscribed to news from n1"), () -> run.err);
        return run;
    }

    @Test
    void linesArriveOnceAndInOrderAcrossManyShortResponses() throws Exception {
        lone = new LoneNode(folder, MessageSettings.DEFAULT.withRates(2_000_000, 2_000_000), Duration.ofMillis(20));
        String lines =
                IntStream.range(0, 5000).mapToObj(i -> "Zürich " + i + "\n").collect(Collectors.joining());
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Run subscriber = subscribe(out, "--count 5000");
        publish(lines.replace("\n", "\r\n").getBytes(UTF_8), "news --lines").assertEnds(0, "");
        subscriber.assertEnds(0, "");
        assertEquals(lines, out.toString(UTF_8));
    }

    @Test
    void aSessionContinuesWhereItEndedAndAKeyPublishesOnce() throws Exception {
        lone = new LoneNode(folder);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Run first = subscribe(out, "--session s -n 1");
        publish("1\n2\n3\n".getBytes(UTF_8), "news --lines --key k").assertEnds(0, "");
        first.assertEnds(0, "");
        publish("1\n2\n3\n4\n".getBytes(UTF_8), "news --lines --key k").assertEnds(0, "");
        publish(new byte[0], "news 5 --durable").assertEnds(0, "");
        subscribe(out, "--session s -n 4").assertEnds(0, "");
        assertEquals("1\n2\n3\n4\n5\n", out.toString(UTF_8));
        lone.node().topics().subscribe("idle", List.of("news"), CatchUp.NONE).close();
        new Run(new byte[0], out, "subscribe --end-session idle").assertEnds(0, "");
        new Run(new byte[0], out, "subscribe --end-session idle").assertEnds(1, "the node has no session 'idle'");
    }

    @Test
    void consumersAreListedAndEndedAndThenGetAGap() throws Exception {
        lone = new LoneNode(folder);
        for (String name : List.of("recorder", "other")) {
            lone.node().topics().subscribe(name, List.of("news"), CatchUp.NONE).close();
        }
        ((NodeTopics) lone.node().topics()).session(NodeTopics.MQTT_SESSIONS + "recorder");
        publish("1\n2\n3\n".getBytes(UTF_8), "news --lines --durable").assertEnds(0, "");
        StoreProbes.sync((NodeTopics) lone.node().topics()).get();
        assertTrue(consumers("", 0, "").matches("(?s).*\\Rrecorder +session +3 .*\\Rrecorder +mqtt-client +0 .*"));
        consumers("--end recordr", 1, "did you mean 'recorder'?");
        consumers("--end recorder", 1, "session:recorder mqtt-client:recorder");
        consumers("--end-away 0", 2, "needs a number and a unit");
        assertTrue(consumers("--end-away 1d", 0, "").startsWith("No consumer"));
        assertTrue(consumers("--end session:recorder", 0, "").contains("recorder"));
        assertEquals(
                List.of("session:other"),
                JsonMapper.shared()
                        .readTree(consumers("--end-away 0s --format json", 0, ""))
                        .findValuesAsString("key"));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Run back = subscribe(out, "--session recorder -n 1");
        publish(new byte[0], "news 4 --durable").assertEnds(0, "");
        back.assertEnds(NodeExitCodes.MISSED, "gap");
        assertEquals("4\n", out.toString(UTF_8));
    }

    private String consumers(String options, int code, String message) throws Exception {
        Run run = new Run(new byte[0], OutputStream.nullOutputStream(), "consumers " + options);
        run.assertEnds(code, message);
        return run.text.toString();
    }

    @Test
    void aMessageThatIsNotDurableFailsWhileTheNodeHasNoLinkToItsMembers() throws Exception {
        lone = new LoneNode(folder);
        Credentials credentials = Credentials.sharedKey(
                Identity.selfSigned("n2", "lone"), OverlayKeys.of("a key for one node"), DenyList.empty());
        NodeSettings settings = NodeSettings.of(
                        "lone",
                        new Endpoint("127.0.0.1", 0),
                        folder.resolve("n2"),
                        credentials,
                        PeerRecipe.bestResponse(2))
                .withBootstraps(List.of(lone.node().endpoint()));
        NodeTopics topics = (NodeTopics) lone.node().topics();
        try (Node second = Node.start(settings)) {
            Await.until(
                    "a link",
                    () -> second.topics().connectivity() == Connectivity.CONNECTED && !topics.isUnlinked(),
                    second::status);
            publish(new byte[0], "news 1").assertEnds(0, "");
        }
        Await.until("the end of the link", topics::isUnlinked, lone.node()::status);
        publish(new byte[0], "news 2").assertEnds(NodeExitCodes.MISSED, "so 1 message may reach only");
        publish("3\n4\n".getBytes(UTF_8), "news --lines").assertEnds(NodeExitCodes.MISSED, "so 2 messages");
        publish(new byte[0], "news 5 --durable").assertEnds(0, "");
    }

    @Test
    void aNodeWithoutAStoreSaysHowToTurnItOn() throws Exception {
        lone = new LoneNode(folder);
        lone.close();
        lone.start(StoreLimits.OFF);
        publish(new byte[0], "news 5 --durable").assertEnds(1, "messages.store is false");
    }

    @Test
    void anArgumentIsRetainedAndSeveralFiltersShowTheirTopics() throws Exception {
        lone = new LoneNode(folder);
        lone.node().follow(TopicRules.parse("news from n1, home/# from all"));
        publish(new byte[9], "home/Tür open --retain").assertEnds(0, "this node is cut off");
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Run subscriber = subscribe(out, "home/+ --show-topic -n 2");
        publish(new byte[0], "news hello --confirm-timeout 1")
                .assertEnds(NodeExitCodes.MISSED, "no neighbour has confirmed");
        subscriber.assertEnds(0, "home/+ from all");
        assertEquals("home/Tür\topen\nnews\thello\n", out.toString(UTF_8));
    }

    @Test
    void aSubscriberLearnsThatItsNodeWasRemoved() throws Exception {
        lone = new LoneNode(folder);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Run subscriber = subscribe(out, "-n 1 --format json");
        lone.node()
                .problemList()
                .update("test", List.of(NodeProblem.blocking(NodeProblem.Cause.CERTIFICATE, "revoked")));
        Await.until("the event", () -> out.toString(UTF_8).contains("\"state\":\"removed\""), () -> subscriber.err);
        lone.node().publish("news", new byte[0]);
        subscriber.assertEnds(NodeExitCodes.MISSED, "this node was removed");
    }

    @Test
    void theLargestMessageArrivesByteForByteAndALargerOneIsRefused() throws Exception {
        lone = new LoneNode(folder);
        byte[] message = new byte[Topics.MAX_MESSAGE_BYTES];
        new SplittableRandom(1).nextBytes(message);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Run subscriber = subscribe(out, "-n 1 --format raw");
        publish(new byte[message.length + 1], "news").assertEnds(1, "nothing was published");
        publish(message, "news").assertEnds(0, "");
        subscriber.assertEnds(0, "");
        assertArrayEquals(message, out.toByteArray());
    }

    @Test
    void aRestartIsOutlastedAndReportedAsAGap() throws Exception {
        lone = new LoneNode(folder);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Run subscriber = subscribe(out, "-n 2 --format json");
        lone.node().publish("news", "before".getBytes(UTF_8));
        Await.until("the first message", () -> out.size() > 0, () -> subscriber.err);
        lone.close();
        lone.start();
        lone.awaitSubscribers(1);
        lone.node().publish("news", new byte[0]);
        subscriber.assertEnds(NodeExitCodes.MISSED, "gap: may have missed messages: this node has restarted");
        assertEquals(
                List.of("before", "node-restarted", ""),
                out.toString(UTF_8)
                        .lines()
                        .map(JsonMapper.shared()::readTree)
                        .map(line ->
                                line.path(line.has("text") ? "text" : "reason").asString())
                        .toList());
    }

    @Test
    void aClosedPipeEndsQuietlyAndAWithdrawnTopicIsAnError() throws Exception {
        lone = new LoneNode(folder);
        Run piped = subscribe(
                new OutputStream() {
                    @Override
                    public void write(int b) throws IOException {
                        throw new IOException("Broken pipe");
                    }
                },
                "-n 9");
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Run staying = subscribe(out, "-n 9");
        lone.node().publish("news", "hello\n".getBytes(UTF_8));
        piped.assertEnds(0, "");
        lone.node().follow(TopicRules.parse("mews from all"));
        staying.assertEnds(1, "add 'news from all'");
        assertEquals("hello\n", out.toString(UTF_8));
        new Run(new byte[0], out, "subscribe news").assertEnds(2, "did you mean mews?");
    }

    @Test
    void aFileThatCannotBeWrittenIsAnError() throws Exception {
        lone = new LoneNode(folder);
        try (OutputStream full = new FileOutputStream(folder.resolve("out").toFile()) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                throw new IOException("No space left on device");
            }
        }) {
            Run subscriber = subscribe(full, "-n 9");
            lone.node().publish("news", new byte[1]);
            subscriber.assertEnds(1, "standard output: No space left");
        }
    }

    @Test
    void errorsHaveTheirExitCodes() throws Exception {
        lone = new LoneNode(folder);
        subscribe(OutputStream.nullOutputStream(), "-n 1 --for 1").assertEnds(1, "0 of 1 messages arrived within 1 s");
        publish(new byte[0], "news/#").assertEnds(2, "only for the setting 'topics' and for subscriptions");
        Files.writeString(lone.tokenFile, "another");
        publish(new byte[0], "news").assertEnds(1, "refuses the token");
        lone.close();
        publish(new byte[0], "news").assertEnds(NodeExitCodes.UNREACHABLE, "no node answers");
    }
}
