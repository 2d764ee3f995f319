package egoist.node.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertStore;
import java.security.cert.CertificateFactory;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the lists that an authority signs, and how a node stores them. */
@Tag("slow")
class RevocationListTest {
    private static final Duration YEAR = Duration.ofDays(365);

    @TempDir
    private Path folder;

    @TempDir
    private Path data;

    private CertificateAuthority authority;
    private Instant now = Instant.now();

    @BeforeEach
    void create() throws GeneralSecurityException {
        authority = CertificateAuthority.create("o", YEAR);
    }

    private AuthorityFolder open() throws IOException {
        return AuthorityFolder.open(authority, folder, () -> now);
    }

    private RevocationList remove(String name) throws Exception {
        now = now.plusMillis(5);
        try (AuthorityFolder open = open()) {
            return open.remove(name);
        }
    }

    private RevocationStore store() {
        RevocationStore store = new RevocationStore(data, () -> List.of(authority.certificate()));
        store.reload();
        return store;
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(data)) {
            return files.toList();
        }
    }

    private void validate(Identity member) throws Exception {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        PKIXParameters parameters = new PKIXParameters(Set.of(new TrustAnchor(authority.certificate(), null)));
        try (InputStream in = Files.newInputStream(folder.resolve("ca.crl"))) {
            parameters.addCertStore(
                    CertStore.getInstance("Collection", new CollectionCertStoreParameters(factory.generateCRLs(in))));
        }
        CertPathValidator.getInstance("PKIX").validate(factory.generateCertPath(member.chain()), parameters);
    }

    @Test
    void theJdksValidatorUnderstandsTheList() throws Exception {
        now = now.minusSeconds(60);
        try (AuthorityFolder open = open()) {
            Identity first = open.issue("laptop", YEAR);
            Identity second = open.replace("laptop", YEAR);
            validate(second);
            assertEquals(
                    CertPathValidatorException.BasicReason.REVOKED,
                    assertThrows(CertPathValidatorException.class, () -> validate(first))
                            .getReason());
        }
    }

    @Test
    void certificatesThatAreNotOnRecordAreRevokedInAnySpelling() throws Exception {
        Identity first = authority.issue("Laptop", YEAR);
        Identity renewed = TestCredentials.renew(authority, first, YEAR);
        Identity other = authority.issue("laptop2", YEAR);
        now = Instant.now();
        RevocationList list = remove("LAPTOP");
        assertNotNull(list.revocationOf(first.certificate()));
        assertNotNull(list.revocationOf(renewed.certificate()));
        assertNull(list.revocationOf(other.certificate()));
        try (AuthorityFolder open = open()) {
            assertThrows(IllegalArgumentException.class, () -> open.renew(renewed, YEAR));
            assertNull(list.revocationOf(open.issue("laptop", YEAR).certificate()), "issued in the same second");
        }
    }

    @Test
    void noLaterCertificateReadmitsARemovedKey() throws Exception {
        try (AuthorityFolder open = open()) {
            Identity laptop = open.issue("laptop", YEAR);
            RevocationList list = open.remove("laptop");
            CertificateAuthority next = CertificateAuthority.create("o", YEAR);
            assertNotNull(list.revocationOf(
                    next.renew(laptop, now, now.plus(YEAR), false).certificate()));
        }
    }

    private void assertNoRenewalAdmits(Identity former, RevocationList list) throws GeneralSecurityException {
        assertNotNull(list.revocationOf(former.certificate()));
        // An authority that has lost its list, or a new one, renews without knowing of the revocation.
        assertNotNull(list.revocationOf(
                authority.renew(former, now, now.plus(YEAR), false).certificate()));
    }

    @Test
    void expiredAndReplacedHoldersStayOutAfterARenewal() throws Exception {
        AuthorityFolder.beginRecord(authority, folder.resolve(AuthorityFolder.ISSUED));
        try (AuthorityFolder open = open()) {
            Identity expired = open.replace("z\u00fcrich", Duration.ofDays(1));
            Identity phone = open.replace("phone", Duration.ofDays(1));
            now = now.plus(Duration.ofDays(2));
            Identity second = open.replace("xn--zrich-kva", YEAR);
            Identity third = open.replace("ZU\u0308RICH", YEAR);
            RevocationList list = open.remove("phone");
            for (Identity former : List.of(expired, second, phone)) {
                assertNoRenewalAdmits(former, list);
            }
            assertThrows(IllegalArgumentException.class, () -> open.renew(expired, YEAR));
            assertNull(list.revocationOf(third.certificate()));
        }
    }

    @Test
    void aNewAuthorityReplacesAHolderThatOnlyTheOldOneKnows() throws Exception {
        Identity former = CertificateAuthority.create("o", YEAR).issue("laptop", YEAR);
        now = Instant.now();
        AuthorityFolder.beginRecord(authority, folder.resolve(AuthorityFolder.ISSUED));
        try (AuthorityFolder open = open()) {
            open.shareOverlay();
            open.replace("laptop", YEAR);
            assertNotNull(open.list().revocationOf(former.certificate()));
        }
    }

    @Test
    void aRestoredAuthorityWithASlowClockRepeatsNoNumber() throws Exception {
        RevocationList first = remove("a");
        now = now.minus(Duration.ofDays(1));
        RevocationList lost = remove("b");
        Files.write(folder.resolve("ca.crl"), first.pem());
        RevocationList forked = remove("c");
        assertTrue(lost.number() > first.number() && forked.number() > first.number());
        assertNotEquals(lost.number(), forked.number());
    }

    @Test
    void aListHolds700RemovedMembers() throws Exception {
        List<Revocation> names = IntStream.range(0, 700)
                .mapToObj(i -> new Revocation(
                        "workstation-" + i, now, false, Set.of(new GlobalId(i, i)), Duration.ofDays(400)))
                .toList();
        BigInteger serial = authority.issue("a", YEAR).certificate().getSerialNumber();
        Map<BigInteger, Instant> serials = IntStream.range(0, 500)
                .boxed()
                .collect(Collectors.toMap(i -> serial.add(BigInteger.valueOf(i)), i -> now));
        RevocationStore.write(data, RevocationList.sign(authority, 1, now, names, serials));
        assertEquals(700, store().lists().get(0).revocations().size());
    }

    @Test
    void aClockThatWasSetBackSparesNoCertificate() throws Exception {
        try (AuthorityFolder open = open()) {
            Identity laptop = open.issue("laptop", YEAR);
            now = now.minus(Duration.ofDays(1));
            assertTrue(assertThrows(IOException.class, () -> open.replace("laptop", YEAR))
                    .getMessage()
                    .contains("set the clock"));
            assertNotNull(open.list().revocationOf(laptop.certificate()));
        }
    }

    @Test
    void anAuthorityWithACompleteRecordSignsNothingForANewName() throws Exception {
        AuthorityFolder.beginRecord(authority, folder.resolve(AuthorityFolder.ISSUED));
        try (AuthorityFolder open = open()) {
            open.replace("laptop", YEAR);
            assertNull(open.list());
        }
    }

    @Test
    void neitherAnOlderListNorOneFromARestoredBackupReadmitsAMember() throws Exception {
        Identity b = authority.issue("b", YEAR);
        now = Instant.now();
        RevocationList older = remove("a");
        byte[] backup = Files.readAllBytes(folder.resolve("ca.crl"));
        RevocationList newer = remove("b");
        Files.write(folder.resolve("ca.crl"), backup);
        RevocationList forked = remove("c");

        RevocationStore store = store();
        assertTrue(store.add(newer.der()));
        assertFalse(store.add(older.der()));
        assertTrue(store.add(forked.der()));
        assertEquals(List.of(), store.stored(), "nothing is confirmed before it is on disk");
        store.reload();
        RevocationStore.write(data, older);
        assertNotNull(store().revocationOf(b.certificate()));
        assertEquals(List.of(newer.number(), forked.number()), store().stored());

        try (AuthorityFolder open = open()) {
            open.learn(List.of(), store.lists());
            RevocationStore.write(data, open.remove("d"));
        }
        assertNotNull(store().revocationOf(b.certificate()));
        assertEquals(2, files().size(), "one list and the index");
    }

    @Test
    void aDeletedListIsMissedAfterEveryRestartUntilItArrivesAgain() throws Exception {
        RevocationList older = remove("a");
        RevocationList newer = remove("b");
        RevocationStore.write(data, newer);
        assertFalse(store().isIncomplete());
        Files.delete(RevocationStore.file(data, newer));
        RevocationStore.write(data, older);
        assertTrue(store().isIncomplete());
        RevocationStore store = store();
        assertTrue(store.reload().get(0).getMessage().contains("has been deleted"));
        store.add(newer.der());
        assertEquals(List.of(), store.reload());
        assertFalse(store.isIncomplete());

        authority = CertificateAuthority.create("o", YEAR);
        store();
        Files.delete(RevocationStore.file(data, newer));
        assertFalse(store().isIncomplete(), "the list of a former authority may be deleted");
    }

    @Test
    void aDamagedFileIsMissedUntilItsListArrivesAgain() throws Exception {
        RevocationList older = remove("a");
        RevocationList newer = remove("b");
        RevocationStore.write(data, newer);
        Path file = files().get(0);
        Files.writeString(file, "");
        RevocationStore store = store();
        store.add(older.der());
        assertTrue(store.reload().get(0).getMessage().contains(file.toString()));
        assertTrue(store.isIncomplete());
        Files.copy(folder.resolve("ca.crl"), data.resolve("ca.crl"));
        assertEquals(List.of(), store.reload());
        assertFalse(store.isIncomplete());
        assertEquals(List.of(newer.number()), store.stored());

        authority = CertificateAuthority.create("o", YEAR);
        assertEquals(List.of(), store().lists());
        assertFalse(store().isIncomplete(), "the list of a former authority is not damaged");
    }

    @Test
    void forgedAndMalformedListsAreRefused() throws Exception {
        byte[] good = remove("a").der();
        RevocationStore store = store();
        for (int i = 0; i < good.length; i += 7) {
            byte[] changed = good.clone();
            changed[i] ^= 0x10;
            byte[] cut = Arrays.copyOf(good, i);
            assertThrows(GeneralSecurityException.class, () -> store.add(changed), "byte " + i);
            assertThrows(GeneralSecurityException.class, () -> store.add(cut));
        }
        byte[] nested = new byte[RevocationList.MAX_BYTES];
        for (int i = 0; i < nested.length; i++) {
            nested[i] = (byte) (i % 2 == 0 ? 0x30 : 0x80);
        }
        assertThrows(GeneralSecurityException.class, () -> store.add(nested));
        authority = CertificateAuthority.create("o", YEAR);
        assertThrows(GeneralSecurityException.class, () -> store.add(good));
    }

    @Test
    void anEntryKeepsItsDateAndOutlastsItsCertificate() throws Exception {
        X509Certificate first;
        try (AuthorityFolder open = open()) {
            first = open.issue("first", Duration.ofDays(1)).certificate();
            open.remove("first");
        }
        Instant removed = now.truncatedTo(ChronoUnit.SECONDS);
        now = now.plus(Duration.ofDays(2));
        remove("second");
        try (InputStream in = Files.newInputStream(folder.resolve("ca.crl"))) {
            List<?> all = List.copyOf(CertificateFactory.getInstance("X.509").generateCRLs(in));
            X509CRL list = (X509CRL) all.get(all.size() - 1);
            assertEquals(
                    removed,
                    list.getRevokedCertificate(first).getRevocationDate().toInstant());
        }
    }

    private String openssl(Identity member) throws IOException {
        Files.write(folder.resolve("member.crt"), CertificateAuthority.pem(member.chain()));
        Process process;
        try {
            process = new ProcessBuilder(
                            "openssl verify -x509_strict -crl_check -CAfile ca.crt -CRLfile ca.crl member.crt"
                                    .split(" "))
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .start();
        } catch (IOException e) {
            return Assumptions.abort("openssl is not installed");
        }
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "the LibreSSL of macOS lacks Ed25519")
    void opensslVerifiesStrictlyBeforeAndAfterTheFirstRemoval() throws Exception {
        authority.writeCertificate(folder.resolve("ca.crt"));
        AuthorityFolder.beginList(authority, folder.resolve("ca.crl"));
        try (AuthorityFolder open = open()) {
            Identity first = open.issue("laptop", null);
            assertEquals("member.crt: OK", openssl(first).strip());
            assertEquals("member.crt: OK", openssl(open.replace("laptop", null)).strip());
            assertTrue(openssl(first).contains("certificate revoked"));
        }
    }
}
