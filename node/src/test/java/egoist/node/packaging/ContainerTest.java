package egoist.node.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import egoist.node.Await;
import egoist.node.ClassPath;
import egoist.node.Loopback;
import egoist.node.http.internal.SlowClientLimits;
import egoist.node.log.internal.NodeLog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Runs the commands of the Containerfile with its variables, in a folder that stands for the image. */
@Tag("slow")
@Timeout(600)
class ContainerTest {
    @TempDir
    private Path root;

    private String instruction(String name) throws IOException {
        return Files.readAllLines(Path.of("packaging", "Containerfile")).stream()
                .filter(line -> line.startsWith(name + " "))
                .findFirst()
                .orElseThrow()
                .substring(name.length() + 1);
    }

    private String[] words(String name) throws IOException {
        String line = instruction(name)
                .replace(
                        "/usr/lib/egoist/bin",
                        Path.of("packaging").toAbsolutePath().toString());
        return JsonMapper.shared().readValue(line.substring(line.indexOf('[')), String[].class);
    }

    private ProcessBuilder inside(List<String> command) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(root.toFile()).redirectErrorStream(true);
        for (String variable : instruction("ENV").split(" ", -1)) {
            String[] parts = variable.split("=", 2);
            builder.environment().put(parts[0], root + parts[1]);
        }
        return builder;
    }

    private String output(int code, List<String> command) throws Exception {
        Process process = inside(command).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(code, process.waitFor(), output);
        return output;
    }

    @Test
    void commandsAndTheHealthCheckFindTheNode() throws Exception {
        Files.writeString(
                Files.createDirectories(root.resolve("etc/egoist")).resolve("node.yaml"),
                "name: boxed\nlisten: 127.0.0.1:0\nsecurity.insecure: true\napi.listen: " + Loopback.freeEndpoint());
        List<String> check = List.of(words("HEALTHCHECK"));
        NodeLog log = new NodeLog(root.resolve("log"));
        Process node = inside(ClassPath.nodeCommand(words("CMD")))
                .redirectOutput(log.file().toFile())
                .start();
        try {
            Await.until("the start", log::showsStart, () -> node);
            Await.until("its health", () -> inside(check).start().waitFor() == 0, () -> node);
            assertTrue(
                    output(0, ClassPath.nodeCommand("reload", "--timeout=120")).contains("unchanged"));
            assertTrue(output(0, ClassPath.nodeCommand("identity", "show")).contains("boxed"));
        } finally {
            node.destroyForcibly().waitFor();
        }
        output(1, check);
    }

    @Test
    void theHealthCheckFailsWithTheNodesReason() throws Exception {
        HttpServer api = SlowClientLimits.createServer(Loopback.freeEndpoint().resolve(), 1);
        api.createContext("/healthz", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(503, 0);
                exchange.getResponseBody().write("stuck for 200 s\n".getBytes(StandardCharsets.UTF_8));
            }
        });
        api.start();
        try {
            Files.writeString(
                    Files.createDirectories(root.resolve("var/lib/egoist")).resolve("api.address"),
                    Loopback.HOST + ":" + api.getAddress().getPort() + "\n");
            assertTrue(output(1, List.of(words("HEALTHCHECK"))).endsWith("stuck for 200 s\n"));
        } finally {
            api.stop(0);
        }
    }
}
