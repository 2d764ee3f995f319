package egoist.node.identity;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Tells the operator when a member's certificate expires, and how to extend it. It produces a warning if the
 * certificate has expired, will expire within 30 days, or is a week overdue for automatic renewal.
 *
 * @param time when the certificate or its authority expires, whichever is earlier
 */
public record Expiry(X509Certificate certificate, Instant time) {
    private static final Duration WARNING = Duration.ofDays(30);

    /** A permanent member's certificate has this much time left when its renewal is a week overdue. */
    private static final Duration OVERDUE = Renewal.DUE.minusDays(7);

    public static Expiry of(Credentials credentials) {
        return new Expiry(credentials.identity().certificate(), credentials.expiry());
    }

    /** Returns why no member accepts a node's certificate at the time on the node's clock, if that is so. */
    public static Optional<String> refusal(Credentials credentials) {
        Instant now = credentials.now();
        if (now.isBefore(credentials.validFrom())) {
            return Optional.of("this node's certificate is not valid before " + credentials.validFrom()
                    + ": this machine's clock is behind, or that of the authority was ahead");
        }
        return now.isAfter(credentials.expiry())
                ? of(credentials).warning(now).map(text -> "this node is no longer a member: " + text)
                : Optional.empty();
    }

    /** Returns a warning from 30 days before the expiry, or once a renewal is a week overdue. */
    public Optional<String> warning(Instant now) {
        boolean expired = now.isAfter(time);
        // Only the commands that join for a few seconds have a certificate for a few hours.
        boolean temporary = Duration.between(
                                certificate.getNotBefore().toInstant(),
                                certificate.getNotAfter().toInstant())
                        .toHours()
                < 12;
        boolean soon = !time.isAfter(now.plus(WARNING));
        boolean overdue = CertificateAuthority.isRenewable(certificate)
                && certificate.getNotAfter().toInstant().isBefore(now.plus(OVERDUE));
        if (!expired && (temporary || !(soon || overdue))) {
            return Optional.empty();
        }
        String ends = (expired ? " expired at " : " expires at ") + time;
        if (soon && time.isBefore(certificate.getNotAfter().toInstant())) {
            return Optional.of("the overlay's certificate authority" + ends
                    + "; replace it with a new one ('egoist node ca create')");
        }
        String name = Identity.nameIn(certificate);
        String why = expired
                ? ""
                : CertificateAuthority.isRenewable(certificate)
                        ? " and has not been renewed when it was due, which needs a running node with the authority"
                        : " and is not renewed automatically, because it has a fixed term";
        return Optional.of("the certificate of " + name + ends + why
                + "; to extend it, run 'egoist node ca renew --name " + name + "' where the authority is,"
                + " and copy the result as it says");
    }
}
