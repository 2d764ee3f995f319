package egoist.node.identity;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A special X.509 certificate inside a single-use join token. A new machine exchanges this ticket for a member's
 * certificate. The overlay's certificate authority signs the ticket. The ticket's private key exists only in the token.
 * A ticket names no overlay and no node id, so no release of Egoist accepts it as proof of membership.
 *
 * <p>A revocation in Egoist covers all certificates that have a given member name and became valid before a given time.
 * The member's certificate gets the same name and start of validity as the ticket. Revoking the ticket therefore also
 * revokes that certificate, even if the machine exchanges the ticket during the revocation.
 */
public record Ticket(X509Certificate certificate, Terms terms) {
    /** How long a ticket can be redeemed. */
    static final Duration VALIDITY = Duration.ofDays(7);

    // The terms are subject alternative names of the certificate. Commit a48819145 defines the format of a ticket.
    private static final String ISSUER = "egoist-ticket:issuer=";
    private static final String REPLACES = "egoist-ticket:replaces";
    private static final String GUEST_UNTIL = "egoist-ticket:guest-until=";

    /**
     * What the authority has decided about an invitation.
     *
     * @param issuer the only node that redeems the ticket, because two nodes with copies of the authority could each
     *     admit a key
     * @param replaces whether the name may have earlier holders or tickets, which the redemption revokes
     * @param guestUntil the end of a guest's certificate; null for a permanent member
     */
    public record Terms(
            GlobalId issuer, boolean replaces, @Nullable Instant guestUntil) {
        List<String> uris() {
            List<String> uris = new ArrayList<>(List.of(ISSUER + issuer));
            if (replaces) {
                uris.add(REPLACES);
            }
            if (guestUntil != null) {
                uris.add(GUEST_UNTIL + guestUntil.getEpochSecond());
            }
            return uris;
        }
    }

    /** Returns the ticket that a certificate is, without verifying it. Empty for any other certificate. */
    public static Optional<Ticket> in(X509Certificate certificate) {
        try {
            List<String> uris = Certificates.uris(certificate);
            Instant guestUntil = value(uris, GUEST_UNTIL)
                    .map(seconds -> Instant.ofEpochSecond(Long.parseLong(seconds)))
                    .orElse(null);
            return value(uris, ISSUER)
                    .map(id -> new Terms(GlobalId.parse(id), uris.contains(REPLACES), guestUntil))
                    .map(terms -> new Ticket(certificate, terms));
        } catch (GeneralSecurityException | IllegalArgumentException | DateTimeException e) {
            return Optional.empty();
        }
    }

    private static Optional<String> value(List<String> uris, String prefix) {
        return uris.stream()
                .filter(uri -> uri.startsWith(prefix))
                .map(uri -> uri.substring(prefix.length()))
                .findFirst();
    }

    /** Returns the name of the invited member. */
    public String name() {
        return Identity.nameIn(certificate);
    }

    /** Returns the start of the validity, which is up to an hour before the invitation. */
    public Instant start() {
        return certificate.getNotBefore().toInstant();
    }

    public Instant expiry() {
        return certificate.getNotAfter().toInstant();
    }

    /** Returns when the member's certificate expires, given the time at which it is issued. */
    public Instant memberEnd(Instant issued) {
        return terms.guestUntil == null ? issued.plus(Certificates.DEFAULT_VALIDITY) : terms.guestUntil;
    }

    /**
     * Returns the serial number of the member's certificate. Any copy of that certificate thus proves that the ticket
     * is used.
     */
    BigInteger memberSerial() {
        return certificate.getSerialNumber().add(BigInteger.ONE);
    }

    /** Returns whether a member's certificate is the one that was issued for this ticket. Does not verify it. */
    public boolean hasAdmitted(X509Certificate member) {
        return member.getSerialNumber().equals(memberSerial());
    }

    /**
     * Returns the identity of the member that has redeemed this ticket.
     *
     * @param key the key that the member has made
     * @throws GeneralSecurityException unless one of the authorities has issued the certificate for this ticket and
     *     that key
     */
    public Identity member(Identity key, X509Certificate issued, List<X509Certificate> authorities)
            throws GeneralSecurityException {
        if (!hasAdmitted(issued)
                || !issued.getPublicKey().equals(key.certificate().getPublicKey())
                || authorities.stream().noneMatch(authority -> NodeTrust.isSignedBy(issued, authority))) {
            throw new GeneralSecurityException(
                    "a member has sent a certificate that the authority has not issued for this machine");
        }
        return key.under(issued);
    }
}
