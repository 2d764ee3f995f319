package egoist.node.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.client.NodePresence;
import egoist.node.rig.Await;
import egoist.node.rig.ClassPath;
import egoist.node.rig.Loopback;
import egoist.node.rig.TestService;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows {@code docs/first-overlay.md} with its own commands. All machines are this one, so the test replaces the
 * addresses and ports, and an echo service stands in for the SSH server. It installs no service, but runs the command
 * of the printed unit. {@code src/test/sh/first-overlay.sh} runs the commands unchanged, with real ssh, NAT and systemd.
 */
@Timeout(900)
@Tag("slow")
class FirstOverlayGuideTest {
    private static final Pattern COMMAND = Pattern.compile("(?m)^(\\w+)\\$ (.*)\n((?:(?!```|\\w+\\$ ).*\n)*)");
    private static final Pattern WORD = Pattern.compile("'([^']*)'|(\\S+)");
    private static final String PROGRAM = "egoist-0.20.0/egoist node ";
    private static final List<String> BOTH = List.of("server", "laptop");
    private static final int FIRST_LOGIN = 6;

    private final List<MatchResult> steps = COMMAND.matcher(Files.readString(Path.of("docs/first-overlay.md")))
            .results()
            .toList();
    private final TestService sshd = new TestService(TestService.Work::echo);
    private final Map<String, Integer> forwardPorts = new HashMap<>();
    /** The command with which each machine's service starts its node. */
    private final Map<String, String> units = new HashMap<>();

    private String token = "";

    @TempDir
    private Path directory;

    FirstOverlayGuideTest() throws IOException {}

    @AfterEach
    void stop() throws Exception {
        sshd.close();
        powerOff(List.of("server", "laptop", "desktop"));
    }

    @Test
    @Tag("long")
    void theFirstCommandsLeadToAMessageAndALoginAndTheOthersExist() throws Exception {
        follow(steps.subList(0, FIRST_LOGIN));
        Await.until(
                "the access log",
                () -> read("server", "node.log").contains("access member=\"laptop\""),
                () -> read("server", "node.log"));
        for (String machine : BOTH) {
            String visible = read(machine, "node.log")
                    + read(machine, "err")
                    + read(machine, "node.yaml")
                    + NodePresence.process(data(machine)).orElseThrow().info();
            assertFalse(visible.contains(token.strip())
                    || visible.contains(read(machine, machine + ".password").strip()));
        }
        for (MatchResult step : steps.subList(FIRST_LOGIN, steps.size())) {
            if (step.group(2).startsWith(PROGRAM)) {
                TestCommands.commandLine(Map.of()).parseArgs(words(step).toArray(String[]::new));
            }
        }
    }

    /** Starts more processes than a default test may. */
    @Test
    @Tag("live")
    void bothRebootAThirdJoinsAndOneIsRemoved() throws Exception {
        follow(steps);
        assertEquals(2, units.size());
        assertFalse(logsIn("laptop"));
        assertTrue(logsIn("desktop"));
    }

    private void follow(List<MatchResult> some) throws Exception {
        for (MatchResult step : some) {
            String machine = step.group(1);
            String command = step.group(2);
            if (command.startsWith("ssh -p 2222 ")) {
                Await.until("a login from " + machine, () -> logsIn(machine), () -> read(machine, "node.log"));
            } else if (command.equals(PROGRAM + "service install")) {
                installAndReboot();
            } else if (command.startsWith(PROGRAM)) {
                run(step);
            } else {
                assertEquals("tar xzf " + PROGRAM.substring(0, PROGRAM.indexOf('/')) + ".tar.gz", command);
            }
        }
    }

    private List<String> words(MatchResult step) {
        int forwardPort = forwardPorts.computeIfAbsent(step.group(1), machine -> Loopback.freePort());
        String command = step.group(2)
                .replace(PROGRAM, "")
                .replace("'22 to", "'22=" + sshd.port() + " to")
                .replace("'2222 ", "'" + forwardPort + " ");
        List<String> words = new ArrayList<>();
        WORD.matcher(command).results().forEach(word -> words.add(word.group(word.group(1) == null ? 2 : 1)));
        return words;
    }

    /** Runs a command of the guide in its machine's folder, and compares its output if the guide shows any. */
    private void run(MatchResult step) throws Exception {
        String machine = step.group(1);
        List<String> words = words(step);
        if (Files.notExists(directory.resolve(machine))) {
            Files.createDirectory(directory.resolve(machine));
            words.add("--listen=" + Loopback.freeEndpoint());
            words.add("--api.listen=" + Loopback.freeEndpoint());
        }
        String out = run(machine, words);
        if (words.get(0).equals("invite")) {
            token = out;
        }
        if (!step.group(3).isEmpty()) {
            assertEquals(stable(step.group(3)), stable(read(machine, "err") + out));
        }
    }

    private String run(String machine, List<String> words) throws Exception {
        Path folder = directory.resolve(machine);
        ProcessBuilder builder = new ProcessBuilder(ClassPath.nodeCommand(words.toArray(String[]::new)))
                .directory(folder.toFile())
                .redirectError(folder.resolve("err").toFile());
        Process process = builder.start();
        try (OutputStream in = process.getOutputStream()) {
            in.write(words.get(0).equals("join") ? token.getBytes(StandardCharsets.US_ASCII) : new byte[0]);
        }
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), () -> read(machine, "err"));
        return out;
    }

    private void installAndReboot() throws Exception {
        for (String machine : BOTH) {
            run(machine, List.of("service", "install", "--print"))
                    .lines()
                    .filter(line -> line.startsWith("ExecStart="))
                    .forEach(line -> units.put(machine, asShellCommand(line)));
        }
        powerOff(BOTH);
        assertFalse(logsIn("laptop"));
        for (String machine : BOTH) {
            new ProcessBuilder("sh", "-c", units.getOrDefault(machine, "false"))
                    .directory(directory.resolve(machine).toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(
                            directory.resolve(machine + "/node.log").toFile()))
                    .start();
        }
    }

    /** Converts a unit's command, which is quoted as for a shell except for its dollar signs. */
    private static String asShellCommand(String execStart) {
        return execStart.replaceFirst("ExecStart=", "exec ").replace("$$", "\\$");
    }

    private void powerOff(List<String> machines) throws Exception {
        for (String machine : machines) {
            NodePresence.process(data(machine)).ifPresent(ProcessHandle::destroyForcibly);
            Await.until("the end of " + machine, () -> !NodePresence.isRunning(data(machine)), () -> machine);
        }
    }

    /** Removes the notes, and what differs from run to run. */
    private static String stable(String output) {
        // The guide shows a machine with services, but the test may run in a container.
        return output.replace(
                        "so does the end of this container", "'egoist node service install' starts it at every boot")
                .replaceAll(
                        "(?m)^(note:|Picked up) .*\n|[0-9.]+:[0-9]+|(port|process) [0-9]+|[0-9a-f]{32}|until [0-9TZ:-]+|(?<=egoist_invite_2_).*",
                        "");
    }

    private boolean logsIn(String machine) {
        try (Socket client = new Socket(InetAddress.getLoopbackAddress(), forwardPorts.getOrDefault(machine, 0))) {
            client.setSoTimeout(Await.DEADLINE_MILLIS);
            client.getOutputStream().write('S');
            return client.getInputStream().read() == 'S';
        } catch (IOException e) {
            return false;
        }
    }

    private Path data(String machine) {
        return directory.resolve(machine).resolve("egoist-data");
    }

    private String read(String machine, String file) {
        try {
            return Files.readString(directory.resolve(machine).resolve(file));
        } catch (IOException e) {
            return e.toString();
        }
    }
}
