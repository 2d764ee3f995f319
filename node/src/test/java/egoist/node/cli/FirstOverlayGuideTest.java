package egoist.node.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.Await;
import egoist.node.ClassPath;
import egoist.node.Loopback;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows {@code docs/first-overlay.md} with its own files and commands. Both machines are this one, so the test replaces the
 * addresses and ports, and a socket stands in for the SSH server.
 */
class FirstOverlayGuideTest {
    private static final Pattern FILE = Pattern.compile("(?s)```yaml\n(name: (\\w+)\n.*?)```");
    private static final Pattern COMMAND =
            Pattern.compile("(?m)^(server|laptop)\\$ (.*)\n((?:(?!```|server\\$|laptop\\$).*\n)*)");

    private final Map<String, Integer> ports = Map.of("server", Loopback.freePort(), "laptop", Loopback.freePort());
    private final Map<String, Integer> apiPorts = Map.of("server", Loopback.freePort(), "laptop", Loopback.freePort());
    private final int forwardPort = Loopback.freePort();
    private final Map<String, Process> nodes = new HashMap<>();

    @TempDir
    private Path directory;

    @AfterEach
    void stopNodes() throws InterruptedException {
        for (Process node : nodes.values()) {
            node.destroyForcibly().waitFor();
        }
    }

    @Test
    void theGuideLeadsToAConnection() throws Exception {
        String guide = Files.readString(Path.of("docs/first-overlay.md"));
        try (ServerSocket sshd = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            writeFiles(guide, sshd.getLocalPort());
            for (MatchResult step : COMMAND.matcher(guide).results().toList()) {
                if (step.group(2).startsWith("ssh ")) {
                    connect(sshd);
                } else if (step.group(2).startsWith("egoist node start ")) {
                    start(step.group(1), step.group(2));
                } else {
                    String output = run(step.group(1), step.group(2));
                    assertTrue(stable(output).startsWith(stable(step.group(3))), step.group(2) + "\n" + output);
                }
            }
        }
        Await.until("the access log", () -> log("server").contains("access member=\"laptop\""), () -> log("server"));
        assertTrue(nodes.get("laptop").waitFor(Await.DEADLINE_MILLIS, TimeUnit.MILLISECONDS), "the laptop has left");
    }

    private void writeFiles(String guide, int sshdPort) throws Exception {
        String createKey = guide.lines()
                .filter(line -> line.startsWith("(umask"))
                .findFirst()
                .orElseThrow();
        Process shell = new ProcessBuilder("sh", "-c", createKey)
                .directory(directory.toFile())
                .start();
        assertEquals(0, shell.waitFor());
        for (MatchResult file : FILE.matcher(guide).results().toList()) {
            String machine = file.group(2);
            String text = file.group(1)
                    .replace("192.0.2.10:61223", "127.0.0.1:" + ports.get("server"))
                    .replace("expose: 22 ", "expose: 22=" + sshdPort + " ")
                    .replace("2222", Integer.toString(forwardPort));
            Files.writeString(
                    directory.resolve(machine + ".yaml"),
                    text + """
                listen: 127.0.0.1:%d
                api.listen: 127.0.0.1:%d
                data-dir: %s
                """.formatted(ports.get(machine), apiPorts.get(machine), machine));
        }
    }

    /** Removes what differs from run to run: addresses, ids, delays and column widths. */
    private static String stable(String output) {
        return output.replaceAll("[0-9.]+:[0-9]+|[0-9a-f]{32}|[0-9.]+ ms|\\b(udp|tcp)\\b", "")
                .replaceAll("\\s+", " ");
    }

    private static String[] arguments(String command) {
        return command.substring("egoist node ".length()).split(" ");
    }

    private void start(String machine, String command) throws Exception {
        nodes.put(
                machine,
                new ProcessBuilder(ClassPath.nodeCommand(arguments(command)))
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve(machine + ".log").toFile())
                        .start());
        Await.until("the start of " + machine, () -> log(machine).contains("http://"), () -> log(machine));
    }

    private String run(String machine, String command) {
        List<String> words = new ArrayList<>(List.of(arguments(command)));
        words.replaceAll(
                word -> word.endsWith(".yaml") ? directory.resolve(word).toString() : word);
        if (!words.contains("-c")) {
            words.add("--api=127.0.0.1:" + apiPorts.get(machine));
        }
        if (words.contains("leave")) {
            words.add("--token-file=" + directory.resolve(machine).resolve("api.token"));
        }
        CommandRun run = CommandRun.of(words.toArray(String[]::new));
        assertEquals(0, run.code(), command + ": " + run);
        return run.out();
    }

    private void connect(ServerSocket sshd) throws IOException {
        sshd.setSoTimeout(Await.DEADLINE_MILLIS);
        try (Socket client = new Socket(InetAddress.getLoopbackAddress(), forwardPort);
                Socket service = sshd.accept()) {
            client.setSoTimeout(Await.DEADLINE_MILLIS);
            service.getOutputStream().write('S');
            assertEquals('S', client.getInputStream().read());
        }
    }

    private String log(String machine) {
        try {
            return Files.readString(directory.resolve(machine + ".log"));
        } catch (IOException e) {
            return e.toString();
        }
    }
}
