package egoist.node.daemon;

import egoist.io.FileTrouble;
import egoist.node.Endpoint;
import egoist.node.Node;
import egoist.node.NodeSettings;
import egoist.node.http.Token;
import egoist.node.mqtt.MqttServer;
import egoist.node.mqtt.MqttSettings;
import egoist.node.pubsub.NodeTopics;
import egoist.node.view.MqttStatus;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Opens, reconfigures and closes the server through which MQTT clients connect to a node, according to the node's
 * current configuration. Any thread may call {@link #status}. The other methods must not be called concurrently.
 */
final class MqttPort {
    private final Node node;
    private final Path apiTokenFile;
    private volatile @Nullable MqttServer server;
    private @Nullable Token token;

    MqttPort(Node node, Path apiTokenFile) {
        this.node = node;
        this.apiTokenFile = apiTokenFile;
    }

    /** Applies the settings, which are null for no listener, and reads the token again. Returns what has failed. */
    List<String> follow(@Nullable MqttSettings settings) {
        if (settings == null) {
            close();
            return List.of();
        }
        try {
            Token next = readToken(settings.tokenFile());
            MqttServer open = server;
            if (open != null && !settings.listen().equals(open.settings().listen())) {
                apply(settings.at(open.settings().listen()), next);
                requireFree(settings.listen(), open.settings().listen());
                close();
            }
            apply(settings, next);
            return List.of();
        } catch (IOException e) {
            return List.of(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Fails if the new port is in use, so that the old listener and its clients stay connected. An unchanged port
     * number is not tested, because the old listener itself holds it.
     */
    private static void requireFree(Endpoint next, Endpoint old) throws IOException {
        try (ServerSocket probe = new ServerSocket()) {
            if (next.port() != old.port()) {
                probe.bind(next.resolve());
            }
        } catch (IOException e) {
            throw new IOException("mqtt.listen " + next + ": " + e.getMessage() + "; " + old + " stays open", e);
        }
    }

    private void apply(MqttSettings settings, Token next) throws IOException {
        MqttServer open = server;
        if (node.settings().role() == NodeSettings.Role.BOOTSTRAP) {
            throw new IOException("mqtt.listen: a bootstrap node carries no messages; use a member");
        } else if (open == null) {
            server = MqttServer.start(
                    node.id().toString(),
                    settings.listen().resolve(),
                    settings,
                    next::matches,
                    (NodeTopics) node.topics(),
                    node.problemList());
        } else {
            open.follow(settings);
            if (token == null || !token.header().equals(next.header())) {
                open.changePassword(next::matches);
            }
        }
        token = next;
    }

    private Token readToken(Path file) throws IOException {
        try {
            Token read = Token.keptIn(file);
            if (isApiToken(read)) {
                throw new IOException(file + " holds the API's token, which would let MQTT clients control the node");
            }
            return read;
        } catch (IOException e) {
            throw new IOException("mqtt.token-file: " + FileTrouble.text(e), e);
        }
    }

    private boolean isApiToken(Token candidate) {
        try {
            return Token.read(apiTokenFile).header().equals(candidate.header());
        } catch (IOException e) {
            return false; // the API has no token yet
        }
    }

    Optional<MqttStatus> status() {
        MqttServer open = server;
        return open == null ? Optional.empty() : Optional.of(open.status());
    }

    /** Publishes the last-will messages of the MQTT clients. Must be called before the node leaves the overlay. */
    void leave() {
        MqttServer open = server;
        if (open != null) {
            open.leave();
        }
    }

    void close() {
        MqttServer open = server;
        server = null;
        if (open != null) {
            open.close();
        }
    }
}
