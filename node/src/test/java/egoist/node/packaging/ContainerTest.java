package egoist.node.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import egoist.node.client.ContainerNode;
import egoist.node.client.NodePresence;
import egoist.node.http.SlowClientLimits;
import egoist.node.log.NodeLog;
import egoist.node.rig.Await;
import egoist.node.rig.ClassPath;
import egoist.node.rig.Loopback;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
                .reduce((earlier, later) -> later) // that of the last stage
                .orElseThrow()
                .substring(name.length() + 1);
    }

    private String[] words(String name) throws IOException {
        String line = instruction(name)
                .replace("/etc/egoist", root + "/etc/egoist")
                .replace("/var/lib/egoist", root + "/var/lib/egoist")
                .replace(
                        "/usr/lib/egoist/bin",
                        Path.of("packaging").toAbsolutePath().toString());
        return JsonMapper.shared().readValue(line.substring(line.indexOf('[')), String[].class);
    }

    private ProcessBuilder inside(List<String> command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(Files.createDirectories(Path.of(root + instruction("WORKDIR")))
                        .toFile())
                .redirectErrorStream(true);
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

    /** The data must stay where the image of version 0.11 had it. An empty command stands for the image's. */
    @ParameterizedTest
    @CsvSource({
        "'', node.yaml, 'data-dir: ignored', var/lib/egoist",
        "start -c own.yaml, own.yaml, 'data-dir: ../../own', own",
        "start, node.yaml, '', etc/egoist/egoist-data"
    })
    @Tag("long")
    void commandsAndTheHealthCheckFindTheNode(String command, String file, String setting, String data)
            throws Exception {
        Files.writeString(
                Files.createDirectories(root.resolve("etc/egoist")).resolve(file),
                setting + "\nname: boxed\nlisten: 127.0.0.1:0\nsecurity.insecure: true\napi.listen: "
                        + Loopback.freeEndpoint());
        List<String> check = List.of(words("HEALTHCHECK"));
        NodeLog log = new NodeLog(root.resolve("log"));
        Process node = inside(ClassPath.nodeCommand(command.isEmpty() ? words("CMD") : command.split(" ", -1)))
                .redirectOutput(log.file().toFile())
                .start();
        try {
            Await.until("the start", () -> log.showsStart() || !node.isAlive(), () -> node);
            assertTrue(NodePresence.isRunning(root.resolve(data)), log.lastMessage());
            Await.until("its health", () -> inside(check).start().waitFor() == 0, () -> node);
            assertTrue(
                    output(0, ClassPath.nodeCommand("reload", "--timeout=120")).contains("unchanged"));
            assertTrue(output(0, ClassPath.nodeCommand("identity", "show")).contains("boxed"));
            assertAnotherNodeIsKeptApart(root.resolve(data));
        } finally {
            node.destroyForcibly().waitFor();
        }
        output(1, check);
    }

    private void assertAnotherNodeIsKeptApart(Path data) throws IOException {
        Map<String, String> variables = inside(List.of()).environment();
        Path other = Files.createFile(root.resolve("other.yaml"));
        ContainerNode.publish(variables, other, root.resolve("other"));
        assertEquals(variables, ContainerNode.addTo(variables, other));
        assertTrue(Files.isSameFile(data, root.resolve("tmp/egoist-run/data")));
    }

    /** The command is not process 1. Its parent gets the name of a container's init, or of a shell that needs the node. */
    @ParameterizedTest
    @CsvSource({"/sbin/docker-init, false", "bash, true"})
    @EnabledOnOs(OS.LINUX)
    @Tag("long")
    void aNewNodeIsKnownToEndWithTheContainer(String parent, boolean keepsRunning) throws Exception {
        List<String> command =
                new ArrayList<>(List.of("bash", "-c", "exec -a $0 bash -c '\"$@\"; exit' - \"$@\"", parent));
        command.addAll(
                ClassPath.nodeCommand("invite", "--listen=" + Loopback.freeEndpoint(), "--api.listen=127.0.0.1:0"));
        try {
            String output = output(0, command);
            assertTrue(output.contains("the node ends with this container"), output);
            assertFalse(output.contains("in the background") || output.contains("service install"), output);
            assertEquals(keepsRunning, NodePresence.isRunning(root.resolve("etc/egoist/egoist-data")), output);
        } finally {
            NodePresence.process(root.resolve("etc/egoist/egoist-data")).ifPresent(node -> {
                node.destroyForcibly();
                node.onExit().join();
            });
        }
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
                    Files.createDirectories(root.resolve("tmp/egoist-run/data")).resolve("api.address"),
                    Loopback.HOST + ":" + api.getAddress().getPort() + "\n");
            assertTrue(output(1, List.of(words("HEALTHCHECK"))).endsWith("stuck for 200 s\n"));
        } finally {
            api.stop(0);
        }
    }
}
