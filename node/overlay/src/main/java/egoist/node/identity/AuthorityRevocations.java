package egoist.node.identity;

import egoist.node.address.NameMatching;
import egoist.node.files.DurableFiles;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps what a certificate authority has revoked, and signs and stores its revocation list. {@link AuthorityFolder}
 * decides what to revoke, and holds the lock that protects the list's file.
 */
final class AuthorityRevocations {
    /**
     * The maximum number of X.509 serial numbers in the revocation list that nodes receive. The limit leaves more than
     * half of {@link RevocationList#MAX_BYTES} for Egoist's own revocation records.
     */
    private static final int MAX_SERIALS = 500;
    /**
     * The number of revoked ids per name beyond which a replacement adds no more, so that a name that is invited daily
     * cannot fill the revocation list.
     */
    private static final int MAX_REPLACED_IDS = 16;
    /** The range of the step from one list's number to the next while the clock is behind those numbers. */
    private static final int NUMBER_SPREAD = 10_000;

    private final CertificateAuthority authority;
    private final Path file;
    private final InstantSource clock;
    private final boolean writes;

    private final Map<String, Revocation> revocations = new TreeMap<>();
    private final List<RevocationList> known = new ArrayList<>();
    /** The date of revocation for each serial number. Entries are never dropped (RFC 5280, section 3.3). */
    private final Map<BigInteger, Instant> entries = new TreeMap<>();
    /** The entries that other tools find in the file; null if it has no list for them. */
    private @Nullable Map<BigInteger, Instant> published;

    private @Nullable RevocationList latest;

    /** @param writes whether a new list is stored in the file, or only returned */
    AuthorityRevocations(CertificateAuthority authority, Path file, InstantSource clock, boolean writes) {
        this.authority = authority;
        this.file = file;
        this.clock = clock;
        this.writes = writes;
    }

    /** Writes a list that revokes nobody. */
    static void begin(CertificateAuthority authority, Path file) throws IOException {
        Instant start = authority.certificate().getNotBefore().toInstant();
        try {
            RevocationList empty = RevocationList.sign(authority, 0, start, List.of(), Map.of());
            DurableFiles.write(
                    file, PublishedList.encode(authority, empty, start, Map.of()), DurableFiles.Readers.EVERYONE);
        } catch (GeneralSecurityException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }

    /** Reads the file, if there is one. */
    void read() throws IOException {
        if (Files.exists(file)) {
            try {
                byte[] contents = Files.readAllBytes(file);
                learn(RevocationList.fromPem(contents, own()));
                published =
                        PublishedList.entries(contents, authority.certificate()).orElse(null);
                if (published != null) {
                    entries.putAll(published);
                }
            } catch (GeneralSecurityException e) {
                throw new IOException(
                        file + " cannot be used: " + e.getMessage()
                                + "; replace it with the file revoked-*.crl from a member's data directory",
                        e);
            }
        }
    }

    private List<X509Certificate> own() {
        return List.of(authority.certificate());
    }

    /** Adds the revocations of a list, which may come from another authority of the overlay. */
    void learn(RevocationList list) {
        known.add(list);
        list.entries().forEach(entries::putIfAbsent);
        list.revocations().forEach(one -> revocations.merge(one.name(), one, Revocation::merge));
        if (!list.revocations().isEmpty()
                && list.isSignedByAny(own())
                && (latest == null || latest.number() < list.number())) {
            latest = list;
        }
    }

    /** Returns this authority's latest list, or null if it has revoked nothing. */
    @Nullable
    RevocationList latest() {
        return latest;
    }

    /** Returns what is revoked for a name in any spelling, or null if nothing is. */
    @Nullable
    Revocation of(String name) {
        return revocations.get(NameMatching.key(name));
    }

    boolean hasRoom(String name) {
        Revocation earlier = of(name);
        return earlier == null || earlier.ids().size() < MAX_REPLACED_IDS;
    }

    boolean isRevoked(X509Certificate certificate) {
        return known.stream().anyMatch(list -> list.revocationOf(certificate) != null);
    }

    /** Refuses to renew a revoked certificate. */
    void requireUnrevoked(X509Certificate certificate) {
        for (RevocationList list : known) {
            Revocation revocation = list.revocationOf(certificate);
            if (revocation != null) {
                throw new IllegalArgumentException("this certificate is revoked and is not renewed: "
                        + revocation.text() + ". To admit the machine again, run 'egoist node invite --for "
                        + Identity.nameIn(certificate) + "'");
            }
        }
    }

    /**
     * Adds a revocation, and returns the new list.
     *
     * @param issued the known certificates of nodes, in which the revoked serial numbers are looked up
     */
    RevocationList add(Revocation revocation, List<X509Certificate> issued)
            throws GeneralSecurityException, IOException {
        revocations.merge(revocation.name(), revocation, Revocation::merge);
        return sign(issued);
    }

    /** Rewrites the file unless it tells other tools of every revoked one of these certificates. */
    void publish(List<X509Certificate> issued) throws GeneralSecurityException, IOException {
        if (!writes) {
            return;
        }
        if (revocations.isEmpty()) {
            if (published == null) {
                begin(authority, file);
            }
        } else if (published == null || !published.keySet().containsAll(serials(issued))) {
            sign(issued);
        }
    }

    private RevocationList sign(List<X509Certificate> issued) throws GeneralSecurityException, IOException {
        Instant now = clock.instant();
        List<BigInteger> serials = serials(issued);
        serials.forEach(serial -> entries.putIfAbsent(serial, now));
        Map<BigInteger, Instant> newest = new TreeMap<>(entries);
        newest.keySet().retainAll(serials.subList(0, Math.min(MAX_SERIALS, serials.size())));
        RevocationList list = RevocationList.sign(
                authority, nextNumber(latest == null ? 0 : latest.number()), now, revocations.values(), newest);
        if (list.der().length > RevocationList.MAX_BYTES) {
            throw new IOException("the revocation list is full with " + revocations.size()
                    + " names; replace the authority with a new one");
        }
        if (writes) {
            DurableFiles.write(
                    file, PublishedList.encode(authority, list, now, entries), DurableFiles.Readers.EVERYONE);
            published = Map.copyOf(entries);
        }
        learn(list);
        return list;
    }

    /** See {@link AuthorityFolder#nextNumber}. */
    long nextNumber(long last) {
        long millis = clock.millis();
        return last < millis ? millis : last + 1 + millis % NUMBER_SPREAD;
    }

    /** Returns the serial numbers of the revoked certificates, those that expire last first. */
    private List<BigInteger> serials(List<X509Certificate> issued) {
        return issued.stream()
                .filter(one -> {
                    Revocation revocation = revocations.get(RevocationList.nameOf(one));
                    return revocation != null
                            && (one.getNotBefore().toInstant().isBefore(revocation.cutoff())
                                    || revocation.ids().contains(Identity.idIn(one)));
                })
                .sorted(Comparator.comparing(X509Certificate::getNotAfter).reversed())
                .map(X509Certificate::getSerialNumber)
                .toList();
    }
}
