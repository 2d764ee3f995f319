package egoist.node.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.Endpoint;
import egoist.node.Node;
import egoist.node.NodeSettings;
import egoist.node.config.Secrets;
import egoist.node.identity.CertificateAuthority;
import egoist.node.identity.GlobalId;
import egoist.node.identity.Identity;
import egoist.node.identity.RevocationList;
import egoist.node.identity.RevocationStore;
import egoist.node.rig.Await;
import egoist.node.rig.Effort;
import egoist.node.rig.Loopback;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.CatchUp;
import egoist.node.topic.Subscription;
import egoist.node.topic.TopicGap;
import egoist.node.topic.TopicItem;
import egoist.node.topic.TopicMessage;
import java.io.IOException;
import java.net.DatagramSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs seeded sequences of {@code invite}, {@code join}, withdrawals, removals, failures and restarts, and repeats steps
 * at random. After each command, the identities, revocations and unused tokens must be those of a simple model. The
 * commands are the real ones, and the nodes run in this process.
 */
@Timeout(1800)
@Tag("slow")
class EnrolmentHistoryTest extends InvitingMachines {
    private static final int STEPS = 40;

    private final List<Machine> machines =
            List.of(new Machine("a", "garden"), new Machine("b", "garden"), new Machine("c", "garage"));
    private final List<Token> tokens = new ArrayList<>();
    private final Map<String, Machine> holders = new HashMap<>();
    private final Set<String> admittedIds = new HashSet<>();
    private final List<String> history = new ArrayList<>();
    private final String serverAddress = Loopback.freeEndpoint().toString();
    private @Nullable Node server;

    private static final class Machine {
        final String folder;
        final String name;
        /** The acknowledged messages that wait for its session. */
        final List<String> messages = new ArrayList<>();

        @Nullable
        GlobalId id;

        @Nullable
        Token admittedBy;

        Machine(String folder, String name) {
            this.folder = folder;
            this.name = name;
        }
    }

    private static final class Token {
        final String name;
        final String text;
        boolean unused = true;

        Token(String name, String text) {
            this.name = name;
            this.text = text;
        }
    }

    private interface Step {
        void run() throws Exception;
    }

    static IntStream seeds() {
        return IntStream.range(0, Effort.cases(3, 30));
    }

    @AfterEach
    void stopServer() {
        if (server != null) {
            server.close();
            server = null;
        }
    }

    private Node start(String folder) throws IOException {
        Node node = Node.start(config(folder).nodeSettings(NodeSettings.Role.MEMBER));
        // Without other consumers, only a machine's own session has undelivered messages.
        node.follow(folder.equals("server") ? TopicRules.NONE : TopicRules.parse("meter from all"));
        return node;
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("long")
    void onlyARemovalOrAnotherMachineEndsAMembersAccess(int seed) throws Exception {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        inviteFor("garden");
        inviteFor("garage");
        server = start("server");
        for (int i = 0; i < STEPS; i++) {
            Step step = draw(random);
            do {
                step.run();
                check();
            } while (random.nextInt(3) == 0);
        }
        for (Machine member : holders.values()) {
            try (Node node = start(member.folder)) {
                assertTrue(node.awaitReady(Await.DEADLINE), history::toString);
                assertHasMessages(node.topics().subscribe("recorder", List.of("meter"), CatchUp.NONE), member);
            }
        }
    }

    /**
     * A session also gets one gap for each removed member whose messages it may have missed. Its place among the messages
     * depends on when the node has heard of the removal.
     */
    private void assertHasMessages(Subscription session, Machine member) throws InterruptedException {
        Set<String> removed = new HashSet<>(admittedIds);
        holders.values().forEach(holder -> removed.remove(String.valueOf(holder.id)));
        for (String message : member.messages) {
            TopicItem item = session.poll(Await.DEADLINE);
            while (item instanceof TopicGap gap) {
                assertTrue(removed.remove(gap.source()), () -> gap + " after " + history);
                item = session.poll(Await.DEADLINE);
            }
            assertEquals(
                    message,
                    assertInstanceOf(TopicMessage.class, item, history::toString)
                            .text());
        }
    }

    private Step draw(Random random) {
        Machine machine = machines.get(random.nextInt(machines.size()));
        List<Token> own = tokensFor(machine.name);
        Token token = own.get(random.nextBoolean() ? own.size() - 1 : random.nextInt(own.size()));
        boolean yes = random.nextInt(3) == 0;
        return switch (random.nextInt(16)) {
            case 0, 1 -> () -> inviteFor(machine.name);
            case 2, 3, 4, 5 -> () -> join(machine, inviteFor(machine.name), false, yes);
            case 6, 7 -> () -> join(machine, token, false, yes);
            case 8 -> {
                Token fresh = inviteFor(machine.name);
                yield () -> join(machine, fresh, true, yes);
            }
            case 9 -> () -> end(machine.name, "invite", "--withdraw=" + machine.name);
            case 10 ->
                () -> {
                    end(machine.name, "remove", machine.name, "--wait=0");
                    holders.remove(machine.name);
                };
            case 11 -> {
                String flag =
                        List.of("--listen=", "--api.listen=", "--mqtt.listen=").get(random.nextInt(3));
                yield random.nextInt(4) == 0
                        ? () -> joinOnBusyUdpPort(machine)
                        : () -> joinOnBusyPort(machine, flag, serverAddress);
            }
            case 12 ->
                () -> {
                    history.add("restart");
                    stopServer();
                    assertRefused(run("join", machine.folder, inviteFor(machine.name).text, "--wait=1"), "is off");
                    server = start("server");
                };
            default -> () -> publish(holders.get(machine.name));
        };
    }

    private List<Token> tokensFor(String name) {
        return tokens.stream().filter(token -> token.name.equals(name)).toList();
    }

    /** Runs the line that has created the overlay. */
    private Token inviteFor(String name) {
        history.add("invite " + name);
        CommandRun run = onServer(
                "invite",
                "--no-start",
                "--name=server",
                "--listen=" + serverAddress,
                "--api.listen=",
                "--protocol.boot-delay=300ms",
                "--expose=22 to garden",
                "--for=" + name);
        tokens.add(new Token(name, run.out()));
        return tokens.get(tokens.size() - 1);
    }

    private CommandRun onServer(String... words) {
        List<String> line = new ArrayList<>(List.of(words));
        line.add("--config=" + file("server"));
        CommandRun run = CommandRun.of(line.toArray(String[]::new));
        assertEquals(0, run.code(), () -> history + " " + run);
        return run;
    }

    private void end(String name, String... command) {
        history.add(String.join(" ", command));
        onServer(command);
        tokensFor(name).forEach(token -> token.unused = false);
    }

    private void join(Machine machine, Token token, boolean newKey, boolean yes) throws IOException {
        List<String> flags = new ArrayList<>(newKey ? List.of("--identity=new") : List.of());
        flags.addAll(yes ? List.of("--yes") : List.of());
        history.add("join " + machine.folder + " with token " + tokens.indexOf(token) + " " + flags);
        CommandRun run = run("join", machine.folder, token.text, flags.toArray(String[]::new));
        boolean repeats = token.equals(machine.admittedBy);
        boolean keeps = machine.equals(holders.get(machine.name)) && !newKey;
        boolean admitted = !repeats && !keeps && token.unused && (yes || machine.messages.isEmpty());
        assertEquals(repeats || keeps || admitted, run.code() == 0, () -> history + " " + run);
        if (token.unused && run.code() == 0) {
            List<Token> own = tokensFor(token.name);
            own.subList(0, own.indexOf(token) + 1).forEach(earlier -> earlier.unused = false);
        }
        if (admitted) {
            GlobalId id = Secrets.identity(config(machine.folder)).id();
            assertNotEquals(machine.id, id, history::toString);
            machine.id = id;
            admittedIds.add(id.toString());
            machine.admittedBy = token;
            machine.messages.clear();
            holders.put(machine.name, machine);
            start(machine.folder).close(); // sets the earlier store aside
        }
    }

    /** The command would start a node, but another program has the port. */
    private void joinOnBusyPort(Machine machine, String flag, String address) {
        byte[] token = inviteFor(machine.name).text.getBytes(StandardCharsets.UTF_8);
        history.add("join " + machine.folder + " on a busy port " + flag);
        List<String> line = new ArrayList<>(List.of("join", "--config=" + file(machine.folder), flag + address));
        for (String other : List.of("--listen=", "--api.listen=")) {
            line.addAll(other.equals(flag) ? List.of() : List.of(other + Loopback.freeEndpoint()));
        }
        assertRefused(CommandRun.reading(token, line.toArray(String[]::new)), address);
    }

    private void joinOnBusyUdpPort(Machine machine) throws IOException {
        Endpoint address = Loopback.freeEndpoint();
        DatagramSocket other = new DatagramSocket(address.resolve());
        try (other) {
            joinOnBusyPort(machine, "--listen=", address.toString());
        }
    }

    private void publish(@Nullable Machine member) throws Exception {
        if (member != null) {
            history.add("publish on " + member.folder);
            String message = "reading " + history.size();
            try (Node node = start(member.folder)) {
                node.topics()
                        .subscribe("recorder", List.of("meter"), CatchUp.NONE)
                        .close();
                node.topics()
                        .publishDurably("meter", message.getBytes(StandardCharsets.UTF_8))
                        .get();
            }
            member.messages.add(message);
        }
    }

    private void check() throws IOException {
        List<RevocationList> lists = RevocationStore.read(
                config("server").dataDirectory(),
                CertificateAuthority.readCertificates(directory.resolve("server/ca.crt")));
        for (Machine machine : machines) {
            assertEquals(machine.id != null, Files.exists(directory.resolve(machine.folder)), history::toString);
            if (machine.id != null) {
                Identity own = Secrets.identity(config(machine.folder));
                assertEquals(machine.id, own.id(), history::toString);
                assertEquals(
                        machine.equals(holders.get(machine.name)),
                        lists.stream().allMatch(list -> list.revocationOf(own.certificate()) == null),
                        () -> "the access of " + machine.folder + " after " + history);
            }
        }
        assertEquals(
                tokens.stream()
                        .filter(token -> token.unused)
                        .map(token -> token.name)
                        .toList(),
                onServer("invite", "--list")
                        .out()
                        .lines()
                        .skip(1)
                        .map(line -> line.split(" ", -1)[0])
                        .toList(),
                history::toString);
    }
}
