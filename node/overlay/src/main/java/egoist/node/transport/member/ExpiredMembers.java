package egoist.node.transport.member;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import egoist.io.Sha256;
import egoist.node.address.AdminClientNames;
import egoist.node.files.DurableFiles;
import egoist.node.identity.CertificateAuthority;
import egoist.node.identity.Credentials;
import egoist.node.identity.GlobalId;
import egoist.node.identity.Identity;
import egoist.node.identity.NodeTrust;
import egoist.node.wire.SignedRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the most recently expired certificates of the overlay's members. A machine stops being a member when its
 * certificate expires. A member may join, publish messages and expire, all while this node is offline. The expired
 * certificate then tells this node that the member existed, and that messages may have been missed. Revocation lists
 * cannot serve this purpose, because they name only members that were explicitly removed.
 *
 * <p>The certificate authority has signed the certificates, so any member may pass them on. Thread-safe.
 *
 * <p>Each node keeps the 128 certificates that expired last, and sends its neighbours the ones that they lack. The
 * receiver checks the authority's signature and the expiry date. It then waits 30 s before it warns subscribing
 * applications of missed messages, because the member may have renewed its certificate. Any node that knows of a
 * renewal sends the new certificate to the neighbours that hold the old one.
 */
public final class ExpiredMembers {
    public static final int MAX = 128;

    private static final String FILE = "expired.crt";

    /** How far another member's clock may be ahead. Each of two may differ from the others' by five minutes. */
    private static final Duration MAX_SKEW = Duration.ofMinutes(10);

    /**
     * Decides which certificates are kept. All nodes must keep the same ones, or they would keep offering each other
     * the rest.
     */
    private static final Comparator<Entry> BY_END =
            Comparator.comparing(Entry::end).thenComparingLong(Entry::digest);

    private final Credentials credentials;
    private final String overlay;
    private final @Nullable Path file;

    @GuardedBy("this")
    private final Map<GlobalId, Entry> entries = new HashMap<>();

    /** Only the thread that saves uses this. */
    private List<Entry> saved;

    /** @param digest the start of the certificate's SHA-256 */
    public record Entry(GlobalId id, String name, Instant end, long digest, X509Certificate certificate) {
        private static Entry of(X509Certificate certificate) {
            byte[] hash =
                    Sha256.digest().digest(NodeRecords.encoded(certificate).toByteArray());
            return new Entry(
                    Identity.idIn(certificate),
                    Identity.nameIn(certificate),
                    certificate.getNotAfter().toInstant(),
                    ByteBuffer.wrap(hash).getLong(),
                    certificate);
        }
    }

    /** @param dataDirectory null for a node that stores nothing */
    ExpiredMembers(Credentials credentials, String overlay, @Nullable Path dataDirectory) {
        this.credentials = credentials;
        this.overlay = overlay;
        this.file = dataDirectory == null ? null : dataDirectory.resolve(FILE);
        try {
            if (file != null && Files.exists(file) && Files.size(file) <= 2L * MAX * NodeRecords.MAX_RECORD) {
                CertificateAuthority.readCertificates(file).forEach(this::add);
            }
        } catch (IOException e) {
            // The neighbours have the same certificates, and the next save replaces the file.
        }
        this.saved = all();
    }

    /** Keeps the certificate of a record that was refused, if an expiry is the reason. */
    public void refused(SignedRecord record) {
        try {
            X509Certificate certificate = NodeRecords.certificate(record.getCertificate());
            // If this node's own certificate has ended too, its clock may be the cause.
            Instant now = credentials.now();
            if (now.isAfter(certificate.getNotAfter().toInstant()) && now.isBefore(credentials.expiry())) {
                add(certificate);
            }
        } catch (CertificateException e) {
            // An overlay with a shared key has no certificates.
        }
    }

    /**
     * Keeps a certificate from another node if it is a member's, and has ended by that node's clock.
     *
     * @return null if it is not such a certificate
     * @throws CertificateException if it is malformed
     */
    public @Nullable Entry received(ByteString der) throws CertificateException {
        return add(NodeRecords.certificate(der));
    }

    @CanIgnoreReturnValue
    private @Nullable Entry add(X509Certificate certificate) {
        if (credentials.authorities().isEmpty()
                || !mayHaveEnded(certificate.getNotAfter().toInstant())
                || !isGenuine(certificate)
                || AdminClientNames.includes(Identity.nameIn(certificate))) {
            return null;
        }
        Entry entry = Entry.of(certificate);
        synchronized (this) {
            entries.merge(entry.id, entry, BinaryOperator.maxBy(BY_END));
            if (entries.size() > MAX) {
                entries.remove(Collections.min(entries.values(), BY_END).id);
            }
        }
        return entry;
    }

    private boolean mayHaveEnded(Instant end) {
        return end.isBefore(credentials.now().plus(MAX_SKEW));
    }

    private boolean isGenuine(X509Certificate certificate) {
        NodeTrust trust = credentials.trust(overlay);
        try {
            return trust.hasOnlyExpired(certificate) || trust.check(certificate).equals(Identity.idIn(certificate));
        } catch (CertificateException e) {
            return false;
        }
    }

    /** Forgets a certificate, because its member has a later one. */
    public synchronized void renewed(Entry entry) {
        entries.remove(entry.id, entry);
    }

    /** Returns the certificates, the earliest end first. */
    public synchronized List<Entry> all() {
        entries.values().removeIf(entry -> !mayHaveEnded(entry.end)); // the clock was ahead
        return entries.values().stream().sorted(BY_END).toList();
    }

    /** Writes the file if the certificates have changed. */
    public void save() throws IOException {
        List<Entry> now = all();
        if (file == null || now.equals(saved)) {
            return;
        }
        if (now.isEmpty()) {
            Files.deleteIfExists(file);
        } else {
            byte[] pem = CertificateAuthority.pem(
                    now.stream().map(Entry::certificate).toList());
            DurableFiles.write(file, pem, DurableFiles.Readers.OWNER);
        }
        saved = now;
    }
}
