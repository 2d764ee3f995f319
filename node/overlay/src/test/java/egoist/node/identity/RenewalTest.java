package egoist.node.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests certificate expiry in running nodes: self-signed certificates are renewed, and those from an authority are
 * reloaded.
 */
class RenewalTest {
    private static final Duration YEAR = Duration.ofDays(365);

    @TempDir
    private Path directory;

    /** Checks the validity dates, as nodes of the first release do for every certificate. */
    private static void checkDates(X509Certificate certificate, Instant now) throws CertificateException {
        certificate.checkValidity(Date.from(now));
    }

    @Test
    void aLongRunningNodeAlwaysHasAValidCertificate() throws Exception {
        Instant start = Instant.now();
        AtomicReference<Instant> now = new AtomicReference<>(start);
        Credentials own = TestCredentials.at(
                Credentials.sharedKey(
                        Identity.selfSigned("n1", "o"), OverlayKeys.of("a key for years to come"), DenyList.empty()),
                now::get);
        GlobalId id = own.identity().id();
        for (int month = 0; month < 60; month++) {
            now.set(start.plus(Duration.ofDays(30L * month)));
            checkDates(own.identity().certificate(), now.get());
            checkDates(own.identity().certificate(), now.get().plus(Duration.ofDays(150)));
            assertEquals(id, own.trust("o").check(own.identity().certificate()));
        }
    }

    @Test
    void aClockThatIsSetAfterTheStartBringsANewCertificate() throws Exception {
        AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
        Credentials own =
                TestCredentials.at(Credentials.insecure(Identity.selfSigned("n1", "o"), DenyList.empty()), now::get);
        Object tls = own.tls("o");
        assertSame(tls, own.tls("o"));
        for (String time : new String[] {"1970-01-02T00:00:00Z", "2041-05-06T00:00:00Z", "2026-01-01T00:00:00Z"}) {
            now.set(Instant.parse(time));
            checkDates(own.identity().certificate(), now.get());
            assertNotSame(tls, own.tls("o"), "the next handshake shows it");
            tls = own.tls("o");
        }
    }

    @Test
    void aRenewedCertificateKeepsTheIdAndIsTakenFromTheSameFiles() throws Exception {
        CertificateAuthority authority = CertificateAuthority.create("o", YEAR);
        Path store = directory.resolve("n1.p12");
        Path password = Files.writeString(directory.resolve("n1.password"), "secret\n");
        Path trusted = directory.resolve("ca.crt");
        authority.writeCertificate(trusted);
        Identity first = authority.issue("n1", Duration.ofDays(1));
        first.store(store, "secret".toCharArray());
        Credentials node = Credentials.certified(new CertificateFiles("o", store, password, trusted), DenyList.empty());
        Object tls = node.tls("o");
        assertTrue(node.reload(true).none());

        Identity renewed = TestCredentials.renew(authority, Identity.load(store, "secret".toCharArray()), YEAR);
        renewed.store(store, "secret".toCharArray());
        assertTrue(node.reload().none(), "it may still be written");
        assertTrue(node.reload().text().contains("certificate read again, valid until"));
        assertEquals(first.id(), node.identity().id());
        assertEquals(renewed.certificate(), node.identity().certificate());
        assertNotSame(tls, node.tls("o"));

        authority.issue("n1", YEAR).store(store, "secret".toCharArray());
        IOException another = assertThrows(IOException.class, () -> node.reload(true));
        assertTrue(another.getMessage().contains("another node"), another.getMessage());
        assertThrows(IOException.class, () -> node.reload(true), "it is said until somebody mends it");
        Files.writeString(store, "half a file");
        assertThrows(IOException.class, () -> node.reload(true));
        assertEquals(first.id(), node.identity().id());
    }

    @Test
    void severalAuthoritiesAreTrustedAtOnce() throws Exception {
        CertificateAuthority old = CertificateAuthority.create("o", YEAR);
        CertificateAuthority next = CertificateAuthority.create("o", YEAR);
        Path trusted = directory.resolve("ca.crt");
        old.writeCertificate(trusted);
        next.addCertificate(trusted);
        next.addCertificate(trusted);
        assertEquals(2, CertificateAuthority.readCertificates(trusted).size());
        assertEquals(
                next.certificate(),
                CertificateAuthority.readCertificates(trusted).get(0));
        Path password = Files.writeString(directory.resolve("n1.password"), "secret\n");
        Path store = directory.resolve("n1.p12");
        Identity node = old.issue("n1", YEAR);
        node.store(store, "secret".toCharArray());
        CertificateFiles files = new CertificateFiles("o", store, password, trusted);
        Credentials both = Credentials.certified(files, DenyList.empty());
        Identity late = next.issue("n2", YEAR);
        assertEquals(late.id(), both.trust("o").check(late.certificate()));
        assertEquals(node.id(), both.trust("o").check(node.certificate()));
        assertNotEquals(node.id(), late.id());

        next.writeCertificate(trusted);
        IOException early = assertThrows(IOException.class, () -> both.reload(true));
        assertTrue(early.getMessage().contains("would admit this node"), early.getMessage());
        TestCredentials.renew(next, node, YEAR).store(store, "secret".toCharArray());
        assertTrue(both.reload(true).text().contains("1 is trusted now"));
        assertThrows(CertificateException.class, () -> both.trust("o").check(node.certificate()));
        IllegalArgumentException foreign = assertThrows(
                IllegalArgumentException.class,
                () -> TestCredentials.renew(CertificateAuthority.create("p", YEAR), node, YEAR));
        assertTrue(foreign.getMessage().contains("overlay 'o'"), foreign.getMessage());
    }
}
