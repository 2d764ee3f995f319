package egoist.node.identity.internal;

import egoist.node.files.DurableFiles;
import egoist.node.identity.CertificateAuthority;
import egoist.node.identity.CertificateFiles;
import egoist.node.identity.Identity;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Signs renewals on the node whose machine has the authority. It only reads the authority's folder, which a service
 * cannot write, and records its certificates in the data directory. Not thread-safe.
 *
 * <p>A renewal keeps the beginning of its predecessor's validity. Revocations apply by that time, so whatever revokes a
 * certificate also revokes its renewals: even one that is signed during the removal, by a node that has not heard of the
 * removal, or with a wrong clock.
 */
public final class RenewalIssuer {
    private static final String RECORD = "renewals-issued.crt";

    private final Path folder;
    private final Path dataDirectory;
    private final InstantSource clock;
    private final List<X509Certificate> unsaved = new ArrayList<>();
    private @Nullable CertificateAuthority authority;

    RenewalIssuer(Path folder, Path dataDirectory, InstantSource clock) {
        this.folder = folder;
        this.dataDirectory = dataDirectory;
        this.clock = clock;
    }

    /** Returns the files of an authority that a node must be able to read. */
    public static List<Path> files(Path folder) {
        return Stream.of("ca.p12", "ca.password", AuthorityFolder.ISSUED, AuthorityFolder.LIST)
                .map(folder::resolve)
                .toList();
    }

    /** Returns the renewals that a node has signed; none if their record is damaged, since revocation does not need it. */
    public static List<X509Certificate> recorded(Path dataDirectory) {
        try {
            return CertificateAuthority.readCertificates(dataDirectory.resolve(RECORD));
        } catch (IOException e) {
            return List.of();
        }
    }

    /** Returns whether an authority's key and password are in a folder. */
    public static boolean isPresent(Path folder) {
        return Files.exists(folder.resolve("ca.p12")) && Files.exists(folder.resolve("ca.password"));
    }

    /** Returns whether the authority is in its folder, and forgets its key if not. */
    boolean isPresent() {
        boolean present = isPresent(folder);
        if (!present) {
            authority = null;
        }
        return present;
    }

    /** Returns the error if this account is kept from finding out whether the authority is in its folder. */
    List<IOException> inaccessible() {
        return Files.isDirectory(folder) && !Files.isExecutable(folder)
                ? List.of(new AccessDeniedException(folder.toString()))
                : List.of();
    }

    /**
     * Returns a renewal, or null if the authority did not issue the certificate, has revoked it, or has since given its
     * key a fixed term.
     *
     * @param reusable whether an earlier renewal will do, so that repeated requests do not grow the record
     */
    @Nullable
    X509Certificate renew(X509Certificate old, Predicate<X509Certificate> reusable)
            throws IOException, GeneralSecurityException {
        CertificateAuthority signer = signer(old);
        if (!signer.hasIssued(old)) {
            return null;
        }
        signer.requireValid(clock.instant());
        try (AuthorityFolder records = records(signer, List.of(old))) {
            if (records.isRevoked(old) || records.isGuest(old.getPublicKey())) {
                return null;
            }
        }
        for (X509Certificate earlier : all()) {
            if (reusable.test(earlier) && signer.hasIssued(earlier)) {
                return earlier;
            }
        }
        X509Certificate renewed = signer.certify(
                old.getPublicKey(),
                Identity.nameIn(old),
                old.getNotBefore().toInstant(),
                clock.instant().plus(CertificateAuthority.DEFAULT_VALIDITY),
                true);
        unsaved.add(renewed);
        return renewed;
    }

    /** Returns the authority, which is loaded again if it may have been replaced by the issuer of a certificate. */
    private CertificateAuthority signer(X509Certificate certificate) throws IOException {
        CertificateAuthority signer = authority;
        if (signer == null || !signer.hasIssued(certificate)) {
            signer = CertificateAuthority.load(
                    folder.resolve("ca.p12"), CertificateFiles.password(folder.resolve("ca.password")));
            authority = signer;
        }
        return signer;
    }

    private AuthorityFolder records(CertificateAuthority signer, List<X509Certificate> known) throws IOException {
        AuthorityFolder records = AuthorityFolder.view(signer, folder, clock);
        records.learn(known, List.of());
        return records;
    }

    /**
     * Returns the unrevoked certificates on record that stem from the operator's latest decision about a key. An older
     * one may last longer, but would undo a later fixed term.
     *
     * @param known the first is a certificate for the key; all are verified
     */
    List<X509Certificate> current(List<X509Certificate> known) throws IOException {
        try (AuthorityFolder records = records(signer(known.get(0)), known)) {
            records.learn(all(), List.of());
            List<X509Certificate> ofKey = records.certificates(known.get(0).getPublicKey());
            X509Certificate latest = Collections.max(ofKey, CertificateAuthority.BY_ISSUE);
            return ofKey.stream()
                    .filter(one -> one.getNotBefore()
                                    .toInstant()
                                    .equals(latest.getNotBefore().toInstant())
                            && !records.isRevoked(one))
                    .toList();
        }
    }

    private List<X509Certificate> all() {
        return Stream.concat(recorded(dataDirectory).stream(), unsaved.stream()).toList();
    }

    /** Records the new renewals, whose serial numbers a later removal lists for other tools. */
    void save() throws IOException {
        if (!unsaved.isEmpty()) {
            DurableFiles.write(
                    dataDirectory.resolve(RECORD), CertificateAuthority.pem(all()), DurableFiles.Readers.OWNER);
            unsaved.clear();
        }
    }
}
