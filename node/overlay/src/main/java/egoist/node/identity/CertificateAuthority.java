package egoist.node.identity;

import egoist.node.files.DurableFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.bouncycastle.operator.ContentSigner;

/**
 * The certificate authority of an overlay: the private key that signs the certificates with which nodes prove their
 * membership. The overlay's operator keeps this key. Each node receives the authority's certificate
 * ({@link #writeCertificate}), and a key store with the node's own key and certificate ({@link #issue}, then
 * {@link Identity#store}).
 */
public final class CertificateAuthority {
    /** How long before its issue a certificate's validity begins. */
    public static final Duration BACKDATED = Certificates.BACKDATED;
    /** How long after its issue a certificate expires, unless the operator chooses a term. */
    public static final Duration DEFAULT_VALIDITY = Certificates.DEFAULT_VALIDITY;

    /** Orders the certificates of one key. An operator's renewal begins later, and an automatic one only ends later. */
    static final Comparator<X509Certificate> BY_ISSUE =
            Comparator.comparing(X509Certificate::getNotBefore).thenComparing(X509Certificate::getNotAfter);

    private final Identity identity;
    private final String overlay;

    private CertificateAuthority(Identity identity, String overlay) {
        this.identity = identity;
        this.overlay = overlay;
    }

    /** Creates a certificate authority with a new key for the named overlay. */
    public static CertificateAuthority create(String overlay, Duration validity) throws GeneralSecurityException {
        KeyPair keys = Identity.newKey();
        X509Certificate certificate = Certificates.authority(keys, overlay, validity);
        return new CertificateAuthority(Identity.certified(keys, List.of(certificate)), overlay);
    }

    /**
     * Reads an authority from a PKCS#12 key store written by {@link #store}.
     *
     * @throws IOException if the file cannot be read, the password is wrong or it contains no authority; the message
     *     names the file
     */
    public static CertificateAuthority load(Path keyStore, char[] password) throws IOException {
        Identity identity = Identity.load(keyStore, password);
        return new CertificateAuthority(identity, overlayOf(identity.certificate(), keyStore));
    }

    private static String overlayOf(X509Certificate certificate, Path file) throws IOException {
        try {
            for (String uri : Certificates.uris(certificate)) {
                if (uri.startsWith("egoist:") && certificate.getBasicConstraints() >= 0) {
                    return uri.substring("egoist:".length());
                }
            }
        } catch (GeneralSecurityException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
        throw new IOException(file + " does not contain the authority of an overlay");
    }

    /** Writes the PKCS#12 key store, readable by its owner only. */
    public void store(Path keyStore, char[] password) throws IOException {
        identity.store(keyStore, password);
    }

    /** Creates a node identity with a new key and a certificate from this authority. */
    public Identity issue(String name, Duration validity) throws GeneralSecurityException {
        Instant now = Instant.now();
        return issue(name, now.minus(BACKDATED), now.plus(validity));
    }

    /** Creates a node identity whose certificate is valid between two times. */
    public Identity issue(String name, Instant start, Instant end) throws GeneralSecurityException {
        return issue(name, start, end, false);
    }

    /** Creates a node identity, and states in its certificate whether that is renewed without an operator. */
    public Identity issue(String name, Instant start, Instant end, boolean renewable) throws GeneralSecurityException {
        KeyPair keys = Identity.newKey();
        return Identity.certified(keys, List.of(certify(keys.getPublic(), name, start, end, renewable)));
    }

    /** Issues a certificate for a node's public key. */
    public X509Certificate certify(PublicKey key, String name, Instant start, Instant end, boolean renewable)
            throws GeneralSecurityException {
        return Certificates.issued(
                identity.certificate(), identity.privateKey(), key, name, overlay, start, end, renewable);
    }

    /** Creates the key and the {@link Ticket} of a one-off join token. */
    public Identity invite(String name, Instant start, Instant end, Ticket.Terms terms)
            throws GeneralSecurityException {
        KeyPair keys = Identity.newKey();
        X509Certificate ticket = Certificates.ticket(
                identity.certificate(), identity.privateKey(), keys.getPublic(), name, start, end, terms);
        return Identity.certified(keys, List.of(ticket));
    }

    /** Issues the certificate that a ticket grants. The caller must make sure that the ticket is unused. */
    X509Certificate redeem(Ticket ticket, PublicKey key, Instant now) throws GeneralSecurityException {
        return Certificates.redeemed(identity.certificate(), identity.privateKey(), key, overlay, ticket, now);
    }

    /** Returns whether a certificate is that of a permanent member, which is renewed without an operator. */
    public static boolean isRenewable(X509Certificate certificate) {
        return Certificates.isRenewable(certificate);
    }

    /** Decodes the result of {@link Identity#publicKey}. */
    public static PublicKey publicKey(byte[] raw) throws GeneralSecurityException {
        return Certificates.publicKey(raw);
    }

    /** Returns whether this authority has signed a certificate. */
    boolean hasIssued(X509Certificate certificate) {
        return NodeTrust.isSignedBy(certificate, certificate());
    }

    /** Fails unless this authority is valid at a time, because no node would accept what it signs otherwise. */
    void requireValid(Instant now) throws IOException {
        Instant start = certificate().getNotBefore().toInstant();
        if (now.isBefore(start)) {
            throw new IOException("the authority is not valid before " + start + ": set the clock of this machine");
        }
        if (now.isAfter(expiry(certificate()))) {
            throw new IOException("the authority expired at " + expiry(certificate())
                    + "; replace it with a new one ('egoist node ca create')");
        }
    }

    /** Returns when a certificate of this authority stops being accepted: at its own end, or at the authority's. */
    public Instant expiry(X509Certificate certificate) {
        return Collections.min(List.of(
                certificate.getNotAfter().toInstant(),
                certificate().getNotAfter().toInstant()));
    }

    /**
     * Returns the identity with a new certificate from this authority. The key, and therefore the id, stay the same.
     *
     * @param renewable whether the new certificate is renewed without an operator
     * @throws IllegalArgumentException if the identity belongs to another overlay
     */
    Identity renew(Identity node, Instant start, Instant end, boolean renewable) throws GeneralSecurityException {
        String of = Certificates.overlay(node.certificate());
        if (!of.equals(overlay)) {
            throw new IllegalArgumentException(
                    node.name() + " is a node of overlay '" + of + "', this is the authority of '" + overlay + "'");
        }
        return node.under(certify(node.certificate().getPublicKey(), node.name(), start, end, renewable));
    }

    /** Returns a signer with the authority's key, for a revocation list. */
    ContentSigner signer() throws GeneralSecurityException {
        return Certificates.signer(identity.privateKey());
    }

    /** Signs an instruction to the members of this authority's overlay, such as a deployment; see {@link Signing}. */
    byte[] sign(String purpose, byte[] payload) {
        return identity.sign(purpose, overlay, payload);
    }

    /** Returns whether a signature comes from {@link #sign} of the authority with that certificate. */
    static boolean hasSigned(
            X509Certificate authority, String purpose, String overlay, byte[] payload, byte[] signature) {
        try {
            return Signing.verify(Identity.rawKey(authority.getPublicKey()), purpose, overlay, payload, signature);
        } catch (IllegalArgumentException e) {
            return false; // an authority that another tool has made may have another kind of key
        }
    }

    public X509Certificate certificate() {
        return identity.certificate();
    }

    /** Returns the name of the overlay whose members this authority certifies. */
    public String overlay() {
        return overlay;
    }

    /** Writes the authority's certificate, without its key, as PEM. Nodes need it to verify members. */
    public void writeCertificate(Path file) throws IOException {
        write(file, List.of(certificate()));
    }

    /**
     * Prepends the authority's certificate to a PEM file, and removes certificates that have expired or have the same
     * key.
     */
    public void addCertificate(Path file) throws IOException {
        List<X509Certificate> all = new ArrayList<>(List.of(certificate()));
        if (Files.exists(file)) {
            for (X509Certificate one : readCertificates(file)) {
                boolean ended = one.getNotAfter().toInstant().isBefore(Instant.now());
                if (!ended && !one.getPublicKey().equals(certificate().getPublicKey())) {
                    all.add(one);
                }
            }
        }
        write(file, all);
    }

    static void write(Path file, List<X509Certificate> certificates) throws IOException {
        DurableFiles.write(file, pem(certificates), DurableFiles.Readers.EVERYONE);
    }

    /** Encodes certificates as PEM. */
    public static byte[] pem(List<X509Certificate> certificates) throws IOException {
        StringBuilder text = new StringBuilder();
        for (X509Certificate certificate : certificates) {
            text.append("-----BEGIN CERTIFICATE-----\n")
                    .append(Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(encoded(certificate)))
                    .append("\n-----END CERTIFICATE-----\n");
        }
        return text.toString().getBytes(StandardCharsets.US_ASCII);
    }

    private static byte[] encoded(X509Certificate certificate) throws IOException {
        try {
            return certificate.getEncoded();
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    /**
     * Reads all certificates in a file. There are several while one authority is replacing another.
     *
     * @throws IOException if the file cannot be read or contains no certificate; the message names it
     */
    public static List<X509Certificate> readCertificates(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            List<X509Certificate> found = CertificateFactory.getInstance("X.509").generateCertificates(in).stream()
                    .map(X509Certificate.class::cast)
                    .toList();
            if (found.isEmpty()) {
                throw new IOException(file + " contains no certificate");
            }
            return found;
        } catch (GeneralSecurityException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }
}
