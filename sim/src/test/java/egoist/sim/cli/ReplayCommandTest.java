package egoist.sim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.config.Programs;
import egoist.config.Source;
import egoist.journal.JournaledPeer;
import egoist.program.CheckedPolicy;
import egoist.program.JavaProgram;
import egoist.protocol.BasicEnvironment;
import egoist.protocol.Environment;
import egoist.protocol.LinkBias;
import egoist.protocol.PeerRecipe;
import egoist.protocol.RingOrder;
import egoist.protocol.Timer;
import egoist.protocol.message.JoinReply;
import egoist.protocol.message.LinkAccept;
import egoist.protocol.message.Message;
import egoist.protocol.message.Ping;
import egoist.protocol.message.Pong;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.sim.cli.programs.OwnFiles;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/**
 * Tests the replay of a journal, which is the record of a peer's inputs and outputs. An intact journal replays
 * identically, an altered line is reported, and files that are not journals are rejected.
 */
@ResourceLock(Resources.SYSTEM_PROPERTIES)
@Tag("slow")
class ReplayCommandTest {
    @TempDir
    private Path directory;

    private record Wake(long atMicros, Timer timer) {}

    /** Records the journal of a peer with three passive partners that answer pings and accept links. */
    private static List<String> journal(String policy, RingOrder ring, LinkBias.Source bias) {
        List<String> lines = new ArrayList<>();
        PriorityQueue<Wake> wakes = new PriorityQueue<>(Comparator.comparingLong(Wake::atMicros));
        ArrayDeque<Runnable> next = new ArrayDeque<>();
        JournaledPeer[] peer = new JournaledPeer[1];
        PeerRecipe recipe = new PeerRecipe(2, policy, Map.of(), "delay", Map.of("epoch", "5s"), ownPolicy(policy));
        Environment network = new BasicEnvironment() {
            private long now = 1_000_000;

            @Override
            public long nowMicros() {
                return now++;
            }

            @Override
            public void send(int to, Message message) {
                if (message instanceof Ping ping) {
                    next.add(() -> peer[0].receive(to, new Pong(ping.sentMicros(), 0)));
                } else if (message.kind() == Message.Kind.JOIN_REQUEST) {
                    next.add(() -> peer[0].receive(to, new JoinReply(new int[] {1, 2, 3})));
                } else if (message.kind() == Message.Kind.LINK_OPEN) {
                    next.add(() -> peer[0].receive(to, new LinkAccept(0)));
                }
            }

            @Override
            public void wake(Timer timer, long delayMicros) {
                wakes.add(new Wake(now + delayMicros, timer));
            }

            @Override
            public void solve(WiringProblem problem) {
                next.add(() -> peer[0].adopt(recipe.config().policy().choose(problem)));
            }

            @Override
            public double localLoad() {
                while (!wakes.isEmpty() && next.isEmpty() && wakes.peek().atMicros() > now) {
                    now = wakes.peek().atMicros();
                }
                return 0.25;
            }
        };
        peer[0] = new JournaledPeer(0, 7, recipe, ring, bias, network, lines::add);
        peer[0].start();
        for (int i = 0; i < 400; i++) {
            if (next.isEmpty()) {
                peer[0].expire(wakes.remove().timer());
            } else {
                next.remove().run();
            }
        }
        return lines;
    }

    private static int replay(Path file, StringWriter out, String... more) {
        PrintWriter writer = new PrintWriter(out);
        String[] arguments = new String[more.length + 2];
        arguments[0] = "replay";
        arguments[1] = file.toString();
        System.arraycopy(more, 0, arguments, 2, more.length);
        return Run.parserFor(arguments).setOut(writer).setErr(writer).execute(arguments);
    }

    @Test
    void acceptsAJournalAndRejectsTamperedAndOtherFiles() throws Exception {
        List<String> lines = journal("best-response", RingOrder.BY_ID, LinkBias.Source.NOBODY);
        Path file = directory.resolve("journal");
        Files.write(file, lines);
        StringWriter same = new StringWriter();
        assertEquals(0, replay(file, same), same.toString());
        assertTrue(same.toString().contains("identical"), same.toString());
        assertTrue(lines.stream().anyMatch(line -> line.contains(" adopt ")), "the journal holds no decision");

        int outputs = lines.size() - 1;
        lines.set(outputs, "  99 0");
        Files.write(file, lines);
        StringWriter different = new StringWriter();
        assertEquals(SimExitCodes.FAILED, replay(file, different));
        assertTrue(different.toString().contains("line " + (outputs + 1)), different.toString());

        Files.writeString(file, "peers: 30\n");
        StringWriter none = new StringWriter();
        assertEquals(2, replay(file, none));
        assertTrue(none.toString().contains("not a journal"), none.toString());
    }

    @Test
    void aJournalThatDiffersIsReadToItsEndAndNamesTheVersionThatRepeatsIt() throws Exception {
        List<String> lines = journal("best-response", RingOrder.BY_ID, LinkBias.Source.NOBODY);
        long inputs = lines.stream().filter(line -> line.startsWith("  ")).count();
        int firstOutputs = lines.indexOf(
                lines.stream().filter(line -> line.startsWith("  ")).findFirst().orElseThrow());
        lines.set(firstOutputs, "  99 0");
        Path file = Files.write(directory.resolve("journal"), lines);
        StringWriter own = new StringWriter();
        assertEquals(SimExitCodes.FAILED, replay(file, own));
        assertTrue(own.toString().startsWith(inputs + " inputs, 0 decisions"), own.toString());
        assertFalse(own.toString().contains("another version"), own.toString());

        lines.set(1, "version 0.99.0");
        assertReplay(SimExitCodes.FAILED, "Egoist 0.99.0 repeats it", Files.write(file, lines));

        lines.set(0, "egoist-journal 1");
        lines.set(1, "ties own");
        assertReplay(SimExitCodes.FAILED, "Egoist 0.17 repeats it", Files.write(file, lines));

        lines.addAll(List.of("1 0.0 receive 1 xyz", "  0 0"));
        assertReplay(2, "line " + (lines.size() - 1) + ": ", Files.write(file, lines));
    }

    @Test
    void theEarlierPiecesOfAJournalAreReplayedToo() throws Exception {
        List<String> lines = journal("best-response", RingOrder.BY_ID, LinkBias.Source.NOBODY);
        Path file = directory.resolve("journal");
        int third = lines.size() / 3;
        Files.write(directory.resolve("journal.3"), List.of("egoist-journal 1", "another life"));
        Files.write(directory.resolve("journal.2"), lines.subList(0, third));
        Files.write(directory.resolve("journal.1"), lines.subList(third, 2 * third));
        Files.write(file, lines.subList(2 * third, lines.size()));
        StringWriter same = new StringWriter();
        assertEquals(0, replay(file, same), same.toString());
        assertTrue(same.toString().startsWith("401 inputs"), same.toString());
        Files.delete(directory.resolve("journal.2"));
        StringWriter late = new StringWriter();
        assertEquals(2, replay(file, late));
        assertTrue(late.toString().contains("journal.1 is the oldest piece left"), late.toString());
    }

    /**
     * The journal must record the order of the peers on the ring, which in this test is the reverse of their id order.
     */
    @Test
    void theRingIsReplayedToo() throws Exception {
        List<String> lines = journal("k-regular", id -> -id, LinkBias.Source.NOBODY);
        assertTrue(lines.contains("place 3 -3"), "the journal tells no place");
        Path file = directory.resolve("journal");
        Files.write(file, lines);
        StringWriter same = new StringWriter();
        assertEquals(0, replay(file, same), same.toString());
        lines.removeIf(line -> line.startsWith("place "));
        Files.write(file, lines);
        StringWriter forwards = new StringWriter();
        assertEquals(SimExitCodes.FAILED, replay(file, forwards), "on another ring it decides otherwise: " + forwards);
    }

    /** Simulates an operator who excludes one peer after some decisions and later allows it again. */
    @Test
    void biasesAreReplayedToo() throws Exception {
        int[] asked = {0};
        List<String> lines = journal(
                "best-response",
                RingOrder.BY_ID,
                id -> ++asked[0] > 30 && asked[0] < 90 && id == 2
                        ? LinkBias.EXCLUDED
                        : id == 3 ? new LinkBias(false, 20_000, 1500) : LinkBias.NONE);
        assertTrue(lines.contains("bias 2 excluded"), "the journal tells of nobody excluded");
        assertTrue(lines.contains("bias 2 +0 x1000"), "or readmitted");
        assertTrue(lines.contains("bias 3 +20000 x1500"), "or disliked");
        Path file = directory.resolve("journal");
        Files.write(file, lines);
        StringWriter same = new StringWriter();
        assertEquals(0, replay(file, same), same.toString());
        lines.removeIf(line -> line.startsWith("bias "));
        Files.write(file, lines);
        StringWriter unbiased = new StringWriter();
        assertEquals(SimExitCodes.FAILED, replay(file, unbiased), "without bias it decides otherwise: " + unbiased);
    }

    /** A journal recorded with a policy from an operator's own file replays only if that file is unchanged. */
    @Test
    void aCustomPolicyIsReplayedToo() throws Exception {
        try (OwnFiles own = new OwnFiles(directory)) {
            Path policy = own.write("Closest.java", OwnFiles.CLOSEST);
            Path file = own.folder.resolve("journal");
            Files.write(file, journal(policy.toString(), RingOrder.BY_ID, LinkBias.Source.NOBODY));
            assertReplay(2, "egoist sim allow " + own.folder, file);
            assertReplay(0, "identical", file, "--policy", policy.toString());
            own.allowed();
            assertReplay(0, "identical", file);
            own.write("Closest.java", OwnFiles.CLOSEST + "// edited");
            assertReplay(2, policy + ", which has changed since then, is needed", file);
            Files.delete(policy);
            assertReplay(2, policy + ", which is missing, is needed", file);
        }
    }

    private static void assertReplay(int code, String expected, Path file, String... more) {
        StringWriter out = new StringWriter();
        assertEquals(code, replay(file, out, more), out.toString());
        assertTrue(out.toString().contains(expected), out.toString());
    }

    /** Loads the policy of a Java file; null for a built-in one. */
    private static WiringPolicy ownPolicy(String name) {
        if (!name.matches(JavaProgram.NAMES)) {
            return null;
        }
        Programs.Named named = new Programs.Named(name, Source.set("", 0), List.of(), "", Map.of());
        var program = JavaProgram.open(name, named.file(), named.jarFiles(), named.type(), WiringPolicy.class);
        return (WiringPolicy) CheckedPolicy.in(program).entry().create(Map.of());
    }
}
