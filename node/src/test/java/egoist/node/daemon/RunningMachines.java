package egoist.node.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.NodeSettings;
import egoist.node.cli.TestCommands;
import egoist.node.config.NodeConfigReader;
import egoist.node.rig.Await;
import egoist.node.rig.Loopback;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the manual in one folder for each machine. The nodes run in this process, and their seconds pass quickly. */
abstract class RunningMachines {
    @TempDir
    Path directory;

    /** Only the thread of {@link #clock} uses the supervisors. */
    private final Map<String, NodeSupervisor> running = new HashMap<>();

    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();

    final AtomicInteger polls = new AtomicInteger();

    record Run(int code, String text) {
        Run has(String... parts) {
            Stream.of(parts).forEach(part -> assertTrue(text.contains(part), part + " is not in " + text));
            return this;
        }

        Run ends(int expected) {
            assertEquals(expected, code, text);
            return this;
        }
    }

    @BeforeEach
    void startClock() {
        var unused = clock.scheduleWithFixedDelay(
                () -> {
                    running.values().forEach(NodeSupervisor::poll);
                    polls.incrementAndGet();
                },
                0,
                200,
                TimeUnit.MILLISECONDS);
    }

    @AfterEach
    void stopAll() throws Exception {
        for (String machine : List.copyOf(running.keySet())) {
            stop(machine);
        }
        clock.shutdownNow();
    }

    Path file(String machine) {
        return directory.resolve(machine).resolve("node.yaml");
    }

    Run run(String machine, String input, String command, String... flags) {
        List<String> words = new ArrayList<>(List.of(command.split(" ")));
        words.addAll(List.of("-c", file(machine).toString()));
        if (Files.notExists(file(machine))) {
            words.addAll(List.of(
                    "--no-start",
                    "--listen=" + Loopback.freeEndpoint(),
                    "--api.listen=127.0.0.1:0",
                    "--log.level=error"));
        }
        words.addAll(List.of(flags));
        String[] arguments = words.toArray(String[]::new);
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = TestCommands.commandLine(
                        Map.of(), new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)), arguments)
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments);
        return new Run(code, code == 0 && command.equals("invite") ? out.toString() : out + err.toString());
    }

    Run at(String machine, String command, String... flags) {
        return run(machine, "", command, flags);
    }

    Run deploy(String... flags) {
        return at("server", "deploy", flags);
    }

    void start(String machine) throws Exception {
        NodeConfigReader reader = new NodeConfigReader(Map.of());
        Supplier<StartConfig> read = () -> StartConfig.read(reader, file(machine), List.of());
        clock.submit(() -> {
                    NodeSupervisor supervisor = new NodeSupervisor(
                            read.get(),
                            read,
                            () -> new NodeConfigReader(Map.of()).read(file(machine), List.of()),
                            new StartSummary(NodeSettings.Role.MEMBER, new PrintWriter(new StringWriter())),
                            restarts -> {});
                    running.put(machine, supervisor);
                    supervisor.start();
                    return supervisor;
                })
                .get();
    }

    void stop(String machine) throws Exception {
        clock.submit(() -> running.remove(machine).close()).get();
    }

    /** Founds an overlay, and returns the token of the member {@code late}. */
    String found(String... flags) throws Exception {
        List<String> all = new ArrayList<>(List.of(
                "--name=server",
                "--for=late",
                "--protocol.boot-delay=300ms",
                "--protocol.join-retry=300ms",
                "--protocol.ping=3s",
                "--protocol.drain=0s"));
        all.addAll(List.of(flags));
        String token = at("server", "invite", all.toArray(String[]::new)).ends(0).text;
        start("server");
        return token;
    }

    void join(String machine, String token, String... flags) throws Exception {
        run(machine, token, "join", flags).ends(0);
        start(machine);
        at(machine, "status", "--wait=" + Await.DEADLINE.toSeconds()).ends(0);
    }

    void add(String machine, String... flags) throws Exception {
        join(machine, at("server", "invite", "--for=" + machine).ends(0).text, flags);
    }

    void await(String machine, String command, String part) throws Exception {
        await(machine, command, text -> text.contains(part));
    }

    void await(String machine, String command, Predicate<String> output) throws Exception {
        Await.until(command, () -> output.test(at(machine, command).text), () -> at(machine, command));
    }

    void edit(String machine, String key, String value) throws IOException {
        Files.writeString(
                file(machine), Files.readString(file(machine)).replaceFirst("(?m)^" + key + ":.*", key + ": " + value));
    }

    void writePolicy(String machine, String body) throws IOException {
        Files.writeString(file(machine).resolveSibling("Mine.java"), """
                import static java.nio.file.StandardOpenOption.*;

                import egoist.protocol.overlay.Wiring;
                import egoist.protocol.policy.*;

                public class Mine implements WiringPolicy {
                    public Wiring choose(WiringProblem problem) { %s }
                }
                """.formatted(body));
    }
}
