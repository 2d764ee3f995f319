package egoist.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.identity.AuthorityFolder;
import egoist.node.identity.CertificateAuthority;
import egoist.node.identity.CertificateFiles;
import egoist.node.identity.Credentials;
import egoist.node.identity.DenyList;
import egoist.node.identity.Identity;
import egoist.node.identity.Renewal;
import egoist.node.identity.RenewalIssuer;
import egoist.node.identity.RevocationList;
import egoist.node.identity.RevocationStore;
import egoist.node.view.NodeProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Renews certificates between nodes that have real files, but injected clocks and no sockets. */
@Tag("slow")
class RenewalExchangeTest {
    private static final String OVERLAY = MembershipHistoryTest.OVERLAY;
    private static final Duration YEAR = Duration.ofDays(365);

    @TempDir
    private Path directory;

    private final Queue<Runnable> network = new ArrayDeque<>();
    private final List<Machine> machines = new ArrayList<>();
    private Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private long micros;
    private CertificateAuthority authority;
    private Machine founder;

    private final class Machine {
        private final Path folder;
        private Duration clockError = Duration.ZERO;
        private Credentials credentials;
        private ModelMember node;

        Machine(String name, @Nullable Duration term) throws Exception {
            folder = directory.resolve(name);
            Files.createDirectories(data());
            try (AuthorityFolder records = records()) {
                records.issue(name, term).store(keyStore(), new char[0]);
            }
            authority.writeCertificate(folder.resolve("ca.crt"));
            machines.add(this);
            start();
        }

        Path data() {
            return folder.resolve("data");
        }

        Path keyStore() {
            return folder.resolve("node.p12");
        }

        void start() throws IOException {
            credentials = Credentials.certified(
                    new CertificateFiles(OVERLAY, keyStore(), null, folder.resolve("ca.crt"), data()),
                    DenyList.empty(),
                    () -> now.plus(clockError));
            node = new ModelMember(credentials, data(), () -> micros += 1_000_000, network, list -> {});
        }

        X509Certificate certificate() {
            return credentials.identity().certificate();
        }

        long daysLeft() {
            return Duration.between(now, credentials.expiry()).toDays();
        }

        Renewal renewal() {
            return new Renewal(credentials, OVERLAY, new RevocationStore(null, List::of), data());
        }

        void assertProblem(boolean blocking, String text) {
            NodeProblem problem = node.secrets.certificateProblem().orElseThrow();
            assertTrue(problem.blocking() == blocking && problem.text().contains(text), problem::toString);
        }
    }

    @BeforeEach
    void found() throws Exception {
        authority = CertificateAuthority.create(OVERLAY, YEAR.multipliedBy(10));
        authority.store(directory.resolve("founder/ca/ca.p12"), "secret".toCharArray());
        Files.writeString(directory.resolve("founder/ca/ca.password"), "secret");
        founder = new Machine("founder", null);
    }

    private AuthorityFolder records() throws IOException {
        return AuthorityFolder.open(authority, directory.resolve("founder/ca"), () -> now);
    }

    private void pass(int days) {
        now = now.plus(Duration.ofDays(days));
        for (int round = 0; round < 2; round++) {
            machines.forEach(machine -> machine.node.secrets.poll(false));
            while (!network.isEmpty()) {
                network.remove().run();
            }
        }
    }

    @Test
    void aMemberIsRenewedThroughAGuestWhichIsNot() throws Exception {
        Machine guest = new Machine("guest", YEAR);
        Machine member = new Machine("member", null);
        byte[] original = Files.readAllBytes(member.keyStore());
        guest.node.connect(founder.node);
        guest.node.connect(member.node);
        member.node.learn(founder.node.record());
        pass(89);
        assertEquals(276, member.daysLeft());
        pass(247);
        pass(0);
        assertEquals(
                List.of(365L, 29L, 365L),
                machines.stream().map(Machine::daysLeft).toList());
        assertNull(founder.renewal().issue(guest.certificate()));
        guest.assertProblem(false, "fixed term");
        assertTrue(founder.node.membership.certificates().stream()
                .anyMatch(one -> one.warning().contains("of guest expires")));
        assertEquals(
                member.certificate(),
                Identity.load(member.keyStore(), new char[0]).certificate());

        Files.write(member.keyStore(), original);
        member.start();
        pass(30);
        assertEquals(335, member.daysLeft(), "the data directory has the renewal too");
        guest.assertProblem(true, "expired at");
        assertFalse(founder.node.isLinkedTo(guest.node));
    }

    /** Lets a machine dial another repeatedly, because a node without the authority must first ask for the answer. */
    private void dial(Machine caller, Machine open) {
        for (int attempt = 0; attempt < 3; attempt++) {
            caller.node.connect(open.node);
            pass(0);
        }
    }

    @Test
    void anExpiredMemberGetsOnlyWhatTheAuthorityLastDecided() throws Exception {
        Machine open = new Machine("open", YEAR.multipliedBy(5));
        Machine member = new Machine("member", null);
        Machine demoted = new Machine("demoted", null);
        Machine removed = new Machine("removed", null);
        open.node.connect(founder.node);
        for (int quarter = 0; quarter < 4; quarter++) {
            pass(100);
        }
        dial(member, open);
        assertFalse(open.node.isLinkedTo(member.node), "nothing is on record");

        try (AuthorityFolder records = records()) {
            for (Machine one : List.of(member, demoted, removed)) {
                records.renew(
                        one.credentials.identity().name(), one.certificate().getPublicKey(), null);
            }
            records.renew("demoted", demoted.certificate().getPublicKey(), Duration.ofDays(7));
            records.remove("removed");
        }
        pass(8);
        for (Machine one : List.of(member, demoted, removed)) {
            dial(one, open);
            dial(one, founder);
        }
        assertTrue(open.node.serves(member.node), "through a node without the authority");
        assertEquals(List.of(357L, -43L, -43L), List.of(member.daysLeft(), demoted.daysLeft(), removed.daysLeft()));
    }

    @Test
    void aMemberThatAsksForItsRenewalGetsTheTermThatTheOperatorHasSetSince() throws Exception {
        Machine member = new Machine("member", null);
        member.node.connect(founder.node);
        try (AuthorityFolder records = records()) {
            records.renew("member", member.certificate().getPublicKey(), Duration.ofDays(500));
        }
        pass(91);
        assertEquals(409, member.daysLeft());
    }

    @Test
    void aRenewalThatIsAWeekOverdueIsAProblem() throws Exception {
        Machine member = new Machine("member", null);
        pass(96);
        assertEquals(Optional.empty(), member.node.secrets.certificateProblem());
        pass(2);
        member.assertProblem(false, "has not been renewed");
        dial(member, founder);
        assertEquals(Optional.empty(), member.node.secrets.certificateProblem());
    }

    @Test
    void anExpiredAuthoritySignsNothing() throws Exception {
        now = now.plus(YEAR.multipliedBy(11));
        try (AuthorityFolder records = records()) {
            IOException refusal = assertThrows(IOException.class, () -> records.replace("founder", null));
            assertTrue(refusal.getMessage().contains("the authority expired"), refusal::toString);
            assertNull(records.list());
        }
        assertEquals(1, founder.renewal().poll().size());
        assertEquals(List.of(), RenewalIssuer.recorded(founder.data()));
    }

    @Test
    void aRemovalCoversRenewalsOfWhichItKnowsNothing() throws Exception {
        X509Certificate member = authority
                .issue("member", now.minusSeconds(3600), now.plus(YEAR), true)
                .certificate();
        RevocationList elsewhere;
        try (AuthorityFolder copy = AuthorityFolder.open(authority, directory, () -> now)) {
            elsewhere = copy.remove("member");
        }
        Renewal issuer = founder.renewal();
        assertNull(issuer.issue(member), "not due");
        now = now.plus(Duration.ofDays(100));
        X509Certificate renewed = issuer.issue(member);
        assertEquals(renewed, issuer.issue(member), "a repeated request");
        assertNotNull(elsewhere.revocationOf(renewed));
        try (AuthorityFolder records = records()) {
            records.replace("member", null);
            assertNull(issuer.issue(member), "before the node has the list");
            assertThrows(IllegalArgumentException.class, () -> records.renew("member", member.getPublicKey(), null));

            X509Certificate demoted = authority
                    .issue("demoted", now.minus(YEAR), now.plusSeconds(60), true)
                    .certificate();
            records.renew("demoted", demoted.getPublicKey(), Duration.ofDays(7));
            assertNull(issuer.issue(demoted));
        }
    }

    @Test
    void wrongClocksAndLongAbsencesLockNobodyOutForGood() throws Exception {
        Machine member = new Machine("member", null);
        founder.clockError = Duration.ofDays(200);
        assertFalse(member.renewal().accept(founder.renewal().issue(member.certificate())), "it lasts too long");
        pass(0);
        assertFalse(member.renewal().accept(founder.certificate()));
        founder.clockError = Duration.ofDays(-1);
        founder.assertProblem(true, "clock is behind");
        founder.clockError = Duration.ZERO;
        assertTrue(member.node.learn(founder.node.record()), "renewed while its clock was ahead");

        now = now.plus(YEAR.multipliedBy(2));
        founder.start();
        pass(0);
        assertEquals(365, founder.daysLeft());
        assertNull(founder.renewal().issue(member.certificate()), "only an operator renews an expired member");
        try (AuthorityFolder records = records()) {
            Files.write(
                    member.data().resolve(CertificateFiles.RENEWED),
                    CertificateAuthority.pem(
                            List.of(records.renew("member", member.certificate().getPublicKey(), null))));
        }
        pass(0);
        member.node.connect(founder.node);

        // A directory in the place of the file fails like a full disk.
        Path obstacle = Files.createDirectories(member.data().resolve("renewed.crt.new/full"));
        pass(100);
        assertEquals(365, member.daysLeft());
        Files.delete(obstacle);
        pass(0);
        assertEquals(
                member.certificate(),
                CertificateAuthority.readCertificates(member.data().resolve(CertificateFiles.RENEWED))
                        .get(0));

        pass(3650 - 830 - 10);
        assertEquals(10, founder.daysLeft());
        founder.assertProblem(false, "authority expires at");
    }
}
