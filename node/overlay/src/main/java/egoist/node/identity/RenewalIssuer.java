package egoist.node.identity;

import egoist.node.address.NameMatching;
import egoist.node.files.DurableFiles;
import egoist.node.wire.Redemption;
import egoist.node.wire.Redemption.Outcome;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Signs certificates inside the node that runs on the certificate authority's machine. It renews the certificates of
 * members, and issues the first certificate to a machine that joins with a single-use token. A node that runs as a
 * service cannot write to the authority's folder, so the new certificates are recorded in the node's data directory.
 * This class is not thread-safe.
 *
 * <p>A renewed certificate keeps the start date ({@code notBefore}) of the old one. A revocation in Egoist names a
 * member and a time, and covers all of that member's certificates with an earlier start date. Revoking a certificate
 * therefore also revokes all its renewals. This holds even if the signing node has a wrong clock, or has not yet heard
 * of the revocation.
 */
public final class RenewalIssuer {
    private static final Logger LOG = LoggerFactory.getLogger("egoist.node");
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

    /**
     * Returns the certificates that a node has signed; none if their record is damaged, since revocation does not need
     * it.
     */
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
     * @param reusable whether an earlier renewal can be returned again, so that repeated requests do not grow the file
     *     of issued certificates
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
            records.learn(all(), List.of()); // a token may have made the member a guest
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

    /**
     * Answers a request to join. The certificate and the revocation of the name's earlier holders are written to disk
     * before the reply is built. After a crash at any step, the same request therefore completes the work, and another
     * key is refused. A member that asks to keep its key spends the ticket, and nobody is revoked. If its
     * certificates would outlast the ticket's term, it must join with a new key instead, which revokes them.
     *
     * @param seen the certificates of the known members, which show used tickets if the record was restored from a
     *     backup
     * @param trusted the authorities whose certificates the overlay accepts
     */
    Redemption redeem(
            JoinRequest request, List<X509Certificate> seen, RevocationStore revocations, List<X509Certificate> trusted)
            throws IOException, GeneralSecurityException {
        Ticket ticket = request.ticket();
        CertificateAuthority signer = signer(ticket.certificate());
        if (!signer.hasIssued(ticket.certificate())) {
            return request.answer(Outcome.WITHDRAWN); // its authority has been replaced
        }
        Path record = dataDirectory.resolve(RECORD);
        try (AuthorityFolder records = records(signer, seen)) {
            // Unlike a renewal, a redemption must fail if a record is damaged.
            records.learn(
                    Files.exists(record) ? CertificateAuthority.readCertificates(record) : List.of(),
                    revocations.lists());
            EndedTickets ended = new EndedTickets();
            ended.read(folder);
            ended.read(dataDirectory);
            X509Certificate issued = records.certificates(ticket.name()).stream()
                    .filter(ticket::hasAdmitted)
                    .findFirst()
                    .orElse(null);
            Outcome refusal = refusal(request, issued, records, ended);
            X509Certificate held = request.held();
            if (held != null) {
                boolean isMember = held.getPublicKey().equals(request.key())
                        && NameMatching.same(Identity.nameIn(held), ticket.name())
                        && trusted.stream().anyMatch(one -> NodeTrust.isSignedBy(held, one))
                        && !records.isRevoked(held);
                if (!isMember) {
                    return request.answer(Outcome.NOT_A_MEMBER);
                }
                boolean expired = clock.instant().isAfter(held.getNotAfter().toInstant());
                if (refusal != null) {
                    return request.answer(expired ? refusal : Outcome.KEPT);
                }
                Instant guestUntil = ticket.terms().guestUntil();
                records.learn(Stream.concat(Stream.of(held), unsaved.stream()).toList(), List.of());
                if (issued == null
                        && guestUntil != null
                        && records.admittedAfter(ticket.name(), guestUntil).isPresent()) {
                    return request.answer(Outcome.NOT_A_MEMBER);
                }
                // A permanent member needs no certificate, so a script that repeats this adds nothing to the records.
                boolean newTerm = expired || guestUntil != null || !CertificateAuthority.isRenewable(held);
                issued = issued == null && newTerm ? issue(request, signer) : issued;
                ended.spend(ticket.certificate(), dataDirectory);
                return issued == null ? request.answer(Outcome.KEPT) : request.admit(issued);
            }
            if (refusal != null) {
                return request.answer(refusal);
            }
            if (issued == null) {
                issued = issue(request, signer);
            }
            RevocationList list = replaceBefore(ticket, records);
            if (list != null) {
                RevocationStore.write(dataDirectory, list);
                revocations.addAll(List.of(list));
            }
            return request.admit(issued);
        }
    }

    /**
     * Returns why a ticket grants nothing to a request's key, or null if it is valid.
     *
     * @param issued the certificate that was issued for the ticket, if any
     */
    private @Nullable Outcome refusal(
            JoinRequest request, @Nullable X509Certificate issued, AuthorityFolder records, EndedTickets ended)
            throws IOException {
        Ticket ticket = request.ticket();
        if (issued != null) {
            if (!issued.getPublicKey().equals(request.key())) {
                return Outcome.USED;
            }
            return records.isRevoked(issued) ? Outcome.WITHDRAWN : null;
        }
        if (records.isRevoked(ticket.certificate()) || ended.isWithdrawn(ticket.certificate())) {
            return Outcome.WITHDRAWN;
        }
        if (clock.instant().isAfter(ticket.expiry())) {
            return Outcome.EXPIRED;
        }
        X509Certificate spent = ended.spentSince(ticket.certificate());
        if (spent != null) {
            return spent.equals(ticket.certificate()) ? Outcome.USED : Outcome.WITHDRAWN;
        }
        if (clock.instant().isBefore(ticket.start())) {
            // Redeeming it would revoke the name's holder, for a certificate that no member accepts yet.
            throw new IOException("a token for " + ticket.name() + " begins at " + ticket.start()
                    + ", which is ahead of this machine's clock");
        }
        return hasLaterHolder(ticket, records) ? Outcome.WITHDRAWN : null;
    }

    private X509Certificate issue(JoinRequest request, CertificateAuthority signer)
            throws IOException, GeneralSecurityException {
        signer.requireValid(clock.instant());
        X509Certificate issued = signer.redeem(request.ticket(), request.key(), clock.instant());
        write(Stream.concat(all().stream(), Stream.of(issued)).toList());
        LOG.info("{} has joined with its token, as {}", request.ticket().name(), Identity.idIn(issued));
        return issued;
    }

    /**
     * Returns whether a ticket's name has gone to a new member since the invitation. The list that withdraws the ticket
     * may have been lost with the data directory, and a redemption would then leave two members with one name.
     */
    private static boolean hasLaterHolder(Ticket ticket, AuthorityFolder records) {
        return records.certificates(ticket.name()).stream()
                .filter(one -> !records.isRevoked(one))
                .anyMatch(holder -> records.certificates(holder.getPublicKey()).stream()
                        .allMatch(one -> one.getNotBefore().toInstant().isAfter(ticket.start())));
    }

    /**
     * Revokes the holders and tickets of a name that precede a redeemed ticket. Returns the new list, or null if none
     * is needed.
     */
    private static @Nullable RevocationList replaceBefore(Ticket ticket, AuthorityFolder records)
            throws GeneralSecurityException, IOException {
        String name = ticket.name();
        Predicate<X509Certificate> precedes =
                one -> one.getNotBefore().toInstant().isBefore(ticket.start());
        Set<GlobalId> former = records.certificates(name).stream()
                .filter(one -> precedes.test(one) && !records.isRevoked(one))
                .map(Identity::idIn)
                .collect(Collectors.toSet());
        if (records.isRevokedBefore(name, ticket.start())
                || (former.isEmpty() && !ticket.terms().replaces())) {
            return null;
        }
        // If the operator has renewed a member since the invitation, only listing its id revokes it.
        boolean renewed = records.certificates(name).stream()
                .anyMatch(one -> !precedes.test(one) && former.contains(Identity.idIn(one)));
        Instant invited = ticket.start().plus(CertificateAuthority.BACKDATED);
        return records.revoke(
                name, ticket.start(), invited, true, renewed || records.hasRoom(name) ? former : Set.of());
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
            write(all());
        }
    }

    private void write(List<X509Certificate> all) throws IOException {
        DurableFiles.write(dataDirectory.resolve(RECORD), CertificateAuthority.pem(all), DurableFiles.Readers.OWNER);
        unsaved.clear();
    }
}
