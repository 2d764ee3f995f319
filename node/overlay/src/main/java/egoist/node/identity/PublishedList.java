package egoist.node.identity;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Writes and reads the certificate authority's file {@value AuthorityFolder#LIST}. Since commit 66a2e4b, the file holds
 * the certificate revocation list twice: once for Egoist, and once for other tools, which may fail on Egoist's private
 * X.509 extension.
 *
 * <p>The copy for Egoist ({@link RevocationList}) comes first. Its PEM marker {@code BEGIN} is preceded by a comment on
 * the same line. OpenSSL, Go and JDK 17 recognise the marker only at the start of a line. They therefore skip to the
 * second copy, which has all revoked serial numbers and lacks the extension.
 *
 * <p>Egoist, including version 0.4 (commit c128a94), recognises the marker anywhere in a line, and so reads the first
 * copy. JDK 25 does the same. The marker's line must end right after the marker, because JDK 25 rejects the copy
 * otherwise.
 */
final class PublishedList {
    private static final String COMMENT = "# For Egoist nodes: ";

    private PublishedList() {}

    static byte[] encode(
            CertificateAuthority authority, RevocationList list, Instant now, Map<BigInteger, Instant> entries)
            throws GeneralSecurityException, IOException {
        byte[] plain = RevocationList.standard(authority, list.number(), now, entries)
                .build(authority.signer())
                .getEncoded();
        String body = RevocationList.pem(list.der()).replace("\n", "").substring(RevocationList.BEGIN.length());
        String text = COMMENT + RevocationList.BEGIN + "\n" + body + "\n" + RevocationList.pem(plain);
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns the entries of the plain list; empty if that list is missing, as in files of version 0.4, or damaged. */
    static Optional<Map<BigInteger, Instant>> entries(byte[] contents, X509Certificate authority) {
        int begin = new String(contents, StandardCharsets.ISO_8859_1).indexOf("\n" + RevocationList.BEGIN);
        if (begin < 0) {
            return Optional.empty();
        }
        try {
            X509CRL plain = (X509CRL) CertificateFactory.getInstance("X.509")
                    .generateCRL(new ByteArrayInputStream(contents, begin, contents.length));
            plain.verify(authority.getPublicKey());
            return Optional.of(RevocationList.entriesOf(plain));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
