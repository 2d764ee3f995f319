package egoist.node.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import egoist.node.client.NodeExitCodes;
import egoist.node.demo.DevFolder;
import egoist.node.demo.DevMessages;
import egoist.node.rig.Await;
import egoist.node.rig.ClassPath;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes the overlay of {@code egoist node dev} with the commands of a second terminal. */
@Tag("slow")
class DevOverlayTest {
    /** A busy machine answers slowly. */
    private static final String TIMEOUT = "--timeout=" + Await.DEADLINE.toSeconds();

    @TempDir
    private Path here;

    @TempDir
    private Path logs;

    @Test
    @Tag("long")
    void deploymentsReachAllNodesAlsoAfterACrash() throws Exception {
        Path log = logs.resolve("dev.log");
        Process dev = process("dev", "--nodes=4", "--policy=k-random", "--api-port=0", "--for=900")
                .redirectOutput(log.toFile())
                .start();
        try {
            Await.until("the start", () -> Files.readString(log).contains("Ctrl-C") || !dev.isAlive(), () -> log);
            assertTrue(dev.isAlive(), Files.readString(log));
            DevFolder trial = DevFolder.runningFrom(here).get(0);
            String option = "--trial=" + trial.path();
            String api = "--api=" + trial.api().orElseThrow();
            awaitPolicy(api, "k-random");

            assertOutput(2, "serves the map", CommandRun.of("dev", "crash", "n2", "n1", option));
            assertOutput(2, "the nodes are n1 to n4", CommandRun.of("dev", "crash", "../n2", option));
            assertOutput(0, "n4 has crashed", CommandRun.of("dev", "crash", "n4", option));
            assertOutput(0, "n4 had crashed already", CommandRun.of("dev", "crash", "n4", option));
            assertOutput(
                    0,
                    "to undo it: egoist node deploy --policy k-random --k 2" + System.lineSeparator(),
                    runHere("deploy", "--policy=k-closest", "--wait=0"));
            assertOutput(0, "n4 runs again", CommandRun.of("dev", "revive", "n4", option));
            awaitPolicy(api, "k-closest");
            Await.until(
                    "the event",
                    () -> CommandRun.of("events", api).out().contains("n1 now runs k-closest with k = 2"),
                    () -> CommandRun.of("events", api));

            Path real = Files.writeString(here.resolve("node.yaml"), "name: real\n");
            assertOutput(2, "-c node.yaml  (the real overlay)", runHere("deploy", "--policy=k-random"));
            assertOutput(2, "omit -c", CommandRun.of("deploy", "--policy=k-random", option, "--config=" + real));
            Map<String, String> variables = Map.of("EGOIST_DATA_DIR", here.toString(), "EGOIST_NAME", "real");
            assertOutput(
                    0, "--k 2 --trial", CommandRun.with(variables, "deploy", "--policy=k-random", "--wait=0", option));
            awaitPolicy(api, "k-random");
        } finally {
            dev.destroy();
            dev.waitFor();
        }
        try (Stream<Path> files = Files.list(here)) {
            assertEquals(List.of(here.resolve("node.yaml")), files.toList());
        }
    }

    @Test
    @Tag("long")
    void commandsFindTheTokenOfATrialInItsFolder() throws Exception {
        List<Process> trials = new ArrayList<>();
        try {
            String api = startTrial(trials);
            assertOutput(0, "", runHere("publish", DevMessages.TOPIC, "hello", "--retain", TIMEOUT));
            assertOutput(0, "hello", runHere("subscribe", DevMessages.TOPIC, "--count=1", TIMEOUT));

            String second = startTrial(trials);
            assertOutput(2, "--api " + second, runHere("leave"));
            Files.writeString(here.resolve("node.yaml"), "name: real\n");
            assertOutput(2, "egoist-data", runHere("leave"));
            assertOutput(0, "leaving", runHere("leave", "--api=" + second, TIMEOUT));
            Await.until("the end of the second trial", () -> !trials.get(1).isAlive(), () -> second);
            assertOutput(0, "hello", runHere("subscribe", DevMessages.TOPIC, "--count=1", "--api=" + api, TIMEOUT));
        } finally {
            for (Process trial : trials) {
                trial.destroy();
                trial.waitFor();
            }
        }
    }

    @Test
    void aStartThatIsStoppedOrKilledLeavesNoFiles() throws Exception {
        DevFolder killed = interruptStart("", Process::destroyForcibly);
        assertTrue(Files.exists(killed.path()));
        assumeTrue(ProcessHandle.current().supportsNormalTermination());
        DevFolder stopped = interruptStart("n2", Process::destroy);
        assertFalse(Files.exists(killed.path()), "the next start deletes it");
        assertFalse(Files.exists(stopped.path()));
        assertEquals(List.of(), DevFolder.markedIn(here));
    }

    /** Ends a large overlay as soon as it has announced its start, and a node's folder exists (empty for none). */
    private DevFolder interruptStart(String node, Consumer<Process> end) throws Exception {
        Path log = logs.resolve("dev.log");
        Process dev = process("dev", "--nodes=50", "--api-port=0")
                .redirectOutput(log.toFile())
                .start();
        try {
            Await.until("the start", () -> Files.readString(log).contains("starting 50 nodes"), () -> log);
            List<DevFolder> marked = DevFolder.markedIn(here);
            assertEquals(1, marked.size());
            Await.until("the node", () -> Files.exists(marked.get(0).data(node)), () -> log);
            return marked.get(0);
        } finally {
            end.accept(dev);
            dev.waitFor();
        }
    }

    /** Returns the API address of a new overlay of {@code egoist node dev}. */
    private String startTrial(List<Process> started) throws Exception {
        Path log = logs.resolve("dev" + started.size() + ".log");
        Process dev = process("dev", "--nodes=3", "--api-port=0", "--for=900")
                .redirectOutput(log.toFile())
                .start();
        started.add(dev);
        Await.until("the start", () -> Files.readString(log).contains("Ctrl-C") || !dev.isAlive(), () -> log);
        Matcher api = Pattern.compile("leave --api (\\S+)").matcher(Files.readString(log));
        assertTrue(api.find(), Files.readString(log));
        return api.group(1);
    }

    @Test
    void withoutATrialCommandsSayWhereToRunThem() throws Exception {
        Files.writeString(
                here.resolve(".egoist-dev1"), logs.resolve("egoist-dev1").toString());
        assertOutput(NodeExitCodes.UNREACHABLE, "no longer runs", runHere("deploy", "--k=4"));
        assertOutput(
                NodeExitCodes.UNREACHABLE,
                "no overlay of 'egoist node dev' is running in",
                CommandRun.of("dev", "crash", "n2", "--trial=" + here));
        assertOutput(
                2,
                "in the folder where 'egoist node dev' is running",
                CommandRun.of("deploy", "--k=4", "--ca=" + here));
    }

    private static void awaitPolicy(String api, String policy) throws Exception {
        Await.until(
                "four members with " + policy,
                () -> {
                    Thread.sleep(300); // each command builds a command line and an HTTP client
                    CommandRun members = CommandRun.of("members", api, "--format=json");
                    return members.code() == 0
                            && members.json()
                                            .path("members")
                                            .valueStream()
                                            .filter(one ->
                                                    one.path("state").asString().matches("alive|self"))
                                            .filter(one -> one.path("policy")
                                                    .asString()
                                                    .equals(policy))
                                            .count()
                                    == 4;
                },
                () -> CommandRun.of("members", api));
    }

    private static void assertOutput(int code, String words, CommandRun run) {
        assertTrue(run.code() == code && (run.out() + run.err()).contains(words), run.toString());
    }

    private ProcessBuilder process(String... arguments) {
        return new ProcessBuilder(ClassPath.nodeCommand(arguments))
                .directory(here.toFile())
                .redirectErrorStream(true);
    }

    private CommandRun runHere(String... arguments) throws IOException, InterruptedException {
        Process process = process(arguments).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new CommandRun(process.waitFor(), output, "");
    }
}
