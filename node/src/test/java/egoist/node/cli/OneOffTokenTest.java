package egoist.node.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.Endpoint;
import egoist.node.Node;
import egoist.node.NodeSettings;
import egoist.node.Underlay;
import egoist.node.config.Secrets;
import egoist.node.fleet.Invitation;
import egoist.node.identity.CertificateAuthority;
import egoist.node.identity.GlobalId;
import egoist.node.rig.Await;
import egoist.node.rig.ClassPath;
import egoist.node.rig.Loopback;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.CatchUp;
import java.io.IOException;
import java.net.DatagramSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Redeems one-off tokens with {@code join}, over sockets. The nodes run in this process. */
@Timeout(600)
@Tag("slow")
class OneOffTokenTest extends InvitingMachines {
    private final List<Node> running = new ArrayList<>();

    @AfterEach
    void stop() {
        running.forEach(Node::close);
    }

    private Node start(String machine) throws Exception {
        Node node = Node.start(config(machine).nodeSettings(NodeSettings.Role.MEMBER));
        running.add(node);
        assertTrue(machine.equals("server") || node.awaitReady(Await.DEADLINE), node.status()::toString);
        return node;
    }

    private GlobalId id(String machine) throws IOException {
        return Secrets.identity(config(machine)).id();
    }

    private List<String> files(String machine) throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve(machine))) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    private static boolean admits(Node node, GlobalId member) {
        return node.access().members().stream().anyMatch(one -> one.id().equals(member.toString()));
    }

    @Test
    void oneOfTwoRacingMachinesJoinsAndTheTokenStaysUsedAfterARestart() throws Exception {
        String token = invite("server", "--name=server", "--for=laptop");
        Node server = start("server");
        CompletableFuture<CommandRun> other = CompletableFuture.supplyAsync(() -> run("join", "b", token));
        CommandRun first = run("join", "a", token);
        String winner = first.code() == 0 ? "a" : "b";
        assertRefused(first.code() == 0 ? other.get() : first, "has been used already");
        assertEquals(0, (first.code() == 0 ? first : other.get()).code());
        assertEquals(List.of("ca.crt", "deny-list", "laptop.p12", "laptop.password", "node.yaml"), files(winner));
        GlobalId id = id(winner);
        assertNotEquals(
                ((Invitation.OneOff) Invitation.parse(token).secret())
                        .issued()
                        .identity()
                        .id(),
                id);

        server.close();
        join(winner, token);
        assertEquals(id, id(winner), "repeating the command needs no authority, and changes nothing");
        start("server");
        assertRefused(run("join", "c", token), "has been used already");
        assertEquals(id, start(winner).id());
    }

    @Test
    void aGatewayReachesAHiddenAuthorityAndSaysWhenItIsOff() throws Exception {
        String first = invite("server", "--name=server", "--for=gateway");
        Node server = start("server");
        join("gateway", first);
        start("gateway");
        String through = "--overlay.bootstrap=" + config("gateway").listen();
        String token = invite("server", "--for=laptop");
        server.close();
        assertRefused(
                run("join", "a", token, through, "--wait=1"),
                "the authority's node, on the machine that made the token, is off");
        assertRefused(run("join", "b", first, "--wait=1"), "the authority's node is off");
        assertFalse(Files.exists(directory.resolve("b")));

        Files.writeString(file("server"), Files.readString(file("server")) + "hidden: true\n");
        start("server");
        join("c", token, through);
        assertEquals("laptop", start("c").settings().credentials().identity().name());
    }

    @Test
    void theEarlierMemberStaysUntilTheNewTokenIsUsed() throws Exception {
        String first = invite("server", "--name=server", "--for=garden");
        Node server = start("server");
        join("old", first);
        Node old = start("old");
        CommandRun again = run("invite", "server", "", "--for=garden");
        assertTrue(again.err().contains("If another machine does, garden is removed"), again.err());
        assertRefused(run("invite", "server", "", "--for=garden", "--lasting"), "Add --yes");
        server.readSecrets();
        assertTrue(admits(server, old.id()) && server.access().lists().isEmpty());
        join("new", again.out());
        server.readSecrets();
        assertFalse(admits(server, old.id()));
        start("new");
    }

    @Test
    void removeWithdrawsAnUnusedToken() throws Exception {
        String token = invite("server", "--name=server", "--for=laptop");
        CommandRun removal =
                CommandRun.of("remove", "laptop", "-c", file("server").toString());
        assertTrue(removal.out().contains("withdrew the unused token"), removal::toString);
        assertFalse(removal.out().contains("are lost"), removal::toString);
        start("server");
        assertRefused(run("join", "a", token), "was withdrawn");
    }

    @Test
    void aWithdrawalThatCountsNoTokenStillSaysThatAllHaveEnded() throws Exception {
        invite("server", "--name=server", "--for=laptop");
        for (String expected : List.of("withdrew 1 token for laptop", "no earlier token for laptop can be used")) {
            CommandRun withdrawal = CommandRun.of(
                    "invite", "--withdraw=laptop", "-c", file("server").toString());
            assertEquals(0, withdrawal.code(), withdrawal::toString);
            assertTrue(withdrawal.out().contains(expected), withdrawal::toString);
        }
    }

    @Test
    void theFoundersLineCanRunTwiceAtOnceButNotWithOtherSettings() throws Exception {
        String[] line = {
            "--name=server",
            "--listen=" + Loopback.freeEndpoint(),
            "--api.listen=",
            "--k=4",
            "--expose=22 to a",
            "--for=a"
        };
        String[] words = Stream.concat(Stream.of("invite", "--no-start", "--config=" + file("server")), Stream.of(line))
                .toArray(String[]::new);
        CompletableFuture<CommandRun> other = CompletableFuture.supplyAsync(() -> CommandRun.of(words));
        List<CommandRun> runs = List.of(CommandRun.of(words), other.get());
        runs.forEach(run -> assertEquals(0, run.code(), run::toString));
        assertEquals(
                1,
                runs.stream()
                        .filter(run -> run.err().contains("created overlay"))
                        .count());
        assertRefused(run("invite", "server", "", "--expose=22 to all", "--for=a"), "exists with another value");

        start("server");
        String listen = "--listen=" + Loopback.freeEndpoint();
        List<CompletableFuture<CommandRun>> joins = runs.stream()
                .map(run -> CompletableFuture.supplyAsync(() -> CommandRun.reading(
                        run.out().getBytes(StandardCharsets.UTF_8),
                        "join",
                        "--no-start",
                        "--config=" + file("a"),
                        listen)))
                .toList();
        joins.forEach(join -> assertEquals(0, join.join().code(), join.join()::toString));
        start("a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--for=garden", "--name=server"})
    void aRepeatedJoinNeedsARestartOnlyIfASettingChanges(String certificatesOrSharedKey) throws Exception {
        String first = invite("server", certificatesOrSharedKey);
        start("server");
        join("a", first, "--name=garden", "--expose=22 to all");
        GlobalId id = start("a").id();
        String before = Files.readString(file("a"));

        CommandRun same = run("join", "a", invite("server", certificatesOrSharedKey), "--expose=22 to all");
        assertTrue(same.code() == 0 && same.err().contains("the node keeps running"), same::toString);
        assertEquals(before, Files.readString(file("a")));

        CommandRun other = run("join", "a", invite("server", certificatesOrSharedKey), "--expose=80 to all");
        assertTrue(other.code() == 0 && other.err().contains("restart it"), other::toString);
        assertEquals(id, id("a"));
    }

    @Test
    void aGuestKeepsItsKeyAndGetsTheNewTerm() throws Exception {
        String first = invite("server", "--name=server", "--for=guest", "--days=1");
        start("server");
        join("a", first);
        GlobalId id = id("a");
        String second = invite("server", "--for=guest", "--days=30");
        join("a", second);
        assertEquals(id, start("a").id());
        X509Certificate certificate = Secrets.identity(config("a")).certificate();
        assertTrue(certificate.getNotAfter().toInstant().isAfter(Instant.now().plus(Duration.ofDays(29))));
        assertFalse(CertificateAuthority.isRenewable(certificate));
        assertRefused(run("join", "b", second), "has been used already");
    }

    @Test
    void aShorterTermTakesANewIdentity() throws Exception {
        String first = invite("server", "--name=server", "--for=laptop");
        start("server");
        join("a", first);
        GlobalId id = id("a");
        String shorter = invite("server", "--for=laptop", "--days=1");
        assertRefused(run("join", "a", shorter, "--identity=keep"), "shortens the term");
        assertEquals(id, id("a"));
        join("a", shorter);
        assertNotEquals(id, id("a"));
    }

    @Test
    void aReplacedMemberGivesUpUndeliveredMessagesOnlyOnRequest() throws Exception {
        String first = invite("server", "--name=server", "--for=garden");
        start("server");
        join("a", first);
        GlobalId id = id("a");
        try (Node node = Node.start(config("a").nodeSettings(NodeSettings.Role.MEMBER))) {
            node.follow(TopicRules.parse("meter from all"));
            node.topics().subscribe("recorder", List.of("meter"), CatchUp.NONE).close();
            node.topics().publishDurably("meter", new byte[1]).get();
        }
        join("mistaken", invite("server", "--for=garden"));
        assertRefused(run("join", "a", invite("server", "--for=garden")), "holds 1 message");
        String lasting = invite("server", "--for=garden", "--lasting", "--yes");
        assertRefused(run("join", "a", lasting), "holds 1 message");
        assertEquals(id, id("a"));
        join("a", lasting, "--yes");
        assertNotEquals(id, id("a"));
    }

    @Test
    void anOldLastingTokenDoesNotUndoALaterOne() throws Exception {
        String old = invite("server", "--name=server", "--for=nas", "--lasting");
        join("a", old);
        join("a", invite("server", "--for=nas", "--lasting", "--yes"));
        GlobalId id = id("a");
        join("a", old);
        assertEquals(id, id("a"));
    }

    @Test
    void aMachineThatCannotRunItsNodeLeavesTheTokenAndTheMemberAlone() throws Exception {
        String first = invite("server", "--name=server", "--for=garden");
        Node server = start("server");
        join("old", first);
        String token = invite("server", "--for=garden");
        Files.createDirectory(directory.resolve("new"));
        for (String setting : List.of("k: many", "data-dir: node.yaml", "security.deny-list: missing")) {
            Files.writeString(file("new"), setting + "\n");
            assertNotEquals(0, run("join", "new", token).code(), setting);
            assertEquals(List.of("node.yaml"), files("new"));
        }
        Files.delete(file("new"));
        Endpoint listen = Loopback.freeEndpoint();
        DatagramSocket other = new DatagramSocket(listen.resolve());
        try (other) {
            String[] line = {"join", "--config=" + file("new"), "--listen=" + listen, "--api.listen="};
            assertRefused(CommandRun.reading(token.getBytes(StandardCharsets.UTF_8), line), "UDP port: " + listen);
        }
        assertTrue(server.access().lists().isEmpty());
        join("third", token);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--socks=%s", "--forward=%s -> server:22", "--forward=%s/udp -> server:53"})
    void aBusyPortOfAForwardLeavesTheTokenAlone(String flag) throws Exception {
        String token = invite("server", "--name=server", "--for=laptop");
        start("server");
        String busy = config("server").listen().toString();
        assertRefused(
                CommandRun.reading(
                        token.getBytes(StandardCharsets.UTF_8),
                        "join",
                        "--config=" + file("a"),
                        "--listen=" + Loopback.freeEndpoint(),
                        "--api.listen=",
                        flag.formatted(busy)),
                busy + ": ");
        join("b", token);
    }

    @ParameterizedTest
    @ValueSource(ints = {-10, 10})
    void aMachineWithAWrongClockLeavesTheTokenAndTheMemberAlone(int minutes) throws Exception {
        String first = invite("server", "--name=server", "--for=laptop");
        Node server = start("server");
        join("old", first);
        String token = invite("server", "--for=laptop");
        server.close();
        Underlay shifted = new Underlay() {
            @Override
            public long delayMicros(Endpoint from, Endpoint to) {
                return 0;
            }

            @Override
            public boolean passes(Endpoint from, Endpoint to) {
                return true;
            }

            @Override
            public long wallMillis(Endpoint node) {
                return System.currentTimeMillis() + Duration.ofMinutes(minutes).toMillis();
            }
        };
        Node other = Node.start(
                config("server").nodeSettings(NodeSettings.Role.MEMBER).withUnderlay(shifted));
        try (other) {
            assertRefused(run("join", "new", token), "would refuse this machine's clock");
            assertFalse(Files.exists(directory.resolve("new")));
        }
        start("server");
        start("old");
        join("another", token);
    }

    @Test
    void aTokenFromBeforeASwitchOfViewsIsRefusedAndNotUsedUp() throws Exception {
        String token = invite("server", "--name=server", "--for=laptop");
        Path file = directory.resolve("server/node.yaml");
        String full = Files.readString(file);
        Files.writeString(file, full.replaceAll("(?m)^policy:.*\n", "") + "\nprotocol.view: partial\n");
        Node switched = start("server");
        CommandRun refused = run("join", "laptop", token);
        assertRefused(refused, "has switched to partial views");
        assertRefused(refused, "invite --for laptop");
        assertFalse(Files.exists(directory.resolve("laptop")));
        switched.close();
        Files.writeString(file, full);
        start("server");
        join("another", token);
    }

    @Test
    void aJoinThatFailsAfterTheRedemptionSaysWhatHasChanged() throws Exception {
        String first = invite("server", "--name=server", "--for=garden");
        start("server");
        join("old", first);
        Files.createDirectories(directory.resolve("new/node.yaml.new/obstacle"));
        CommandRun run = run("join", "new", invite("server", "--for=garden"));
        assertRefused(run, "has removed any earlier member of that name");
        assertFalse(run.err().contains("all changes of this command"), run.err());
    }

    @Test
    void theSuggestedInvitationKeepsThePortAndTheGuestsTerm() throws IOException {
        CommandRun run = run("invite", "server", "", "--name=server", "--for=guest", "--days=3");
        String advice =
                "--advertise PUBLIC_ADDRESS:" + config("server").listen().port() + " --for guest --days 3";
        assertTrue(run.err().contains(advice), run.err());
    }

    /** A killed command leaves the key, some whole files, and perhaps an empty one. */
    @Test
    void aJoinThatWasKilledAtAnyFileCanBeRepeated() throws Exception {
        String token = invite("server", "--name=server", "--for=laptop");
        start("server");
        Path foreign =
                Files.writeString(Files.createDirectory(directory.resolve("a")).resolve("ca.crt"), "not ours");
        assertRefused(run("join", "a", token), "exists already");
        assertEquals(List.of("ca.crt"), files("a"), "the token is still unused");
        Files.delete(foreign);

        Path obstacle = Files.createDirectories(directory.resolve("a/node.yaml.new/obstacle"));
        assertRefused(run("join", "a", token), "repeat 'join' in this folder");
        Files.delete(obstacle);
        Files.delete(obstacle.getParent());
        String key = files("a").get(0);
        byte[] pending = Files.readAllBytes(directory.resolve("a").resolve(key));
        join("a", token);
        List<String> order = List.of("laptop.password", "laptop.p12", "ca.crt", "deny-list", "node.yaml");
        for (int step = 0; step < 2 * order.size(); step++) {
            Path folder = Files.createDirectory(directory.resolve("killed" + step));
            Files.write(folder.resolve(key), pending);
            for (String name : order.subList(0, (step + 1) / 2)) {
                Files.copy(directory.resolve("a").resolve(name), folder.resolve(name));
            }
            if (step % 2 == 0 && step / 2 < order.indexOf("node.yaml")) {
                Files.createFile(folder.resolve(order.get(step / 2)));
            }
            join("killed" + step, token);
            assertEquals(id("a"), id("killed" + step));
            assertFalse(Files.exists(folder.resolve(key)));
        }
    }

    @Test
    void anAuthorityWithoutItsNodeNamesTheLastingToken() throws IOException {
        invite("server", "--name=server", "--for=laptop");
        assertTrue(run("invite", "server", "", "--for=desktop").err().contains("add --lasting if it stays off"));
        String ca = "--ca=" + Files.move(directory.resolve("server/ca"), directory.resolve("offline"));
        assertRefused(run("invite", "server", "", "--for=nas", ca), "add --lasting");
        assertRefused(CommandRun.of("invite", ca, "--overlay.bootstrap=vps.example", "--for=nas"), "add --lasting");
        assertRefused(
                CommandRun.of("invite", ca, "--overlay.bootstrap=vps.example", "--for=laptop", "--lasting"),
                "has been invited before");
        join("nas", invite("server", "--for=nas", "--lasting", ca));
    }

    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void theFileThatReceivesATokenBecomesPrivate() throws Exception {
        invite("server", "--name=server", "--for=laptop");
        Path token = Files.createFile(directory.resolve("token.txt"));
        Files.setPosixFilePermissions(token, PosixFilePermissions.fromString("rw-rw-r--"));
        Process invite = new ProcessBuilder(
                        ClassPath.nodeCommand("invite", "-c", file("server").toString(), "--for=b"))
                .redirectOutput(token.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertEquals(0, invite.waitFor());
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(token)));
        assertTrue(Files.readString(token).startsWith("egoist_invite_2_"));
    }
}
