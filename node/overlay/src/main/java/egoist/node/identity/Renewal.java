package egoist.node.identity;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.wire.Redemption;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes a running node's decisions about the automatic renewal of certificates. Every node uses it to decide when to
 * ask for a renewal, and whether to accept a renewed certificate. The node on the certificate authority's machine also
 * uses it to decide whose certificates to renew, and to answer new members that present a single-use join token.
 *
 * <p>This class opens no sockets, starts no threads, and reads the time from {@link Credentials}. It is thread-safe.
 */
public final class Renewal {
    /**
     * The remaining validity at which a certificate is renewed. That is after 90 of its 365 days, so that the member or
     * the authority's machine may be off for nine months.
     */
    static final Duration DUE = Duration.ofDays(275);
    /** A renewal that lasts longer than this was signed with a clock that is ahead. */
    private static final Duration MAX_VALIDITY = CertificateAuthority.DEFAULT_VALIDITY.plusDays(1);

    private static final Duration RETRY = Duration.ofSeconds(30);

    private final Credentials credentials;
    private final String overlay;
    private final RevocationStore revocations;
    private final @Nullable RenewalIssuer issuer;

    @GuardedBy("this")
    private Instant attempted = Instant.EPOCH;

    @GuardedBy("this")
    private Instant searched = Instant.EPOCH;

    @GuardedBy("this")
    private @Nullable IOException failure;

    @GuardedBy("this")
    private @Nullable IOException searchFailure;

    /** @param dataDirectory null for a node that stores nothing, and so takes no part in renewal */
    public Renewal(Credentials credentials, String overlay, RevocationStore revocations, @Nullable Path dataDirectory) {
        this.credentials = credentials;
        this.overlay = overlay;
        this.revocations = revocations;
        Path folder = credentials.authorityFolder();
        this.issuer = folder == null || dataDirectory == null
                ? null
                : new RenewalIssuer(folder, dataDirectory, credentials::now);
    }

    public boolean isEnabled() {
        return issuer != null;
    }

    /** Returns whether this machine has an authority. */
    public synchronized boolean isIssuer() {
        return issuer != null && issuer.isPresent();
    }

    /** Returns whether this node should ask for a renewal. */
    public boolean isDue() {
        return isEnabled() && isDue(credentials.identity().certificate());
    }

    private boolean isDue(X509Certificate certificate) {
        return endsWithin(certificate, DUE)
                && CertificateAuthority.isRenewable(certificate)
                && revocations.revocationOf(certificate) == null;
    }

    private boolean endsWithin(X509Certificate certificate, Duration time) {
        return certificate.getNotAfter().toInstant().isBefore(credentials.now().plus(time));
    }

    /**
     * Renews this node's own certificate if the authority is here, even after its expiry, and records the renewals that
     * it has signed. Call {@link Credentials#reloadEach} afterwards, which stores this node's own.
     *
     * @return the errors that currently keep this node from signing or recording renewals
     */
    public synchronized List<IOException> poll() {
        if (issuer == null) {
            return List.of();
        }
        if (!issuer.isPresent()) {
            return issuer.inaccessible();
        }
        if (isDue() && Duration.between(attempted, credentials.now()).abs().compareTo(RETRY) >= 0) {
            attempted = credentials.now();
            X509Certificate renewed = sign(credentials.identity().certificate());
            if (renewed != null) {
                accept(renewed);
            }
        }
        X509Certificate own = credentials.identity().certificate();
        if (hasOnlyExpired(own)
                && Duration.between(searched, credentials.now()).abs().compareTo(RETRY) >= 0) {
            searched = credentials.now();
            successor(own, null).ifPresent(this::acceptSuccessor);
        }
        try {
            issuer.save();
        } catch (IOException e) {
            return List.of(e);
        }
        return Stream.of(failure, searchFailure).filter(Objects::nonNull).toList();
    }

    /**
     * Returns the renewal of another member's certificate, or null if that member is not admitted, not due, or a guest.
     */
    public synchronized @Nullable X509Certificate issue(X509Certificate certificate) {
        return isIssuer() && isDue(certificate) && isTrusted(certificate) ? sign(certificate) : null;
    }

    @GuardedBy("this")
    private @Nullable X509Certificate sign(X509Certificate old) {
        failure = null;
        try {
            return Objects.requireNonNull(issuer).renew(old, earlier -> renews(earlier, old) && !isDue(earlier));
        } catch (IOException e) {
            failure = e;
        } catch (GeneralSecurityException e) {
            failure = new IOException(e.getMessage(), e);
        }
        return null;
    }

    /** Parses a request to join this node's overlay; see {@link JoinRequest#verify}. */
    public JoinRequest verify(Redemption request) throws GeneralSecurityException {
        return JoinRequest.verify(request, overlay);
    }

    /**
     * Answers a request whose ticket names this node as its issuer.
     *
     * @param seen the certificates of the known members
     */
    public synchronized Redemption redeem(JoinRequest request, List<X509Certificate> seen) {
        // A lost revocation list may have withdrawn the ticket.
        if (issuer != null && issuer.isPresent() && !revocations.isIncomplete()) {
            failure = null;
            try {
                return issuer.redeem(request, seen, revocations, credentials.authorities());
            } catch (IOException e) {
                failure = e;
            } catch (GeneralSecurityException e) {
                failure = new IOException(e.getMessage(), e);
            }
        }
        return request.answer(Redemption.Outcome.FAILED);
    }

    /** Puts a certificate into effect if it is a valid renewal of this node's own, and returns whether it is. */
    public synchronized boolean accept(X509Certificate renewed) {
        boolean valid = isEnabled() && renews(renewed, credentials.identity().certificate()) && isTrusted(renewed);
        if (valid) {
            credentials.renew(renewed);
        }
        return valid;
    }

    /**
     * Returns a valid certificate that the authority on this machine has on record for the key of an earlier one.
     * Nothing is signed, so this admits nobody whom the authority had not admitted.
     *
     * @param earlier a certificate that is valid or {@link #hasOnlyExpired}
     * @param seen the certificate that this node has stored for that member, which an authority restored from a backup
     *     may lack
     */
    public synchronized Optional<X509Certificate> successor(X509Certificate earlier, @Nullable X509Certificate seen) {
        if (issuer == null || !issuer.isPresent()) {
            return Optional.empty();
        }
        searchFailure = null;
        try {
            return issuer.current(seen == null ? List.of(earlier) : List.of(earlier, seen)).stream()
                    .filter(one -> succeeds(one, earlier))
                    .max(CertificateAuthority.BY_ISSUE);
        } catch (IOException e) {
            searchFailure = e;
            return Optional.empty();
        }
    }

    /** Returns whether a certificate is a member's, apart from its expiry. */
    public boolean hasOnlyExpired(X509Certificate certificate) {
        return credentials.trust(overlay).hasOnlyExpired(certificate);
    }

    /** Returns whether a certificate is valid, and a later one for the same key. */
    public boolean succeeds(X509Certificate later, X509Certificate old) {
        return later.getPublicKey().equals(old.getPublicKey())
                && CertificateAuthority.BY_ISSUE.compare(later, old) > 0
                && (endsWithin(later, MAX_VALIDITY) || !CertificateAuthority.isRenewable(later))
                && revocations.revocationOf(later) == null
                && isTrusted(later);
    }

    /** Puts a certificate into effect if it {@linkplain #succeeds succeeds} this node's own. */
    public synchronized void acceptSuccessor(X509Certificate later) {
        if (isEnabled() && succeeds(later, credentials.identity().certificate())) {
            credentials.renew(later);
        }
    }

    private boolean renews(X509Certificate renewed, X509Certificate old) {
        return renewed.getPublicKey().equals(old.getPublicKey())
                && renewed.getNotBefore().toInstant().equals(old.getNotBefore().toInstant())
                && renewed.getNotAfter().toInstant().isAfter(old.getNotAfter().toInstant())
                && endsWithin(renewed, MAX_VALIDITY);
    }

    private boolean isTrusted(X509Certificate certificate) {
        try {
            credentials.trust(overlay).check(certificate);
            return true;
        } catch (CertificateException e) {
            return false;
        }
    }
}
