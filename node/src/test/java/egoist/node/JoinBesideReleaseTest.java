package egoist.node;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.rig.Await;
import egoist.node.rig.ClassPath;
import egoist.node.rig.InstalledNode;
import egoist.node.rig.ReleasedJar;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Uses one-off tokens in overlays whose members or authority run the last release. */
@Tag("live")
@Timeout(1800)
class JoinBesideReleaseTest {
    @TempDir
    private Path directory;

    private final List<InstalledNode> machines = new ArrayList<>();

    @AfterEach
    void killNodes() {
        machines.forEach(InstalledNode::close);
    }

    private InstalledNode machine(String name, String version) throws IOException {
        InstalledNode machine = new InstalledNode(name, directory, version);
        machines.add(machine);
        return machine;
    }

    private static List<String> setUp(InstalledNode machine, String... words) {
        List<String> command = new ArrayList<>(List.of(words));
        command.addAll(List.of("--no-start", "--listen=" + machine.listen, "--api.listen=" + machine.api));
        return command;
    }

    private static boolean sees(InstalledNode at, String name) throws InterruptedException {
        return at.get("/v1/members")
                .path("members")
                .valueStream()
                .anyMatch(one -> one.path("name").asString("").equals(name)
                        && one.path("state").asString("").equals("alive"));
    }

    /** Joins again through one member, and checks that the machine keeps the identity of its running node. */
    private static void joinAgain(InstalledNode member, String token, InstalledNode through) throws Exception {
        String id = member.get("/v1/status").path("id").asString();
        member.run(token, setUp(member, "join", "--wait=120", "--overlay.bootstrap=" + through.listen));
        assertTrue(member.run("", List.of("identity", "show")).contains(id), member::toString);
    }

    @Test
    void aMemberKeepsItsIdentityWhicheverRunsTheRelease() throws Exception {
        String released = ReleasedJar.of(ReleasedJar.LATEST);
        String current = System.getProperty("egoist.jar", ClassPath.text());
        InstalledNode server = machine("server", released);
        InstalledNode gateway = machine("gateway", current);
        InstalledNode garden = machine("garden", released);
        String first = server.run("", setUp(server, "invite", "--name=server", "--for=garden"));
        server.start();
        garden.run(first, setUp(garden, "join"));
        gateway.run(server.run("", List.of("invite", "--for=gateway")), setUp(gateway, "join"));
        garden.install(current);
        garden.start();
        gateway.start();
        Await.until("the overlay", () -> sees(gateway, "server") && sees(server, "garden"), machines::toString);

        joinAgain(garden, server.run("", List.of("invite", "--for=garden")), server);
        joinAgain(garden, server.run("", List.of("invite", "--for=garden")), gateway);

        String token = server.run("", List.of("invite", "--for=garden"));
        server.install(current);
        server.stop();
        server.start();
        gateway.stop();
        gateway.install(released);
        gateway.start();
        Await.until("the upgrade", () -> sees(gateway, "server") && sees(server, "garden"), machines::toString);
        assertTrue(server.run("", List.of("invite", "--list")).contains("garden"));
        joinAgain(garden, token, gateway);
        assertFalse(server.run("", List.of("invite", "--list")).contains("garden"));

        InstalledNode late = machine("late", released);
        late.run(1, token, setUp(late, "join"));
        assertTrue(late.toString().contains("has been used already"), late::toString);
        late.run(server.run("", List.of("invite", "--for=late")), setUp(late, "join"));
        assertTrue(sees(server, "garden") && sees(gateway, "garden"), machines::toString);
    }

    @Test
    void theReleaseRedeemsTheTokenAndRemovesItsMember() throws Exception {
        String released = ReleasedJar.of(ReleasedJar.LATEST);
        String current = System.getProperty("egoist.jar", ClassPath.text());
        InstalledNode server = machine("server", released);
        InstalledNode old = machine("old", released);
        InstalledNode laptop = machine("laptop", released);
        String first = server.run("", setUp(server, "invite", "--name=server", "--for=old"));
        server.install(current);
        server.start();
        old.run(first, setUp(old, "join"));
        old.start();
        Await.until("the overlay", () -> sees(old, "server") && sees(server, "old"), machines::toString);
        String token = server.run("", List.of("invite", "--for=laptop"));

        laptop.install(current);
        laptop.run(token, setUp(laptop, "join", "--overlay.bootstrap=" + old.listen));
        laptop.install(released);
        laptop.start();
        Await.until("the new member", () -> sees(old, "laptop") && sees(laptop, "old"), machines::toString);

        server.stop();
        server.install(released);
        server.start();
        Await.until("the authority's return", () -> sees(server, "old"), machines::toString);
        assertTrue(server.run("", List.of("ca", "renew", "--name=laptop")).startsWith("renewed node laptop"));
        server.run("", List.of("invite", "--for=desktop"));
        server.run("", List.of("remove", "laptop"));
        Await.until(
                "the removal",
                () -> !old.get("/v1/revocations").toString().contains("laptop") && sees(old, "server"),
                machines::toString);
    }
}
