package egoist.node.config;

import egoist.config.Section;
import egoist.config.Shape;
import egoist.node.Endpoint;
import egoist.node.mqtt.MqttSettings;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Defines the section {@code mqtt} of a node's configuration file, which lets MQTT clients publish and subscribe
 * through the node. This class declares the section's keys, and converts their values into {@link MqttSettings}.
 */
final class MqttKeys {
    static final String BLOCK = "mqtt";

    private static final int PORT = 1883;

    private MqttKeys() {}

    static Shape.Block block() {
        return Shape.Block.of(List.of(
                Parameter.text("listen", "", "address for MQTT clients, such as 127.0.0.1:" + PORT + "; off if empty"),
                Parameter.flag("remote", false, "allow mqtt.listen to be an address other than loopback"),
                Parameter.text(
                        "token-file", "", "file with the password of MQTT clients; mqtt.token in data-dir if empty"),
                Parameter.flag("confirm", false, "acknowledge a message of QoS 1 or 2 only when another member has it"),
                Parameter.integer("clients", 1024, 1, 4000, "maximum number of connected MQTT clients"),
                Parameter.integer(
                        "sessions",
                        0,
                        0,
                        4000,
                        "maximum number of persistent MQTT sessions with subscriptions, connected or not; 0 for as many as mqtt.clients"),
                Parameter.duration(
                        "session-expiry",
                        "0s",
                        "0s",
                        "8760h",
                        "absence of its client after which a persistent session ends; 0s for never")));
    }

    /** Parses {@code mqtt.listen}. A port alone means loopback. */
    static Endpoint address(String text) {
        return Endpoint.parse(text.matches("[0-9]+") ? "127.0.0.1:" + text : text, PORT);
    }

    /** Returns null if the listener is off. */
    static @Nullable MqttSettings settings(Section root, Path data) {
        Section block = root.section(BLOCK);
        Parameters given = block.parameters();
        if (given.text("listen").isEmpty()) {
            return null;
        }
        String token = given.text("token-file");
        return new MqttSettings(
                address(given.text("listen")),
                token.isEmpty()
                        ? data.resolve("mqtt.token")
                        : block.origin("token-file").source().resolve(token),
                given.integer("clients"),
                given.integer(given.integer("sessions") == 0 ? "clients" : "sessions"),
                MessageKeys.age(given.micros("session-expiry")),
                given.flag("confirm"));
    }
}
