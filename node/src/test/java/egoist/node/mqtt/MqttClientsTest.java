package egoist.node.mqtt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import egoist.node.NodeSettings;
import egoist.node.rig.Await;
import egoist.node.rig.Effort;
import egoist.node.rig.LocalOverlay;
import egoist.node.rig.Loopback;
import egoist.node.topic.MessageSettings;
import egoist.node.topic.Subscription;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.eclipse.paho.client.mqttv3.IMqttMessageListener;
import org.eclipse.paho.client.mqttv3.MqttClient;
import org.eclipse.paho.client.mqttv3.MqttConnectOptions;
import org.eclipse.paho.client.mqttv3.MqttException;
import org.eclipse.paho.client.mqttv3.persist.MemoryPersistence;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Other projects' clients exchange messages through two nodes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(600)
@Tag("slow")
@ParameterizedClass
@ValueSource(strings = {"full", "partial"})
class MqttClientsTest {
    @Parameter
    private String view;

    private MqttRig first;
    private MqttRig second;

    /** The first node acknowledges only what the second has confirmed. */
    @BeforeParameterizedClassInvocation(injectArguments = false)
    void start(@TempDir Path folder) throws Exception {
        first = start(MqttRig.nodeSettings(folder, "n1", MessageSettings.DEFAULT));
        first.server.follow(MqttRig.settings(1024, true));

        first.connect("early").send("31 'home/early' <a>").ping();
        RawClient watcher = first.connect("").subscribe("$SYS/#", 0).expect("31 '$SYS/egoist/connectivity' <cut-off>");
        second = start(MqttRig.nodeSettings(folder, "n2", MessageSettings.DEFAULT, first.node.endpoint()));

        watcher.expect("30 '$SYS/egoist/connectivity' <connected>").close();
        try (Subscription late = second.node.subscribe("home/early")) {
            assertNotNull(late.poll(Await.DEADLINE));
        }
    }

    private MqttRig start(NodeSettings full) throws IOException {
        return new MqttRig(
                MqttRig.startNode(view.equals("full") ? full : full.withPeer(LocalOverlay.partial(full.peer()))));
    }

    @AfterParameterizedClassInvocation(injectArguments = false)
    void stop() throws IOException {
        first.node.close();
        second.node.close();
        first.close();
        second.close();
    }

    private static MqttClient paho(MqttRig rig, int version) throws MqttException {
        MqttConnectOptions options = new MqttConnectOptions();
        options.setMqttVersion(version);
        options.setUserName("anybody");
        options.setPassword(MqttRig.PASSWORD.toCharArray());
        MqttClient client =
                new MqttClient("tcp://" + Loopback.HOST + ":" + rig.port(), "paho", new MemoryPersistence());
        client.setTimeToWait(Await.DEADLINE_MILLIS);
        client.connect(options);
        return client;
    }

    @Test
    void javaPaho() throws Exception {
        String topic = "home/große Küche/temperature";
        BlockingQueue<String> got = new LinkedBlockingQueue<>();
        MqttClient writer = paho(first, MqttConnectOptions.MQTT_VERSION_3_1);
        MqttClient reader = paho(second, MqttConnectOptions.MQTT_VERSION_3_1_1);
        IMqttMessageListener listener =
                (name, message) -> got.add(name + " " + message.getQos() + " " + message.isRetained() + " " + message);
        reader.subscribe("home/+/temperature", 2, listener);
        for (int qos = 0; qos <= 2; qos++) {
            String text = "21.5 C ".repeat(qos * qos * 2000);
            writer.publish(topic, text.getBytes(StandardCharsets.UTF_8), qos, false);
            assertEquals(topic + " " + qos + " false " + text, got.take());
        }
        writer.publish(topic, new byte[] {'7'}, 1, true);
        assertEquals(topic + " 1 false 7", got.take());
        reader.subscribe("home/+/temperature", 2, listener);
        assertEquals(topic + " 1 true 7", got.take());
        for (MqttClient client : List.of(writer, reader)) {
            client.disconnect(0);
            client.close();
        }
    }

    @Test
    void mosquitto() throws Exception {
        assumeTrue(succeeds("sh", "-c", "command -v mosquitto_sub"), "mosquitto's clients are not installed");
        assertEquals(
                "",
                mosquitto(
                        first,
                        "mosquitto_pub -V 5 -t home/door -m open -r -q 2 -D publish content-type text -D publish user-property k v"
                                + " -D publish response-topic back -D publish correlation-data 42"));
        assertEquals("home/door open\n", mosquitto(second, "mosquitto_sub -t +/door -C 1 -v"));
        assertEquals(
                "open,1,1,text,k:v,back,42\n",
                mosquitto(second, "mosquitto_sub -V 5 -q 1 -t home/door -C 1 -F %p,%q,%r,%C,%P,%R,%D"));
    }

    private static String mosquitto(MqttRig rig, String command) throws IOException {
        String line = command + " -h " + Loopback.HOST + " -p " + rig.port() + " -u u -P " + MqttRig.PASSWORD;
        Process process = new ProcessBuilder(line.split(" ", -1))
                .redirectErrorStream(true)
                .start();
        try {
            return assertTimeoutPreemptively(
                    Await.DEADLINE, () -> new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        } finally {
            process.destroy();
        }
    }

    @Test
    void thePythonProgramOfTheManual(@TempDir Path folder) throws Exception {
        Optional<String> python = Stream.of("/usr/bin/python3", "python3")
                .filter(one -> succeeds(one, "-c", "import paho.mqtt"))
                .findFirst();
        assumeTrue(python.isPresent(), "Python's Paho is not installed");
        String program = Files.readString(Path.of("docs/mqtt.md"))
                .split("```python\n", -1)[1]
                .split("```", -1)[0];
        Files.writeString(
                Files.createDirectory(folder.resolve("egoist-data")).resolve("mqtt.token"), MqttRig.PASSWORD + "\n");
        first.connect("").send("33 'sensors/garden/temperature' 0001 <21.5>").expect("40 0001");
        Process process = new ProcessBuilder(
                        python.get(), "-u", "-c", program.replace("1883", String.valueOf(second.port())))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        try {
            assertEquals(
                    "sensors/garden/temperature 21.5",
                    assertTimeoutPreemptively(
                            Await.DEADLINE,
                            () -> process.inputReader(StandardCharsets.UTF_8).readLine()));
        } finally {
            process.destroy();
        }
    }

    private static boolean succeeds(String... command) {
        try {
            return new ProcessBuilder(command).start().onExit().join().exitValue() == 0;
        } catch (IOException e) {
            return false;
        }
    }

    /** The profile {@code thorough} has 1,000 clients on each node and 100,000 topics, each with a filter of its own. */
    @Test
    void manyClientsAndTopics() throws Exception {
        int clients = Effort.cases(10, 1000);
        int topicsEach = Effort.cases(10, 100);
        List<RawClient> readers = new ArrayList<>();
        List<String[]> messages = new ArrayList<>();
        for (int i = 0; i < clients; i++) {
            String prefix = "'home/many/" + i + "/";
            List<String> topics = IntStream.range(0, topicsEach)
                    .mapToObj(n -> prefix + n + "'")
                    .toList();
            readers.add(second.connect("")
                    .send("82 0001 " + String.join(" 00 ", topics) + " 00")
                    .expect("90 0001" + "00".repeat(topicsEach)));
            messages.add(
                    topics.stream().map(topic -> "30 " + topic + " <value>").toArray(String[]::new));
        }
        for (String[] packets : messages) {
            first.connect("").send(packets);
        }
        for (int i = 0; i < clients; i++) {
            readers.get(i).expect(messages.get(i)).ping();
        }
    }
}
