package egoist.node.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.identity.CertificateAuthority;
import egoist.node.identity.CertificateFiles;
import egoist.node.identity.RevocationList;
import egoist.node.identity.RevocationStore;
import egoist.node.rig.Loopback;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

@Tag("slow")
class CaRenewCommandTest {
    @TempDir
    private Path directory;

    private String in(String name) {
        return directory.resolve(name).toString();
    }

    private static CommandRun good(CommandRun run) {
        assertEquals(0, run.code(), run.err());
        return run;
    }

    @Test
    void renewsWithTheSameIdAndPasswordAndTrustsBothAuthorities() throws Exception {
        good(CommandRun.of("ca", "create", "--overlay", "lab", "--out", in("ca")));
        good(CommandRun.of("ca", "create", "--overlay", "lab", "--out", in("next")));
        good(CommandRun.of("ca", "create", "--overlay", "other", "--out", in("other")));
        Path config = directory.resolve("node.yaml");
        Files.writeString(
                config,
                good(CommandRun.of("ca", "issue", "--ca", in("ca"), "--name", "n1", "--out", in("n1")))
                        .out());
        String password = Files.readString(directory.resolve("n1/n1.password"));
        String show = good(CommandRun.of("identity", "show", "-c", config.toString(), "--format", "json"))
                .json()
                .path("id")
                .asString();
        String before = Files.readString(directory.resolve("n1/ca.crt"));

        CommandRun renewed = good(
                CommandRun.of("ca", "renew", "--ca", in("next"), "--name", "n1", "--out", in("n1"), "--days", "400"));
        assertTrue(renewed.out().contains(show), renewed.out());
        assertEquals(password, Files.readString(directory.resolve("n1/n1.password")));
        String both = Files.readString(directory.resolve("n1/ca.crt"));
        assertNotEquals(before, both);
        assertTrue(both.endsWith(before), "the old authority counts, too");
        good(CommandRun.of("config", "check", "-c", config.toString()));

        CommandRun foreign = CommandRun.of("ca", "renew", "--ca", in("other"), "--name", "n1", "--out", in("n1"));
        assertEquals(1, foreign.code());
        assertTrue(foreign.err().contains("n1 is a node of overlay 'lab'"), foreign.err());
        CommandRun missing = CommandRun.of("ca", "renew", "--ca", in("ca"), "--name", "n2", "--out", in("n1"));
        assertTrue(missing.err().contains("n2.password"), missing.err());
    }

    @Test
    void renewsAGuestFromItsPublicKeyAndNoLongerThanTheAuthorityLasts() throws Exception {
        good(CommandRun.of("ca", "create", "--overlay=lab", "--out=" + in("ca"), "--days=50"));
        String settings = good(CommandRun.of(
                        "ca", "issue", "--ca=" + in("ca"), "--name=n1", "--out=" + in("n1"), "--days=1"))
                .out();
        Files.writeString(directory.resolve("node.yaml"), settings + "data-dir: n1\n");
        String end = CertificateAuthority.readCertificates(directory.resolve("ca/ca.crt"))
                .get(0)
                .getNotAfter()
                .toInstant()
                .toString();
        String report = good(CommandRun.of("ca", "renew", "--ca=" + in("ca"), "--name=n1"))
                .out();
        assertTrue(report.contains("guest n1") && report.contains(end), report);
        Files.move(directory.resolve("n1.renewed.crt"), directory.resolve("n1/renewed.crt"));
        JsonNode shown = good(CommandRun.of("identity", "show", "-c", in("node.yaml"), "--format=json"))
                .json();
        assertEquals(end, shown.path("certificateEnds").asString());
        CommandRun other = CommandRun.of(
                "ca",
                "renew",
                "--ca=" + in("ca"),
                "--name=n2",
                "--public-key=" + shown.path("publicKey").asString());
        assertTrue(other.err().contains("belongs to n1"), other.err());
    }

    private CommandRun node(String command, String... flags) {
        List<String> words = new ArrayList<>(List.of(command, "-c", in("node.yaml")));
        if (Files.notExists(directory.resolve("node.yaml"))) {
            words.addAll(
                    List.of("--no-start", "--name=server", "--listen=" + Loopback.freeEndpoint(), "--api.listen="));
        }
        words.addAll(List.of(flags));
        return good(CommandRun.of(words.toArray(String[]::new)));
    }

    private CommandRun renew(String authority, String name, String... flags) {
        List<String> words = new ArrayList<>(List.of("ca", "renew", "--ca=" + in(authority), "--name=" + name));
        words.addAll(List.of(flags));
        return CommandRun.of(words.toArray(String[]::new));
    }

    private X509Certificate authority(String folder) throws IOException {
        return CertificateAuthority.readCertificates(directory.resolve(folder + "/ca.crt"))
                .get(0);
    }

    @Test
    void aGuestStaysAGuestThroughEveryCommand() throws Exception {
        node("invite", "--for=laptop", "--lasting");
        good(renew("ca", "laptop", "--days=365"));
        assertTrue(good(renew("ca", "laptop")).out().startsWith("renewed guest"));
        good(CommandRun.of("ca", "create", "--overlay=egoist", "--out=" + in("next")));
        CommandRun successor = good(renew("next", "laptop"));
        assertTrue(
                successor.out().startsWith("renewed guest") && successor.err().contains("nodes refuse"));
        assertNotEquals(
                authority("ca").getSubjectX500Principal(), authority("next").getSubjectX500Principal());

        good(CommandRun.of("ca", "issue", "--ca=" + in("ca"), "--name=laptop", "--out=" + in("copy")));
        List<X509Certificate> issued = CertificateAuthority.readCertificates(directory.resolve("ca/issued.crt"));
        assertFalse(CertificateAuthority.isRenewable(issued.get(issued.size() - 1)));
    }

    @Test
    void aTermThatAnEarlierCertificateWouldOutlastIsRefused() throws Exception {
        node("invite", "--for=guest", "--lasting", "--days=30");
        List<X509Certificate> issued = CertificateAuthority.readCertificates(directory.resolve("ca/issued.crt"));
        String first = issued.get(issued.size() - 1).getNotAfter().toInstant().toString();
        for (CommandRun shorter : List.of(
                renew("ca", "guest", "--days=1"),
                CommandRun.of("ca", "issue", "--ca=" + in("ca"), "--name=guest", "--out=" + in("copy"), "--days=1"))) {
            assertTrue(shorter.code() == 1 && shorter.err().contains(first), shorter::toString);
        }
        assertEquals(issued, CertificateAuthority.readCertificates(directory.resolve("ca/issued.crt")));
        String longer = good(renew("ca", "guest", "--days=31")).out();
        assertTrue(longer.contains("valid until"), longer);
    }

    @Test
    void nothingIsSignedForARemovedMemberOrByARetiredAuthority() throws Exception {
        node("invite", "--for=laptop", "--lasting");
        Path list = directory.resolve("ca/ca.crl");
        byte[] backup = Files.readAllBytes(list);
        node("remove", "laptop", "--wait=0");
        Files.write(list, backup);
        CommandRun removed = renew("ca", "laptop");
        assertTrue(removed.err().contains("has removed laptop"), removed::toString);
        assertFalse(Arrays.equals(backup, Files.readAllBytes(list)), "other tools see the removal again");

        good(CommandRun.of("ca", "create", "--overlay=egoist", "--out=" + in("next")));
        Files.write(directory.resolve("ca.crt"), CertificateAuthority.pem(List.of(authority("next"))));
        CommandRun retired = renew("ca", "server");
        assertTrue(retired.err().contains("would refuse what it signs"), retired::toString);
    }

    @Test
    void foundingAgainReplacesTheLostFounder() throws Exception {
        node("invite", "--for=laptop", "--lasting");
        X509Certificate lost = CertificateFiles.identity(
                        directory.resolve("server.p12"), directory.resolve("server.password"))
                .certificate();
        for (String file : List.of("node.yaml", "server.p12", "server.password", "ca.crt", "deny-list")) {
            Files.delete(directory.resolve(file));
        }
        String said = node("invite", "--for=unused").err();
        assertTrue(
                said.contains("replaces the earlier server") && said.contains("this overlay has members already"),
                said);
        List<RevocationList> lists = RevocationStore.read(directory.resolve("egoist-data"), List.of(authority("ca")));
        assertNotNull(lists.get(0).revocationOf(lost));
    }

    @Test
    void theLongestOverlayNameFitsIntoTheAuthoritysName() throws Exception {
        good(CommandRun.of("ca", "create", "--overlay=" + "x".repeat(64), "--out=" + in("ca")));
        assertTrue(authority("ca").getSubjectX500Principal().getName().length() <= "CN=".length() + 64);
    }
}
