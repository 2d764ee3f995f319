package egoist.node.identity;

import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/** Makes credentials and certificates for times that a test chooses. */
public final class TestCredentials {
    private TestCredentials() {}

    /** Returns a copy that uses another clock. */
    public static Credentials at(Credentials model, InstantSource clock) {
        return new Credentials(
                Credentials.Certified.of(model.identity(), model.authorities()),
                model.admission(),
                model.files,
                model.keys,
                model.denyList(),
                clock);
    }

    /** Returns the identity with a new certificate that has a fixed term. */
    public static Identity renew(CertificateAuthority authority, Identity node, Duration term)
            throws GeneralSecurityException {
        Instant now = Instant.now();
        return authority.renew(node, now.minus(CertificateAuthority.BACKDATED), now.plus(term), false);
    }
}
