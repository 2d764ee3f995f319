package egoist.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.cli.TestCommands;
import egoist.node.client.ApiClient;
import egoist.node.http.Token;
import egoist.node.identity.Credentials;
import egoist.node.identity.DenyList;
import egoist.node.identity.Identity;
import egoist.node.identity.OverlayKeys;
import egoist.node.rig.Await;
import egoist.node.rig.ClassPath;
import egoist.node.rig.HangUpSignal;
import egoist.node.rig.LocalOverlay;
import egoist.node.rig.Loopback;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a node started with the systemd unit's exact command reloads its configuration on SIGHUP. */
@Tag("slow")
class HangUpTest {
    private static final int TERMINATED = 128 + 15;
    private static final String SECRET = "a secret that only this process knows";

    private final Endpoint listen = Loopback.freeEndpoint();

    @TempDir
    private Path directory;

    @Test
    void aHangUpReloadsTheConfigurationAndATerminationEndsTheNode() throws Exception {
        Process process = start(line("ExecStart="));
        try {
            String map = awaitMap(process);
            assertTrue(settings(map).contains("\"links.exclude\",\"value\":\"\""), settings(map));
            write("name: hung\nk: 4\nlinks: {exclude: n7}\nlog: {level: debug}\nexpose: 80 to n1\n");
            signal(process, "HUP");
            await("expose is '80 to n1', was ''");
            await("links.exclude is 'n7', was ''");
            await("log.level is 'debug', was 'info'");
            await("k is '4', was '6'");
            await("'n7' (excluded) is not a member");
            assertTrue(settings(map).contains("\"links.exclude\",\"value\":\"n7\""), "the pages tell");

            write("name: hung\nlinks: {exclude: n7, bias: n8=bad}\n");
            signal(process, "HUP");
            await("the previous one stays in effect");
            assertTrue(settings(map).contains("\"links.exclude\",\"value\":\"n7\""), "nothing has changed");
            signal(process, "TERM");
            assertTrue(
                    process.waitFor(Await.DEADLINE_MILLIS, TimeUnit.MILLISECONDS),
                    "it goes on after a termination: " + output());
            assertEquals(TERMINATED, process.exitValue());
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void theReloadCommandPrintsWhatAHangUpWouldLog() throws Exception {
        Process process = start(line("ExecStart="));
        try {
            String api = URI.create(awaitMap(process)).getAuthority();
            write("name: hung\nk: 4\nlinks: {exclude: n7}\n");
            assertEquals(
                    List.of(
                            "0",
                            "k is '4', was '6'",
                            "links.exclude is 'n7', was ''",
                            "'n7' (excluded) is not a member"),
                    reload(api));
            assertEquals("0", reload(api, "--log-level", "debug").get(0));
            await("logs at level debug until the configuration is reloaded");
            assertEquals(
                    List.of("1", "egoist node: 'debgu' is not one of error, warn, info, debug; did you mean debug?"),
                    reload(api, "--log-level", "debgu"));
            write("name: hung\nlinks: {bias: n8=bad}\n");
            List<String> refused = reload(api);
            assertEquals("1", refused.get(0));
            assertTrue(refused.get(1).contains("the previous one stays in effect"), refused.toString());
        } finally {
            process.destroyForcibly();
        }
    }

    /** Runs {@code egoist node reload} and returns its exit code and output lines. */
    private List<String> reload(String api, String... arguments) {
        List<String> words = new ArrayList<>(List.of("reload", "--api", api, "--token-file"));
        words.add(directory.resolve("data/api.token").toString());
        words.addAll(List.of(arguments));
        StringWriter told = new StringWriter();
        int code = TestCommands.commandLine(Map.of(), words.toArray(String[]::new))
                .setOut(new PrintWriter(told, true))
                .setErr(new PrintWriter(told, true))
                .execute(words.toArray(String[]::new));
        List<String> lines = new ArrayList<>(List.of(Integer.toString(code)));
        lines.addAll(told.toString().lines().toList());
        return lines;
    }

    @Test
    void aTerminationLetsTheNodeDrainAndASecondOneEndsIt() throws Exception {
        Process process = start(line("ExecStart=") + " --protocol.drain 1h --protocol.boot-delay 100ms");
        try (Node neighbour = Node.start(neighbour())) {
            String map = awaitMap(process);
            Await.until("a link to the partner", () -> neighbour.status().peer().inLinks().length > 0, this::output);
            signal(process, "TERM");
            Await.until("draining", () -> answer(map + "readyz").contains("leaving"), this::output);
            assertEquals("not ready: it is leaving\n", answer(map + "readyz"));
            assertTrue(process.isAlive(), this::output);
            signal(process, "TERM");
            assertTrue(
                    process.waitFor(Await.DEADLINE_MILLIS, TimeUnit.MILLISECONDS),
                    "it drains after a second termination: " + output());
            assertEquals(TERMINATED, process.exitValue());
        } finally {
            process.destroyForcibly();
        }
    }

    /** Sends SIGHUP as soon as the JVM reaches the node's code, long before the node listens. */
    @Test
    @Tag("live")
    void aHangUpDuringStartupIsHandledLater() throws Exception {
        Process process = start(line("ExecStart="));
        try {
            while (process.isAlive() && !hasThreadOfItsOwn(process)) {
                Thread.sleep(5);
            }
            assertTrue(!output().contains("http://"), "it is up already, this tries nothing: " + output());
            for (int i = 0; i < 3; i++) {
                signal(process, "HUP");
            }
            awaitMap(process);
            await("the configuration was reloaded and is unchanged");
            signal(process, "TERM");
            assertTrue(
                    process.waitFor(Await.DEADLINE_MILLIS, TimeUnit.MILLISECONDS),
                    "it goes on after a termination: " + output());
            assertEquals(TERMINATED, process.exitValue());
        } finally {
            process.destroyForcibly();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 200, 500, 900})
    @Tag("live")
    void aTerminationAtTheBeginningEndsItCleanly(int afterMillis) throws Exception {
        Process process = start(line("ExecStart="));
        try {
            Thread.sleep(afterMillis);
            signal(process, "TERM");
            assertTrue(
                    process.waitFor(Await.DEADLINE_MILLIS, TimeUnit.MILLISECONDS),
                    "it goes on after a termination: " + output());
            assertEquals(TERMINATED, process.exitValue(), output());
            assertFalse(output().contains("xception") || output().contains("bug in Egoist"), output());
        } finally {
            process.destroyForcibly();
        }
    }

    private static boolean hasThreadOfItsOwn(Process process) throws IOException {
        try (var threads = Files.list(Path.of("/proc/" + process.pid() + "/task"))) {
            return threads.anyMatch(thread -> name(thread).startsWith("egoist"));
        }
    }

    private static String name(Path thread) {
        try {
            return Files.readString(thread.resolve("comm"));
        } catch (IOException e) {
            return ""; // the process has exited
        }
    }

    /** Returns the settings of an in-process node of the same overlay. */
    private NodeSettings neighbour() throws Exception {
        Credentials credentials = Credentials.sharedKey(
                Identity.selfSigned("partner", "egoist"), OverlayKeys.of(SECRET), DenyList.empty());
        return NodeSettings.of(
                        "egoist",
                        Loopback.freeEndpoint(),
                        directory.resolve("partner"),
                        credentials,
                        LocalOverlay.fast(2))
                .withBootstraps(List.of(listen));
    }

    private Path write(String yaml) throws IOException {
        return Files.writeString(directory.resolve("node.yaml"), yaml);
    }

    private void await(String line) throws Exception {
        Await.until("'" + line + "'", () -> output().contains(line), this::output);
    }

    /** Returns the value of a key in the systemd unit, joined into one line. */
    private static String line(String key) throws IOException {
        String unit =
                Files.readString(Path.of("packaging", "egoist-node.service")).replace("\\\n", " ");
        return unit.lines()
                .filter(line -> line.startsWith(key))
                .map(line -> line.substring(key.length()))
                .findFirst()
                .orElseThrow();
    }

    /** Starts the command with this JVM, the classes under test and temporary files. */
    private Process start(String command) throws IOException {
        Path key = directory.resolve("overlay.key");
        Files.createFile(key, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(key, SECRET + "\n");
        List<String> words = new ArrayList<>();
        for (String word : command.trim().split(" +")) {
            switch (word) {
                case "/usr/bin/java" ->
                    words.add(Path.of(System.getProperty("java.home"), "bin", "java")
                            .toString());
                case "@/usr/lib/egoist/egoist-node.options" -> words.add("@packaging/egoist-node.options");
                case "-jar" -> words.addAll(List.of("-XX:TieredStopAtLevel=1", "-cp"));
                case "/usr/lib/egoist/egoist-node.jar" ->
                    words.addAll(List.of(ClassPath.text(), NodeCli.class.getName()));
                case "${ROLE}" -> words.add(line("Environment=ROLE="));
                case "/etc/egoist/node.yaml" -> words.add(write("name: hung\n").toString());
                case "/var/lib/egoist" -> words.add(directory.resolve("data").toString());
                default -> words.add(word);
            }
        }
        for (String setting :
                List.of("listen=" + listen, "api.listen=127.0.0.1:0", "security.overlay-key-file=" + key)) {
            words.add("--set");
            words.add(setting);
        }
        return new ProcessBuilder(HangUpSignal.receivedBy(words))
                .redirectErrorStream(true)
                .redirectOutput(log().toFile())
                .start();
    }

    private Path log() {
        return directory.resolve("log");
    }

    private String output() {
        try {
            return Files.readString(log());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until the node prints the address of its map, which shows that it is running. */
    private String awaitMap(Process process) throws InterruptedException {
        for (int i = 0; i < Await.DEADLINE_MILLIS / 100 && process.isAlive(); i++) {
            String output = output();
            int from = output.indexOf("http://");
            int end = from < 0 ? -1 : output.indexOf('\n', from);
            if (end > 0) {
                return output.substring(from, end);
            }
            Thread.sleep(100);
        }
        throw new AssertionError("it did not start: " + output());
    }

    private static void signal(Process process, String signal) throws IOException, InterruptedException {
        assertEquals(
                0,
                new ProcessBuilder("kill", "-" + signal, Long.toString(process.pid()))
                        .start()
                        .waitFor());
    }

    private String settings(String map) throws IOException {
        return new ApiClient(Endpoint.parse(URI.create(map).getAuthority()), Await.DEADLINE)
                .get(
                        "/v1/config",
                        Token.read(directory.resolve("data/api.token")).header())
                .toString();
    }

    private static String answer(String page) throws IOException, InterruptedException {
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(URI.create(page)).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }
}
