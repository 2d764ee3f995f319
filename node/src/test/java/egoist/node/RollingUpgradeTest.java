package egoist.node;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.cli.Version;
import egoist.node.files.DurableFiles;
import egoist.node.identity.CertificateAuthority;
import egoist.node.identity.CertificateFiles;
import egoist.node.identity.Identity;
import egoist.node.rig.Await;
import egoist.node.rig.ClassPath;
import egoist.node.rig.InstalledNode;
import egoist.node.rig.Loopback;
import egoist.node.rig.ReleasedJar;
import egoist.node.rig.StreamOverlay;
import egoist.node.rig.TestService;
import egoist.node.rig.UdpEcho;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Upgrades an overlay of the latest release to this version, one member at a time, and then undoes that in the same order.
 * Each of the three members is the entry of routes to the next member, and the third member is their relay. So every
 * combination of the two versions occurs as entry, relay and exit.
 */
@Tag("live")
@Timeout(1800)
class RollingUpgradeTest {
    private static final List<String> NAMES = List.of("a", "b", "c");
    private static final String SESSION = "/v1/subscribe?topic=news&session=reader";
    private static final Set<String> INVALID_INPUT = Set.of("malformed", "unknown-message", "signature", "penalty");

    @TempDir
    private Path directory;

    private final List<InstalledNode> members = new ArrayList<>();
    private final List<Route> routes = new ArrayList<>();

    /** The texts of the durable messages so far, by the name of their source. */
    private final Map<String, List<String>> published = new TreeMap<>();

    /**
     * A forwarded port, for both TCP and UDP.
     *
     * @param relay empty for the direct route
     */
    private record Route(InstalledNode entry, int port, String exit, String relay) {
        String rules() {
            String how = relay.isEmpty() ? " direct" : " via " + relay;
            return port + " -> " + exit + ":7" + how + ", " + port + "/udp -> " + exit + ":7" + how;
        }

        /** Returns whether the entry reports an open stream or flow on this route. */
        boolean isUsed(String list) throws InterruptedException {
            return entry.get("/v1/streams")
                    .path(list)
                    .valueStream()
                    .anyMatch(one -> one.path("role").asString().equals("entry")
                            && one.at("/relay/name").asString("").equals(relay)
                            && !one.path("inStream").asBoolean(false));
        }
    }

    @AfterEach
    void killNodes() {
        members.forEach(InstalledNode::close);
    }

    @Test
    void everythingWorksInEveryStateOfAnUpgradeAndOfItsReversal() throws Exception {
        String released = ReleasedJar.of(ReleasedJar.LATEST);
        try (TestService tcp = new TestService(TestService.Work::echo);
                UdpEcho udp = new UdpEcho(0)) {
            found(released, "7=" + tcp.port() + " to all, 7/udp=" + udp.port() + " to all");
            int state = 0;
            checkEverything(state);
            for (String version : List.of(System.getProperty("egoist.jar", ClassPath.text()), released)) {
                for (InstalledNode member : members) {
                    member.stop();
                    for (InstalledNode other : members) {
                        if (other != member) {
                            publish(other, "while " + member.name + " is stopped after state " + state);
                        }
                    }
                    member.install(version);
                    member.start();
                    awaitMembers();
                    awaitVersion(member, version.equals(released) ? "0.19.0" : Version.text());
                    checkEverything(++state);
                }
            }
        }
    }

    /** Creates the overlay with the commands of the release, and opens a session on each member. */
    private void found(String released, String services) throws Exception {
        for (String name : NAMES) {
            members.add(new InstalledNode(name, directory, released));
        }
        InstalledNode founder = members.get(0);
        for (int i = 0; i < members.size(); i++) {
            InstalledNode member = members.get(i);
            String exit = NAMES.get((i + 1) % NAMES.size());
            Route direct = new Route(member, Loopback.freePort(), exit, "");
            Route relayed = new Route(member, Loopback.freePort(), exit, NAMES.get((i + 2) % NAMES.size()));
            routes.addAll(List.of(direct, relayed));
            List<String> command = new ArrayList<>(
                    member == founder ? List.of("invite", "--name=a", "--for=unused") : List.of("join"));
            command.addAll(List.of("--no-start", "--listen=" + member.listen, "--api.listen=" + member.api));
            command.addAll(List.of("--expose=" + services, "--forward=" + direct.rules() + ", " + relayed.rules()));
            command.addAll(List.of("--relay=all", "--topics=news from all"));
            String token =
                    member == founder ? "" : founder.run("", List.of("invite", "--no-start", "--for=" + member.name));
            member.run(token, command);
            member.start(); // the next one can join only while the founder runs
        }
        awaitMembers();
        for (InstalledNode member : members) {
            try (Stream<JsonNode> events = member.events(SESSION)) {
                assertEquals(
                        "subscribed",
                        events.findFirst().orElseThrow().path("type").asString());
            }
        }
    }

    private void awaitMembers() throws Exception {
        for (InstalledNode member : members) {
            Await.until(
                    "all members at " + member.name,
                    () -> member.get("/v1/status").path("ready").asBoolean(false)
                            && listed(member)
                                            .filter(one ->
                                                    one.path("state").asString().matches("alive|self"))
                                            .count()
                                    == members.size(),
                    members::toString);
        }
    }

    private static Stream<JsonNode> listed(InstalledNode at) throws InterruptedException {
        return at.get("/v1/members").path("members").valueStream();
    }

    private void awaitVersion(InstalledNode changed, String version) throws Exception {
        for (InstalledNode member : members) {
            Await.until(
                    "version " + version + " of " + changed.name + " at " + member.name,
                    () -> listed(member)
                            .anyMatch(one -> one.path("name").asString().equals(changed.name)
                                    && one.path("version").asString("").equals(version)),
                    members::toString);
        }
    }

    private void checkEverything(int state) throws Exception {
        System.out.println(Instant.now() + " state " + state);
        for (Route route : routes) {
            checkStream(route);
            checkDatagrams(route);
        }
        checkMessages(state);
        checkRenewals();
        checkDeployment(state);
        for (InstalledNode member : members) {
            JsonNode status = member.get("/v1/status");
            assertTrue(status.path("refusals").isEmpty(), status::toString);
            for (String reason : status.at("/traffic/rejected").propertyNames()) {
                assertFalse(INVALID_INPUT.stream().anyMatch(reason::contains), status::toString);
            }
        }
    }

    private void checkStream(Route route) throws Exception {
        Await.until("a stream on " + route.rules(), () -> answers(route.port), members::toString);
        byte[] data = new byte[1 << 20];
        new Random(route.port).nextBytes(data);
        try (Socket socket = StreamOverlay.connect(route.port)) {
            StreamOverlay.echoMillis(socket);
            assertTrue(route.isUsed("streams"), route::rules);
            CompletableFuture<Boolean> sent = CompletableFuture.supplyAsync(() -> sendAndEnd(socket, data));
            assertArrayEquals(data, socket.getInputStream().readAllBytes(), route::rules);
            assertTrue(sent.join());
        }
    }

    private static boolean answers(int port) {
        try (Socket socket = StreamOverlay.connect(port)) {
            return sendAndEnd(socket, new byte[] {1}) && socket.getInputStream().read() == 1;
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean sendAndEnd(Socket socket, byte[] data) {
        try {
            socket.getOutputStream().write(data);
            socket.shutdownOutput();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private void checkDatagrams(Route route) throws Exception {
        try (DatagramSocket client = UdpEcho.client()) {
            Await.until(
                    "datagrams on " + route.rules(),
                    () -> UdpEcho.echoes(client, route.port, new byte[1000]) && route.isUsed("flows"),
                    members::toString);
        }
    }

    private void publish(InstalledNode source, String text) throws Exception {
        source.post("/v1/publish?topic=news&durable=true", text);
        published.computeIfAbsent(source.name, name -> new ArrayList<>()).add(text);
    }

    /** Nothing is acknowledged, so each session must still have all messages, whichever version has stored them. */
    private void checkMessages(int state) throws Exception {
        for (InstalledNode member : members) {
            publish(member, "in state " + state);
        }
        int count = published.values().stream().mapToInt(List::size).sum();
        for (InstalledNode member : members) {
            Map<String, List<String>> received = new TreeMap<>();
            try (Stream<JsonNode> events = member.events(SESSION)) {
                CompletableFuture.runAsync(() -> events.filter(
                                        event -> event.path("type").asString().matches("message|gap"))
                                .limit(count)
                                .forEach(event -> received.computeIfAbsent(
                                                event.path("sourceName").asString(""), name -> new ArrayList<>())
                                        .add(event.path("text").asString(event.toString()))))
                        .completeOnTimeout(null, Await.DEADLINE_MILLIS, TimeUnit.MILLISECONDS)
                        .join();
            }
            assertEquals(published, received, member::toString);
        }
    }

    /** Gives each member a certificate that is due for renewal, and waits for the founder's node to renew it. */
    private void checkRenewals() throws Exception {
        Path ca = members.get(0).folder.resolve("ca");
        CertificateAuthority authority =
                CertificateAuthority.load(ca.resolve("ca.p12"), CertificateFiles.password(ca.resolve("ca.password")));
        Instant now = Instant.now();
        for (InstalledNode member : members) {
            Identity identity = Identity.load(
                    member.folder.resolve(member.name + ".p12"),
                    CertificateFiles.password(member.folder.resolve(member.name + ".password")));
            X509Certificate due = authority.certify(
                    identity.certificate().getPublicKey(), member.name, now, now.plus(Duration.ofDays(100)), true);
            DurableFiles.write(renewed(member), CertificateAuthority.pem(List.of(due)), DurableFiles.Readers.EVERYONE);
        }
        for (InstalledNode member : members) {
            Await.until(
                    "the renewal of " + member.name,
                    () -> CertificateAuthority.readCertificates(renewed(member))
                            .get(0)
                            .getNotAfter()
                            .toInstant()
                            .isAfter(now.plus(Duration.ofDays(300))),
                    members::toString);
        }
    }

    private static Path renewed(InstalledNode member) {
        return member.folder.resolve("egoist-data/renewed.crt");
    }

    private void checkDeployment(int state) throws Exception {
        int degree = 7 + state;
        members.get(0).run("", List.of("deploy", "--policy=balanced-best-response", "--k=" + degree));
        for (InstalledNode member : members) {
            assertEquals(degree, member.get("/v1/status").path("k").asInt(), member::toString);
        }
    }
}
