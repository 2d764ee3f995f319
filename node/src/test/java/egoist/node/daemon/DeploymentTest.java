package egoist.node.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import egoist.journal.Replay;
import egoist.node.client.StoredMembers;
import egoist.node.fleet.LocalAuthority;
import egoist.node.identity.CertificateAuthority;
import egoist.node.identity.DeploymentStore;
import egoist.node.rig.Await;
import egoist.node.rig.Loopback;
import egoist.node.wire.DeployedLinks;
import egoist.node.wire.StatedLinks;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Deploys and reloads policies with the commands of the manual. */
@Timeout(600)
@Tag("slow")
class DeploymentTest extends RunningMachines {
    @Test
    void allFollowUnlessTheirOperatorHasChosenAlsoAfterAnAbsence() throws Exception {
        String oldToken = found("--policy={policy: close-random, close: 0}");
        add("own", "--k=2");
        add("off");
        add("edited");
        stop("off");
        await("server", "deploy --check", "nothing has been deployed");
        String before = Files.readString(file("server"));
        Files.writeString(file("edited"), "expose: 22 to all\nthis is no YAML", StandardOpenOption.APPEND);

        deploy("--policy=best-response", "--k=3")
                .ends(0)
                .has("switched: edited, server\n", "own settings: own (k 2)", "absent: off")
                .has("undo it: egoist node deploy --policy '{policy: close-random, close: 0, ring: true}' --k 6");
        assertEquals(before, Files.readString(file("server")));
        at("server", "status").has("best-response on delay, k 3, links one-way");
        assertTrue(at("server", "config show", "--origin").text().matches("(?s).*\nk +3 +deployment [0-9]+ .*"));
        run("new", at("server", "invite", "--for=new").text(), "join").has("best-response on delay, k 3");

        edit("server", "k", "4");
        assertFalse(at("server", "reload").has("k is '4', was '3'").text().contains("note:"));
        edit("server", "k", "6");
        at("server", "reload").has("k is '3', was '4'", "remove k from the comment");

        start("off");
        await("off", "status", "best-response on delay, k 3");
        join("late", oldToken);
        await("late", "status", "best-response on delay, k 3");
        Files.writeString(file("own"), Files.readString(file("own")).replace("k: 2\n", ""));
        at("own", "reload").ends(0).has("k is '3', was '2'");
        await("server", "deploy --check", "switched: edited, late, off, own, server\n");
        stop("late");
        run("late", oldToken, "join", "--no-start").ends(0).has("latest deployment: best-response on delay, k 3");
    }

    @Test
    void aSwitchToPartialViewsKeepsTheDeployedKWithoutAWarning() throws Exception {
        found();
        deploy("--policy=balanced-best-response", "--k=4").ends(0);
        stop("server");
        Files.writeString(
                file("server"),
                Files.readString(file("server")).replaceAll("(?m)^policy:.*\n", "") + "\nprotocol.view: partial\n");
        at("server", "config check").has("bounded-best-response on delay, k 4");
        start("server");
        Run status = at("server", "status").has("bounded-best-response on delay, k 4");
        assertFalse(status.text().contains("cannot follow"), status.text());
        deploy("--k=8").ends(0).has("bounded-best-response, k 8", "switched: server");
    }

    @Test
    void aRepeatedJoinDoesNotBlameTheMembersFileForADeployment() throws Exception {
        String first =
                at("server", "invite", "--name=server", "--for=laptop").ends(0).text();
        start("server");
        join("laptop", first);
        deploy("--policy=k-closest", "--k=4").ends(0);
        await("laptop", "status", "k-closest");
        stop("laptop");
        String again = at("server", "invite", "--for=laptop").ends(0).text();
        Run joined = run("laptop", again, "join", "--no-start").ends(0).has("follows the overlay's latest deployment");
        assertFalse(joined.text().contains("win over"), joined.text());
    }

    @Test
    void aRestoredFounderFollowsAndOutranksWhatItHadMissed() throws Exception {
        join("late", found());
        // The authority's clock was a year ahead.
        long ahead = System.currentTimeMillis() + TimeUnit.DAYS.toMillis(365);
        plant("late", ahead, "k-closest");
        await("server", "status", "k-closest on delay, k 2");
        // The admin client finds the members in this file, which the node writes only now and then.
        Path data = directory.resolve("server/egoist-data");
        Await.until("the stored members", () -> !StoredMembers.addresses(data).isEmpty(), () -> data);
        stop("server");
        Files.delete(data.resolve("deployment-" + ahead + ".signed"));
        Files.deleteIfExists(data.resolve("followed-deployment-" + ahead + ".signed"));

        deploy("--k=1")
                .ends(0)
                .has("contacts the others itself", ": k-closest, k 1", "switched: late\n", "absent: server");
        await("late", "members --state=alive", text -> !text.contains("courier"));
        assertFalse(at("late", "members").text().contains("courier"));
        deploy("--k=3", "--wait=0").ends(0);
        await("late", "status", "k-closest on delay, k 3");
        stop("late");
        start("server");
        at("server", "status").has("k-closest on delay, k 3");
        start("late");
        at("late", "status").has("k-closest on delay, k 3");
    }

    /** Gives a member a signed deployment that the command would not make. */
    private void plant(String machine, long number, String policy) throws IOException {
        plant(machine, LocalAuthority.load(directory.resolve("server/ca"), null), number, policy);
    }

    private void plant(String machine, CertificateAuthority signer, long number, String policy) throws IOException {
        DeployedLinks order = DeployedLinks.newBuilder()
                .setNumber(number)
                .setLinks(StatedLinks.newBuilder().setPolicy(policy).setK(2))
                .build();
        DeploymentStore.write(directory.resolve(machine).resolve("egoist-data"), DeploymentStore.sign(signer, order));
    }

    @Test
    void aDeploymentOutranksThatOfAnAuthorityWhichOnlyAnotherMemberTrusts() throws Exception {
        join("late", found());
        deploy("--policy=k-closest", "--k=3").ends(0);
        CertificateAuthority replaced = CertificateAuthority.create("egoist", Duration.ofDays(1));
        Files.write(
                directory.resolve("late/ca.crt"),
                CertificateAuthority.pem(List.of(replaced.certificate())),
                StandardOpenOption.APPEND);
        at("late", "reload").ends(0);
        plant("late", replaced, System.currentTimeMillis() + TimeUnit.DAYS.toMillis(30), "k-random");
        await("server", "deploy --check", "have a later deployment: late");
        deploy("--policy=k-closest", "--k=3").ends(0).has("switched: late, server\n");

        // No claim of a member may use up the numbers.
        plant("late", replaced, 999_999_999_999_999_999L, "k-random");
        await("server", "deploy --check", "impossible deployment: late");
        deploy("--k=2").ends(1).has("switched: server\n");
    }

    @Test
    @Tag("long")
    void aRefusedPolicyIsTriedOncePerReloadAndHoldsUpNothing() throws Exception {
        join("late", found());
        Path calls = directory.resolve("calls");
        Path release = directory.resolve("release");
        String count =
                "try { java.nio.file.Files.writeString(%s, \"x\", CREATE, APPEND); } catch (java.io.IOException e) {}"
                        .formatted(source(calls));
        edit("late", "policy", "Mine.java");
        writePolicy("late", count + "throw new IllegalStateException(\"a slip\");");
        at("late", "reload").has("a slip");
        awaitRetries();
        assertEquals("x", Files.readString(calls));
        at("late", "reload").has("a slip");
        assertEquals("xx", Files.readString(calls));

        String loop =
                "while (java.nio.file.Files.notExists(%s)) { try { Thread.sleep(50); } catch (InterruptedException e) {} }"
                        .formatted(source(release));
        String choice = "return Wiring.of(problem.linkable()[0]);";
        writePolicy("late", count + loop + choice); // the node retries by itself
        try {
            Await.until("the second trial", () -> Files.size(calls) == 3, () -> at("late", "status"));
            int before = polls.get();
            await("late", "status", "test run of Mine.java has not returned");
            assertTrue(polls.get() > before + 3, "the periodic work goes on during the trial");
            at("late", "reload").has("earlier test run of Mine.java still runs");
            writePolicy("late", count + choice);
            at("late", "reload").has("earlier test run of Mine.java still runs");
            deploy("--k=2").ends(0).has("switched: late, server\n");
            assertEquals("xxx", Files.readString(calls));
        } finally {
            Files.createFile(release);
        }
        await("late", "status", text -> text.contains("Mine.java on delay") && !text.contains("has not returned"));
    }

    @Test
    void aReloadAcceptsARefusedPolicyOnceItsFileExists() throws Exception {
        join("late", found());
        Path data = directory.resolve("data");
        edit("late", "policy", "Mine.java");
        writePolicy(
                "late",
                "if (java.nio.file.Files.notExists(%s)) { throw new IllegalStateException(\"no data\"); }"
                                .formatted(source(data))
                        + "return Wiring.of(problem.linkable()[0]);");
        at("late", "reload").has("no data");
        Files.createFile(data);
        at("late", "reload").ends(0);
        at("late", "status").has("Mine.java on delay");
    }

    private static String source(Path file) {
        return "java.nio.file.Path.of(java.net.URI.create(\"" + file.toUri() + "\"))";
    }

    private void awaitRetries() throws Exception {
        int due = polls.get() + 2 * NodeSupervisor.PROGRAM_RETRY_SECONDS;
        Await.until("the retries", () -> polls.get() > due, polls::get);
    }

    @Test
    void theNextDeploymentReachesAllAfterTheWorstOnes() throws Exception {
        found("--protocol.epoch=2s");
        for (String name : List.of("a", "b", "c", "d")) {
            add(name);
        }
        // Single links may form one cycle by chance.
        List<Run> runs = new ArrayList<>();
        Await.until(
                "a split",
                () -> {
                    String name = runs.size() % 2 == 0 ? "k-closest" : "k-random";
                    runs.add(0, deploy("--policy={policy: " + name + ", ring: false}", "--k=1"));
                    return runs.get(0).has("switched: a, b, c, d, server\n").code() != 0;
                },
                () -> runs);
        runs.get(0).ends(1).has("are missing", "went missing after this deployment\nto undo it: egoist node deploy");
        deploy("--policy=balanced-best-response", "--k=4").ends(0).has("switched: a, b, c, d, server\n");
        Await.until("all paths", () -> !deploy("--check").text().contains("are missing"), () -> deploy("--check"));
    }

    @Test
    void whatCannotOrMustNotRunIsRefused() throws Exception {
        found();
        add("a", "--hidden=true");
        add("b", "--hidden=true");
        // A joiner is ready before the founder's view has it.
        await("server", "members --format=json", text -> text.split("\"hidden\" ?: ?true", -1).length == 3);
        writePolicy("server", "return Wiring.of(problem.linkable()[0]);");
        deploy("--policy=" + file("server").resolveSibling("Mine.java")).ends(2).has("never makes a program run");
        deploy("--policy=chord").ends(2).has("only in studies");
        deploy("--metric=load").ends(2).has("carries only");
        deploy().ends(2).has("--check");
        deploy("--policy=k-closest", "--k=1").ends(2).has("members behind a NAT or firewall without links", "--force");
        deploy("--check").has("nothing has been deployed");
        deploy("--policy=k-closest", "--k=1", "--force", "--wait=0").ends(0);
        await("server", "deploy --check --wait=0", "switched: a, b, server\n");

        plant("server", System.currentTimeMillis() + 1000, "Mine.java");
        await("server", "status", "cannot follow deployment");
        await("server", "deploy --check --wait=0", "cannot run it: a, b, server\n");
        deploy("--check", "--wait=0").ends(1);
        stop("a");
        start("a");
        at("a", "status").has("k-closest on delay, k 1", "cannot follow deployment");
        at("server", "status").has("k-closest on delay, k 1");

        at("shared", "invite").ends(0);
        at("shared", "deploy", "--k=4").ends(2).has("egoist node reload");
    }

    @Test
    void aReloadKeepsStreamsAndTheJournalAndRefusesAPolicyThatFails() throws Exception {
        Path journal = directory.resolve("journal");
        int port = Loopback.freeEndpoint().port();
        try (ServerSocket service = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            join(
                    "late",
                    found("--expose=" + service.getLocalPort() + " to late"),
                    "--journal=" + journal,
                    "--forward=" + port + " -> server:" + service.getLocalPort());
            add("third");
            try (Socket client = new Socket(InetAddress.getLoopbackAddress(), port);
                    Socket served = service.accept()) {
                for (String policy :
                        List.of("k-random", "perigee-subset", "{policy: best-response, links: both-ways}")) {
                    edit("late", "policy", policy);
                    at("late", "reload").ends(0).has("policy.policy is");
                }
                edit("late", "k", "1");
                edit("late", "policy", "k-closest");
                at("late", "reload").ends(0).has("k is '1', was '6'");
                await("late", "status", "1 out");
                Await.until("the record", () -> at("server", "members").text().contains("k-closest"), () -> "");
                client.getOutputStream().write(7);
                assertEquals(7, served.getInputStream().read());
            }
        }
        stop("late");
        Replay.Outcome replay =
                Replay.of(Files.readAllLines(journal).iterator(), own -> fail("a built-in policy was expected"));
        assertTrue(replay.identical(), replay::difference);
        assertEquals(
                4,
                Files.readAllLines(journal).stream()
                        .filter(line -> line.endsWith(" change"))
                        .count());

        edit("third", "policy", "Mine.java");
        writePolicy("third", "throw new IllegalStateException(\"a slip\");");
        Run refused = at("third", "reload").has("previous one stays", "a slip");
        assertFalse(refused.code() == 0);
        at("third", "status").has("balanced-best-response on delay");
        writePolicy("third", "return Wiring.of(problem.linkable()[0]);");
        at("third", "reload").ends(0);
        at("third", "status").has("Mine.java on delay");
        writePolicy("third", "return Wiring.of(problem.linkable()[problem.linkable().length - 1]);");
        at("third", "reload").ends(0).has("the edited Mine.java is in use");
    }
}
