package egoist.node.identity;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores a node's automatically renewed certificate in a file in its data directory, because a node that runs as a
 * service may be unable to write to its key store. When the key store is loaded, the renewed certificate replaces the
 * older one for the same key. This class is not thread-safe.
 */
final class RenewedCertificate {
    private final Path file;
    private @Nullable X509Certificate unsaved;
    private boolean damaged;

    RenewedCertificate(Path file) {
        this.file = file;
    }

    Path file() {
        return file;
    }

    /** Returns an identity with the latest trusted certificate for its key. The choice does not depend on the clock. */
    Identity apply(Identity stored, List<X509Certificate> authorities) {
        X509Certificate own = stored.certificate();
        return Stream.concat(read().stream(), Stream.ofNullable(unsaved))
                .filter(one -> one.getPublicKey().equals(own.getPublicKey())
                        && CertificateAuthority.BY_ISSUE.compare(one, own) > 0)
                .filter(one -> authorities.stream().anyMatch(authority -> NodeTrust.isSignedBy(one, authority)))
                .max(CertificateAuthority.BY_ISSUE)
                .map(stored::under)
                .orElse(stored);
    }

    private List<X509Certificate> read() {
        try {
            damaged = false;
            return Files.exists(file) ? CertificateAuthority.readCertificates(file) : List.of();
        } catch (IOException e) {
            damaged = true;
            return List.of();
        }
    }

    /** Returns the error if the file could not be read at the last attempt. */
    Optional<IOException> damage() {
        return damaged
                ? Optional.of(
                        new IOException(
                                file
                                        + " is damaged or unreadable, so the certificate in the key store is used; replace or delete it"))
                : Optional.empty();
    }

    void set(X509Certificate certificate) {
        unsaved = certificate;
    }

    /** Writes the certificate that was set, and returns it. Returns null if it has been written before. */
    @Nullable
    X509Certificate save() throws IOException {
        X509Certificate saved = unsaved;
        if (saved != null) {
            CertificateAuthority.write(file, List.of(saved));
            unsaved = null;
            damaged = false;
        }
        return saved;
    }
}
