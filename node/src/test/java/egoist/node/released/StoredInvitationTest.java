package egoist.node.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.config.GivenSetting;
import egoist.node.Endpoint;
import egoist.node.Node;
import egoist.node.NodeSettings;
import egoist.node.cli.TestCommands;
import egoist.node.config.NodeConfig;
import egoist.node.config.NodeConfigReader;
import egoist.node.config.Secrets;
import egoist.node.fleet.Invitation;
import egoist.node.fleet.TokenLinks;
import egoist.node.rig.Await;
import egoist.node.rig.Loopback;
import egoist.node.rig.TestService;
import egoist.node.stream.StreamProbes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The folders and tokens that {@code invite} and {@code join} of version 0.3 (bdcdcf1) wrote keep working. The samples
 * were made on 127.0.94.x, so flags move the nodes to 127.0.0.1; no stored file is edited.
 */
@Timeout(600)
@Tag("slow")
class StoredInvitationTest {
    @TempDir
    private Path folder;

    private final Endpoint server = Loopback.freeEndpoint();
    private final Endpoint forward = Loopback.freeEndpoint();

    @BeforeEach
    void copy() throws IOException {
        StoredNode.copy("bdcdcf1", folder);
    }

    private NodeConfig config(String machine, String... sets) {
        return new NodeConfigReader(Map.of())
                .read(folder.resolve(machine + "/node.yaml"), GivenSetting.sets(List.of(sets)))
                .orThrow();
    }

    private static Node start(NodeConfig config) throws IOException {
        Node node = Node.start(config.nodeSettings(NodeSettings.Role.MEMBER));
        assertEquals(List.of(), node.streams().follow(config.streams()));
        return node;
    }

    private String run(String input, String command, String machine, String... flags) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        String[] words = Stream.concat(
                        Stream.of(command, "--no-start", "--config=" + folder.resolve(machine + "/node.yaml")),
                        Stream.of(flags))
                .toArray(String[]::new);
        int code = TestCommands.commandLine(
                        Map.of(), new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)), words)
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(words);
        assertEquals(0, code, err.toString());
        return out.toString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"key", "certificates"})
    void theStoredLaptopReachesTheStoredServerByName(String kind) throws Exception {
        assertEquals(3, config(kind + "/server").streams().expose().size());
        assertEquals(2, config(kind + "/laptop").streams().forward().size());
        try (TestService echo = new TestService(TestService.Work::echo);
                Node first =
                        start(config(kind + "/server", "listen=" + server, "expose=80=" + echo.port() + " to laptop"));
                Node laptop = start(config(
                        kind + "/laptop",
                        "listen=" + Loopback.freeEndpoint(),
                        "overlay.bootstrap=" + server,
                        "forward=" + forward + " -> server:80"))) {
            Await.until("an echo", this::echoes, () -> StreamProbes.failures(laptop) + " " + first.members());
        }
    }

    private boolean echoes() {
        try (Socket socket = new Socket(forward.host(), forward.port())) {
            socket.setSoTimeout(Await.DEADLINE_MILLIS);
            socket.getOutputStream().write(1);
            return socket.getInputStream().read() == 1;
        } catch (IOException e) {
            return false;
        }
    }

    @Test
    void theStoredKeyTokenIsStillWrittenAndRead() throws IOException {
        String token = Files.readString(folder.resolve("key/token"));
        Invitation now = Invitation.parse(run("", "invite", "key/server", "--api.listen="));
        assertEquals(token.strip(), new Invitation(now.overlay(), now.addresses(), now.secret()).token());
        assertEquals(
                new TokenLinks(true, Map.of("policy.policy", "balanced-best-response", "k", "6")),
                now.links(),
                "the file sets neither");
        run(token, "join", "new", "--name=new");
        assertEquals(-1, Files.mismatch(folder.resolve("key/server/overlay.key"), folder.resolve("new/overlay.key")));
        assertEquals(List.of(config("key/server").listen()), config("new").bootstraps());
    }

    @Test
    void theStoredCertificateTokenIsReadAndTheStoredAuthorityInvites() throws IOException {
        run(Files.readString(folder.resolve("certificates/token")), "join", "new");
        assertEquals(
                Secrets.identity(config("certificates/laptop")).id(),
                Secrets.identity(config("new")).id());
        String token = run("", "invite", "certificates/server", "--for=desktop", "--lasting", "--api.listen=");
        assertTrue(Invitation.parse(token).secret() instanceof Invitation.Certified);
        run(token, "join", "desktop");
        assertEquals(
                -1, Files.mismatch(folder.resolve("certificates/laptop/ca.crt"), folder.resolve("desktop/ca.crt")));
    }
}
