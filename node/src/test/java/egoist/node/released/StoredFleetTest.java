package egoist.node.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.config.GivenSetting;
import egoist.node.Endpoint;
import egoist.node.Node;
import egoist.node.NodeSettings;
import egoist.node.cli.TestCommands;
import egoist.node.config.NodeConfig;
import egoist.node.config.NodeConfigReader;
import egoist.node.config.Secrets;
import egoist.node.fleet.Invitation;
import egoist.node.identity.AuthorityFolder;
import egoist.node.identity.CertificateAuthority;
import egoist.node.identity.Credentials;
import egoist.node.identity.Identity;
import egoist.node.identity.RenewalIssuer;
import egoist.node.identity.TestCredentials;
import egoist.node.rig.Await;
import egoist.node.rig.Loopback;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.CatchUp;
import egoist.node.topic.Subscription;
import egoist.node.topic.TopicMessage;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The overlays that versions 0.4, 0.5 and 0.8 to 0.16 founded keep working. Samples are named by their commits. */
@Timeout(600)
@Tag("slow")
class StoredFleetTest {
    @TempDir
    private Path folder;

    private final Endpoint address = Loopback.freeEndpoint();

    private NodeConfig config(String machine, Endpoint listen) {
        return new NodeConfigReader(Map.of())
                .read(
                        folder.resolve(machine + "/node.yaml"),
                        GivenSetting.sets(List.of(
                                "listen=" + listen, "overlay.bootstrap=" + address, "protocol.boot-delay=300ms")))
                .orThrow();
    }

    /** Starts a node on a day after the founder's certificate has expired. The others were invited for ten years. */
    private Node start(String machine, Endpoint listen) throws IOException {
        NodeConfig config = config(machine, listen);
        Credentials credentials =
                TestCredentials.at(Secrets.certificates(config), () -> Instant.parse("2030-01-01T00:00:00Z"));
        return Node.start(
                NodeSettings.of(config.overlay(), listen, config.dataDirectory(), credentials, config.recipe())
                        .withBootstraps(config.bootstraps()));
    }

    @Test
    void theFounderRenewsItselfTheLaptopJoinsAndTheGuestStaysRemoved() throws Exception {
        StoredNode.copy("c128a94", folder);
        try (Node server = start("server", address)) {
            Await.until(
                    "the renewal",
                    () -> !RenewalIssuer.recorded(server.settings().dataDirectory())
                            .isEmpty(),
                    server::access);
            try (Node laptop = start("laptop", Loopback.freeEndpoint());
                    Node guest = start("guest", Loopback.freeEndpoint())) {
                assertTrue(laptop.awaitReady(Await.DEADLINE));
                Await.until(
                        "the refusal", () -> guest.status().notReady().contains("has removed guest"), guest::status);
                List<X509Certificate> issued = CertificateAuthority.readCertificates(
                                folder.resolve("server/ca/issued.crt"))
                        .subList(1, 4);
                assertEquals(
                        issued.stream().map(Identity::idIn).toList(), List.of(server.id(), laptop.id(), guest.id()));
                assertEquals(
                        List.of(true, false, false),
                        issued.stream().map(CertificateAuthority::isRenewable).toList());
                Invitation.Certified token =
                        (Invitation.Certified) Invitation.parse(Files.readString(folder.resolve("laptop.token")))
                                .secret();
                assertEquals(laptop.id(), token.issued().identity().id());
            }
        }
    }

    /** The sensor crashed with an unconfirmed message. */
    @Test
    void theSensorKeepsItsRenewedCertificateAndReachesTheServer() throws Exception {
        StoredNode.copy("1feff4f7", folder);
        X509Certificate renewed = CertificateAuthority.readCertificates(
                        folder.resolve("sensor/egoist-data/renewed.crt"))
                .get(0);
        try (Node server = start("server", address);
                Node sensor = start("sensor", Loopback.freeEndpoint())) {
            assertEquals("03237ea8b30b368d55bed0a50884cf83", server.id().toString());
            assertEquals(renewed, sensor.settings().credentials().identity().certificate());
            server.follow(TopicRules.parse("sensors/# from sensor"));
            sensor.topics().retain("sensors/door", "open".getBytes(StandardCharsets.UTF_8));
            assertTrue(sensor.awaitReady(Await.DEADLINE));
            try (Subscription doors = server.topics().subscribe(List.of("sensors/+"), CatchUp.RETAINED)) {
                Await.until(
                        "the retained message",
                        () -> doors.poll(Duration.ofSeconds(1)) instanceof TopicMessage message
                                && message.text().equals("open"),
                        server::status);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "482cc6a0",
                "4d590983",
                "88cfc420",
                "ce2de9ff",
                "cac20ae3",
                "945932fb",
                "fac81e06",
                "4888dc51",
                "2b9d957b",
                "13672442",
                "70cac2f2",
                "a242e605"
            })
    void theStoreOfTheServerKeepsItsRetainedMessage(String commit) throws Exception {
        StoredNode.copy(commit, folder);
        try (Node server = start("server", address)) {
            server.follow(TopicRules.parse("meter/# from all"));
            try (Subscription units = server.topics().subscribe(List.of("meter/unit"), CatchUp.RETAINED)) {
                Await.until(
                        "the retained message",
                        () -> units.poll(Duration.ofSeconds(1)) instanceof TopicMessage message
                                && message.text().equals("kWh"),
                        server::status);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "ce2de9ff, links: both-ways, best-response",
        "cac20ae3, redundancy: 0.02, bounded-best-response",
        "945932fb, policy: balanced-best-response, balanced-best-response",
        "4888dc51, policy: balanced-best-response, bounded-best-response",
        "2b9d957b, policy: balanced-best-response, bounded-best-response",
        "13672442, policy: balanced-best-response, bounded-best-response",
        "70cac2f2, policy: balanced-best-response, bounded-best-response",
        "a242e605, view: partial, close-random"
    })
    void aThirdMachineJoinsWithAnUnusedToken(String commit, String option, String currentPolicy) throws Exception {
        StoredNode.copy(commit, folder);
        String[] join = {"join", "--no-start", "--config=" + folder.resolve("spare/node.yaml")};
        try (InputStream token = Files.newInputStream(folder.resolve("spare.token"))) {
            assertEquals(0, TestCommands.commandLine(Map.of(), token, join).execute(join));
        }
        assertTrue(
                Files.readString(folder.resolve("spare/node.yaml")).contains(option), "the overlay keeps its policy");
        try (Node server = start("server", address);
                Node spare = start("spare", Loopback.freeEndpoint())) {
            Await.until(
                    "the new member",
                    () -> server.members().stream()
                            .anyMatch(member -> member.id().equals(spare.id().toString())),
                    spare::status);
            assertTrue(spare.awaitReady(Await.DEADLINE));
            Await.until("the policy", () -> shownConfig("spare").contains(currentPolicy), spare::status);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "fac81e06, server, bounded-best-response",
        "fac81e06, sensor, bounded-best-response",
        "4888dc51, server, bounded-best-response",
        "4888dc51, sensor, bounded-best-response",
        "2b9d957b, server, bounded-best-response",
        "2b9d957b, sensor, bounded-best-response",
        "13672442, server, bounded-best-response",
        "13672442, sensor, bounded-best-response",
        "70cac2f2, server, bounded-best-response",
        "70cac2f2, sensor, bounded-best-response",
        "a242e605, server, close-random",
        "a242e605, sensor, close-random"
    })
    void aStoredDeploymentStillApplies(String commit, String machine, String policy) throws Exception {
        StoredNode.copy(commit, folder);
        String shown = shownConfig(machine);
        assertTrue(shown.contains(policy), shown);
    }

    private String shownConfig(String machine) {
        String[] show = {"config", "show", "--config=" + folder.resolve(machine + "/node.yaml")};
        StringWriter shown = new StringWriter();
        assertEquals(
                0,
                TestCommands.commandLine(Map.of(), InputStream.nullInputStream(), show)
                        .setOut(new PrintWriter(shown))
                        .execute(show));
        return shown.toString();
    }

    private X509CRL list() throws Exception {
        try (InputStream in = Files.newInputStream(folder.resolve("server/ca/ca.crl"))) {
            // JDK 25 also finds the list for nodes, which comes first.
            List<?> all = List.copyOf(CertificateFactory.getInstance("X.509").generateCRLs(in));
            return (X509CRL) all.get(all.size() - 1);
        }
    }

    @Test
    void theListKeepsItsEntryAndLosesItsPrivateExtensionForOtherTools() throws Exception {
        StoredNode.copy("c128a94", folder);
        X509CRL before = list();
        Path ca = folder.resolve("server/ca");
        CertificateAuthority authority =
                CertificateAuthority.load(ca.resolve("ca.p12"), Secrets.password(ca.resolve("ca.password")));
        try (AuthorityFolder records = AuthorityFolder.open(authority, ca, InstantSource.system())) {
            records.publish();
            assertEquals(List.of(), records.holders("guest"));
        }
        assertEquals(before.getRevokedCertificates(), list().getRevokedCertificates());
        assertEquals(Set.of("2.5.29.20", "2.5.29.35"), list().getNonCriticalExtensionOIDs());
    }
}
