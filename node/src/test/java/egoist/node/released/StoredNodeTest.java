package egoist.node.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import egoist.node.ClassPath;
import egoist.node.NodeCli;
import egoist.node.cli.HangUps;
import egoist.node.cli.NodeCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Data directories, keys and configurations that nodes of a released version left go on working. The samples lie beside the project. */
class StoredNodeTest {
    private static final Path SAMPLE = Path.of("src/test/resources/released/915b121/node");
    private static final String ID = "855f1ed3d600c132abdd92049ced5cec";
    private static final URI DATABASE = URI.create("http://127.0.90.11:7310/v1/lsdb");
    private static final int SECONDS = 60;
    /** Epochs of announcements are microseconds since 1970 with that many bits behind them. */
    private static final int EPOCH_BITS = 10;

    private final HttpClient client = HttpClient.newHttpClient();

    @TempDir
    private Path folder;

    @BeforeEach
    void copy() throws IOException {
        assumeTrue(Files.isDirectory(SAMPLE), "no stored nodes at " + SAMPLE);
        try (Stream<Path> files = Files.walk(SAMPLE)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path target = folder.resolve(SAMPLE.relativize(file).toString());
                Files.createDirectories(target.getParent());
                Files.write(target, Files.readAllBytes(file));
                Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("rw-------"));
            }
        }
    }

    private Process start(String name) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        ClassPath.text(),
                        NodeCli.class.getName(),
                        "start",
                        "-c",
                        name + ".yaml")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(name + ".log").toFile())
                .start();
    }

    /** Their bootstrap is gone: what they remember of each other is enough. Their addresses are fixed, so one test at a time has them. */
    @Test
    void nodesKeepTheirIdsTheirMembersAndTheirEpochs() throws Exception {
        long life =
                Long.parseLong(Files.readString(folder.resolve("data-n1/life")).strip());
        Path guard = Path.of(System.getProperty("java.io.tmpdir"), "egoist-stored-nodes.lock");
        List<Process> nodes = new ArrayList<>();
        try (FileChannel channel = FileChannel.open(guard, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock lock = channel.lock()) {
            assertTrue(lock.isValid());
            nodes.add(start("n1"));
            nodes.add(start("n2"));
            JsonNode own = announcement(SECONDS);
            assertEquals("n1", own.path("name").asString());
            assertEquals("n2", own.path("links").path(0).path("name").asString());
            assertTrue(own.path("epoch").asLong() >> EPOCH_BITS > life, own + " is older than " + life);
        } finally {
            nodes.forEach(Process::destroyForcibly);
            for (Process node : nodes) {
                node.waitFor();
            }
        }
    }

    /** What n1 announces of itself, as soon as it has a link. */
    private JsonNode announcement(int seconds) throws Exception {
        for (int i = 0; i < seconds * 5; i++) {
            Thread.sleep(200);
            try {
                HttpResponse<String> answer =
                        client.send(HttpRequest.newBuilder(DATABASE).build(), HttpResponse.BodyHandlers.ofString());
                for (JsonNode origin :
                        JsonMapper.shared().readTree(answer.body()).path("origins")) {
                    if (origin.path("id").asString().equals(ID)
                            && !origin.path("links").isEmpty()) {
                        return origin;
                    }
                }
            } catch (IOException e) {
                // Its pages are not there yet.
            }
        }
        throw new AssertionError("no link in " + seconds + " s\n" + Files.readString(folder.resolve("n1.log")));
    }

    @Test
    void theAuthorityGoesOnIssuing() {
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
