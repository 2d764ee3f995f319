package egoist.node.identity;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One item of a certificate revocation list. It revokes every certificate that was issued for a given member name and
 * became valid before a given time. It does not list serial numbers, because the certificate authority may not know
 * them all. Egoist 0.3 kept no record of the certificates that it issued or renewed.
 *
 * @param name the name, in the spelling of {@code NameMatching.key}
 * @param cutoff certificates for the name are revoked if their validity begins before this time
 * @param replaced whether the name was given to a new member
 * @param ids the former holders of the name, which no later certificate admits again
 * @param admitted how long the last holder had been admitted when it was revoked; null if that is not known
 */
public record Revocation(
        String name,
        Instant cutoff,
        boolean replaced,
        Set<GlobalId> ids,
        @Nullable Duration admitted) {
    public Revocation {
        ids = Set.copyOf(ids);
    }

    /** Returns whether this revokes at least what another revocation of the same name does. */
    boolean covers(Revocation other) {
        return !cutoff.isBefore(other.cutoff) && ids.containsAll(other.ids);
    }

    /** Returns the revocation that covers this one and another one of the same name. */
    Revocation merge(Revocation other) {
        Set<GlobalId> all = new HashSet<>(ids);
        all.addAll(other.ids);
        Revocation latest = other.cutoff.isAfter(cutoff) ? other : this;
        return new Revocation(name, latest.cutoff, latest.replaced, all, latest.admitted);
    }

    /**
     * Returns roughly when the authority issued the revocation. The cutoff is earlier, because it is backdated like a
     * certificate.
     */
    public Instant issued() {
        return cutoff.plus(CertificateAuthority.BACKDATED);
    }

    /** Describes what happened to the former holder. */
    public String text() {
        return replaced
                ? "the authority has given the name " + name + " to another machine"
                : "the authority has removed " + name + " from the overlay";
    }
}
