package egoist.node.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import egoist.node.ClassPath;
import egoist.node.Endpoint;
import egoist.node.Loopback;
import egoist.node.cli.HangUps;
import egoist.node.cli.NodeCommand;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Configurations, keys and data directories of released versions keep working. The samples were made on 127.0.90.x and
 * 127.0.93.x, so the default tests move the nodes to 127.0.0.1; the simulator's tests replay their journals.
 */
class StoredNodeTest {
    private static final String N1_OF_915B121 = "855f1ed3d600c132abdd92049ced5cec";
    private static final String N2_OF_3876B80 = "622411bf0adaf262e2d7ab5f0846ac21";
    private static final String N3_OF_3876B80 = "4550f29d3dd9946355f1d881bcc2044e";
    /** The epoch of an announcement is a time in microseconds since 1970, shifted left by this many bits. */
    private static final int EPOCH_BITS = 10;

    @TempDir
    private Path folder;

    private long storedIncarnation(String name) throws IOException {
        return Long.parseLong(
                Files.readString(folder.resolve("data-" + name + "/life")).strip());
    }

    private static void assertAnnounces(StoredNode node, String id, String name, long incarnation) throws Exception {
        JsonNode own = node.announcement(id);
        assertEquals(name, own.path("name").asString());
        assertEquals("n2", own.path("links").path(0).path("name").asString());
        assertTrue(own.path("epoch").asLong() >> EPOCH_BITS > incarnation, own + " is older than " + incarnation);
    }

    @Test
    void nodesWithCertificatesKeepTheirIdsAndEpochs() throws Exception {
        StoredNode.copy("915b121", folder);
        long incarnation = storedIncarnation("n1");
        Endpoint first = Loopback.freeEndpoint();
        Endpoint second = Loopback.freeEndpoint();
        try (StoredNode n1 = new StoredNode(folder, "n1", "listen=" + first, "overlay.bootstrap=" + second);
                StoredNode n2 = new StoredNode(folder, "n2", "listen=" + second, "overlay.bootstrap=" + first)) {
            assertAnnounces(n1, N1_OF_915B121, "n1", incarnation);
            assertEquals("n1", n2.announcement(N1_OF_915B121).path("name").asString());
        }
    }

    @Test
    void nodesWithAnOverlayKeyKeepTheirIdsNamesAndForwards() throws Exception {
        StoredNode.copy("3876b80", folder);
        long incarnation = storedIncarnation("n3");
        Endpoint second = Loopback.freeEndpoint();
        Endpoint third = Loopback.freeEndpoint();
        Endpoint forward = Loopback.freeEndpoint();
        Endpoint service = Loopback.freeEndpoint();
        move("n3.yaml", "127.0.93.13:7381", forward);
        move("n3.yaml", "127.0.93.13:7382", Loopback.freeEndpoint());
        move("n2.yaml", "127.0.93.12:7380", service);
        try (StoredNode n3 = new StoredNode(folder, "n3", "listen=" + third, "overlay.bootstrap=" + second)) {
            n3.await("its API", () -> n3.get("/v1/status").has("id"));
            assertEquals("n2", n3.post("/v1/forget?name=n2").path("forgotten").asString(), "remembered before n2 runs");
            try (StoredNode n2 = new StoredNode(folder, "n2", "listen=" + second, "overlay.bootstrap=" + third)) {
                assertAnnounces(n3, N3_OF_3876B80, "n3", incarnation);
                assertEquals("n2", n2.announcement(N2_OF_3876B80).path("name").asString());
                assertForwards(n3, forward, service);
            }
        }
    }

    private void move(String file, String from, Endpoint to) throws IOException {
        Files.writeString(
                folder.resolve(file), Files.readString(folder.resolve(file)).replace(from, to.toString()));
    }

    private static void assertForwards(StoredNode entry, Endpoint forward, Endpoint service) throws Exception {
        HttpServer server = HttpServer.create(service.resolve(), 0);
        server.createContext("/", exchange -> exchange.sendResponseHeaders(204, -1));
        server.start();
        HttpClient client = HttpClient.newHttpClient();
        HttpRequest request =
                HttpRequest.newBuilder(URI.create("http://" + forward + "/")).build();
        try {
            entry.await("an answer through the forward", () -> {
                try {
                    return client.send(request, HttpResponse.BodyHandlers.discarding())
                                    .statusCode()
                            == 204;
                } catch (IOException e) {
                    return false; // the entry does not know yet that the exit carries streams
                }
            });
        } finally {
            server.stop(0);
        }
    }

    /** The bootstrap node is not started, so the nodes can only find each other by the members they stored. */
    @ParameterizedTest
    @CsvSource({"915b121, n1, " + N1_OF_915B121, "3876b80, n3, " + N3_OF_3876B80})
    @Tag("live")
    void nodesAtTheirStoredAddressesFindTheirStoredMembers(String commit, String name, String id) throws Exception {
        StoredNode.copy(commit, folder);
        long incarnation = storedIncarnation(name);
        try (StoredNode node = new StoredNode(folder, name);
                StoredNode n2 = new StoredNode(folder, "n2")) {
            assertAnnounces(node, id, name, incarnation);
            assertEquals(name, n2.announcement(id).path("name").asString());
        }
    }

    @Test
    void aProgramThatEmbedsNodesCompilesAndRunsUnchanged() throws Exception {
        String source = "../sim/src/test/resources/released/3876b80/programs/Embed.java";
        assertEquals(
                0,
                ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-cp", ClassPath.text(), "-d", folder.toString(), source));
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Djava.io.tmpdir=" + folder,
                        "-cp",
                        folder + File.pathSeparator + ClassPath.text(),
                        "Embed")
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        assertTrue(output.contains("linked to first"), output);
    }

    @Test
    void theAuthorityGoesOnIssuing() throws IOException {
        StoredNode.copy("915b121", folder);
        run(
                "ca",
                "issue",
                "--ca",
                folder.resolve("ca").toString(),
                "--name",
                "n9",
                "--out",
                folder.resolve("n9").toString());
        JsonNode identity = JsonMapper.shared()
                .readTree(run(
                        "identity",
                        "show",
                        "--format=json",
                        "--security.keystore=" + folder.resolve("n9/n9.p12"),
                        "--security.password-file=" + folder.resolve("n9/n9.password"),
                        "--security.truststore=" + folder.resolve("n1/ca.crt")));
        assertEquals("n9", identity.path("name").asString());
        assertEquals("CN=authority of lab", identity.path("issuer").asString());
    }

    private static String run(String... arguments) {
        StringWriter out = new StringWriter();
        int code = NodeCommand.commandLine(Map.of(), new HangUps())
                .setOut(new PrintWriter(out))
                .execute(arguments);
        assertEquals(0, code, out.toString());
        return out.toString();
    }
}
