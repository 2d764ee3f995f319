package egoist.node.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.Await;
import egoist.node.ClassPath;
import egoist.node.Loopback;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows {@code docs/first-overlay.md} with its own commands. Both machines are this one, so the test replaces the
 * addresses and ports, and a socket stands in for the SSH server. {@code src/test/sh/first-overlay.sh} runs the commands
 * unchanged, with real ssh and NAT.
 */
@Timeout(600)
class FirstOverlayGuideTest {
    private static final Pattern COMMAND = Pattern.compile("(?m)^(\\w+)\\$ (.*)\n((?:(?!```).*\n)*)");
    private static final Pattern WORD = Pattern.compile("'([^']*)'|(\\S+)");

    private final Map<String, Integer> apiPorts = Map.of("server", Loopback.freePort(), "laptop", Loopback.freePort());
    private final int forwardPort = Loopback.freePort();
    private final Map<String, ProcessHandle> nodes = new HashMap<>();

    @TempDir
    private Path directory;

    @AfterEach
    void stopNodes() throws Exception {
        nodes.values().forEach(ProcessHandle::destroyForcibly);
        // The nodes are not children of this process, so it cannot wait for them; their ports close when they end.
        for (int port : apiPorts.values()) {
            Await.until(
                    "the end of a node",
                    () -> CommandRun.of("status", "--alive", "--api=127.0.0.1:" + port)
                                    .code()
                            == NodeExitCodes.UNREACHABLE,
                    nodes::toString);
        }
    }

    @Test
    void fourCommandsLeadToAConnection() throws Exception {
        List<MatchResult> steps = COMMAND.matcher(Files.readString(Path.of("docs/first-overlay.md")))
                .results()
                .toList();
        assertEquals(4, steps.size());
        assertTrue(steps.get(0).group(2).startsWith("tar "));
        assertTrue(steps.get(3).group(2).startsWith("ssh -p 2222 "));
        try (ServerSocket sshd = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String token = run(steps.get(1), "", sshd.getLocalPort());
            run(steps.get(2), token, sshd.getLocalPort());
            // The server admits the laptop by name once its own view includes it, which may be later.
            assertEquals(
                    0,
                    CommandRun.of("status", "--wait=120", "--api=127.0.0.1:" + apiPorts.get("server"))
                            .code());
            connect(sshd);
            Await.until(
                    "the access log",
                    () -> read("server", "node.log").contains("access member=\"laptop\""),
                    () -> read("server", "node.log"));
            for (String machine : nodes.keySet()) {
                String visible = read(machine, "node.log")
                        + read(machine, "err")
                        + read(machine, "node.yaml")
                        + nodes.get(machine).info();
                assertFalse(visible.contains(token.strip())
                        || visible.contains(read(machine, "overlay.key").strip()));
            }
        }
        Path apiToken = directory.resolve("laptop/egoist-data/api.token");
        assertEquals(
                0,
                CommandRun.of("leave", "--api=127.0.0.1:" + apiPorts.get("laptop"), "--token-file=" + apiToken)
                        .code());
    }

    /** Runs a command of the guide in its machine's folder, compares its output, and returns its standard output. */
    private String run(MatchResult step, String input, int sshdPort) throws Exception {
        String machine = step.group(1);
        String command = step.group(2)
                .replace("egoist-0.4.0/egoist node ", "")
                .replace("'22 to", "'22=" + sshdPort + " to")
                .replace("'2222 ", "'" + forwardPort + " ");
        List<String> words = new ArrayList<>();
        WORD.matcher(command).results().forEach(word -> words.add(word.group(word.group(1) == null ? 2 : 1)));
        words.add("--listen=127.0.0.1:" + Loopback.freePort());
        words.add("--api.listen=127.0.0.1:" + apiPorts.get(machine));
        Path folder = Files.createDirectory(directory.resolve(machine));
        Process process = new ProcessBuilder(ClassPath.nodeCommand(words.toArray(String[]::new)))
                .directory(folder.toFile())
                .redirectError(folder.resolve("err").toFile())
                .start();
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.US_ASCII));
        }
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int code = process.waitFor();
        String err = read(machine, "err");
        Pattern.compile("process ([0-9]+)")
                .matcher(err)
                .results()
                .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid.group(1))).stream())
                .forEach(node -> nodes.put(machine, node));
        assertEquals(0, code, err);
        assertEquals(stable(step.group(3)), stable(err + out));
        return out;
    }

    /** Removes the notes, and what differs from run to run. */
    private static String stable(String output) {
        return output.replaceAll(
                "(?m)^(note:|Picked up) .*\n|[0-9.]+:[0-9]+|(port|process) [0-9]+|(?<=egoist_invite_1_).*", "");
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

    private String read(String machine, String file) {
        try {
            return Files.readString(directory.resolve(machine).resolve(file));
        } catch (IOException e) {
            return e.toString();
        }
    }
}
