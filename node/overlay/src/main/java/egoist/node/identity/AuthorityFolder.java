package egoist.node.identity;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import egoist.node.address.NameMatching;
import egoist.node.files.DurableFiles;
import java.io.Closeable;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Issues, renews and revokes members' certificates, and keeps the records in the folder of the overlay's certificate
 * authority. The folder holds the issued certificates ({@value #ISSUED}), the temporary certificates with which invited
 * machines can join once ({@value #INVITED}), and the latest revocation list ({@value #LIST}). The folder is locked
 * while an instance is open, so that concurrent commands do not overwrite each other's changes.
 *
 * <p>The file of issued certificates is known to be complete only if it begins with the authority's own certificate.
 * Egoist 0.3 and earlier kept no such file, so an authority created by those releases may have issued certificates that
 * are not on record. This class then assumes that any member name may be in use.
 */
public final class AuthorityFolder implements Closeable {
    public static final String ISSUED = "issued.crt";
    /** Tickets have a file of their own, so that they are never taken for members' certificates and renewed. */
    static final String INVITED = "invited.crt";

    public static final String LIST = "ca.crl";
    public static final String LOCK = ".lock";

    private final CertificateAuthority authority;
    private final Path folder;
    private final InstantSource clock;
    /**
     * Null if nothing will be written, for example because an authority of an earlier version is on a read-only medium.
     */
    private final @Nullable FileChannel lock;

    private final Set<X509Certificate> issued = new LinkedHashSet<>();
    private final List<X509Certificate> tickets = new ArrayList<>();
    private final EndedTickets ended = new EndedTickets();
    private final AuthorityRevocations revocations;

    private boolean otherAuthorities;

    private AuthorityFolder(
            CertificateAuthority authority, Path folder, InstantSource clock, @Nullable FileChannel lock) {
        this.authority = authority;
        this.folder = folder;
        this.clock = clock;
        this.lock = lock;
        this.revocations = new AuthorityRevocations(authority, folder.resolve(LIST), clock, lock != null);
    }

    /** Writes the file {@value #ISSUED} of a new authority. */
    public static void beginRecord(CertificateAuthority authority, Path file) throws IOException {
        write(file, List.of(authority.certificate()));
    }

    /** Writes the file {@value #LIST} of a new authority. Tools that check revocation fail without a list. */
    public static void beginList(CertificateAuthority authority, Path file) throws IOException {
        AuthorityRevocations.begin(authority, file);
    }

    private static void write(Path file, List<X509Certificate> certificates) throws IOException {
        DurableFiles.write(file, CertificateAuthority.pem(certificates), DurableFiles.Readers.OWNER);
    }

    /**
     * Locks an authority's folder and reads its records.
     *
     * @throws IOException if a file cannot be used; the message names it
     */
    public static AuthorityFolder open(CertificateAuthority authority, Path folder, InstantSource clock)
            throws IOException {
        boolean records = Files.isWritable(folder) || Files.exists(folder.resolve(ISSUED));
        FileChannel lock = records
                ? FileChannel.open(
                        DurableFiles.target(folder.resolve(LOCK)), StandardOpenOption.CREATE, StandardOpenOption.WRITE)
                : null;
        AuthorityFolder opened = new AuthorityFolder(authority, folder, clock, lock);
        try {
            if (lock != null) {
                lock.lock();
            }
            opened.read();
            if (Files.exists(folder.resolve(INVITED))) {
                opened.tickets.addAll(CertificateAuthority.readCertificates(folder.resolve(INVITED)));
                opened.tickets.removeIf(opened::isMarker); // version 0.18 has listed them here
            }
            opened.ended.read(folder);
            return opened;
        } catch (IOException | RuntimeException e) {
            opened.close();
            throw e;
        }
    }

    /** Reads an authority's records, apart from the tickets, without locking or changing them. */
    static AuthorityFolder view(CertificateAuthority authority, Path folder, InstantSource clock) throws IOException {
        AuthorityFolder view = new AuthorityFolder(authority, folder, clock, null);
        view.read();
        return view;
    }

    private void read() throws IOException {
        if (Files.exists(folder.resolve(ISSUED))) {
            issued.addAll(CertificateAuthority.readCertificates(folder.resolve(ISSUED)));
        }
        revocations.read();
    }

    /** Returns the files that this object may write. */
    public Path[] files() {
        return Stream.of(ISSUED, INVITED, LIST, EndedTickets.WITHDRAWN, EndedTickets.SPENT)
                .map(folder::resolve)
                .toArray(Path[]::new);
    }

    /**
     * Adds what a node of the overlay has stored, which the folder lacks if it is old or was restored from a backup.
     */
    public void learn(Collection<X509Certificate> certificates, Collection<RevocationList> lists) {
        issued.addAll(certificates);
        lists.forEach(revocations::learn);
    }

    /** Adds the tickets that members have spent at the node with this data directory. */
    public void learnSpentTickets(Path dataDirectory) {
        try {
            ended.read(dataDirectory);
        } catch (IOException e) {
            // That must not prevent a removal. The node reports the file, and redeems no ticket meanwhile.
        }
    }

    /** Records that the overlay also trusts other authorities, whose certificates may be missing from this folder. */
    public void shareOverlay() {
        otherAuthorities = true;
    }

    /** Returns whether every certificate that the overlay accepts is on record. */
    public boolean isComplete() {
        return !otherAuthorities
                && !issued.isEmpty()
                && issued.iterator().next().equals(authority.certificate());
    }

    /** Returns the known certificates of nodes, including expired and revoked ones. */
    public List<X509Certificate> certificates() {
        return issued.stream().filter(one -> one.getBasicConstraints() < 0).toList();
    }

    /** Returns the known certificates for a name in any spelling, including expired and revoked ones. */
    public List<X509Certificate> certificates(String name) {
        return certificates().stream()
                .filter(one -> NameMatching.same(Identity.nameIn(one), name))
                .toList();
    }

    public List<X509Certificate> tickets() {
        return List.copyOf(tickets);
    }

    /** Returns the tickets for a name, including used, expired and withdrawn ones. */
    public List<X509Certificate> tickets(String name) {
        return tickets.stream()
                .filter(one -> NameMatching.same(Identity.nameIn(one), name))
                .toList();
    }

    /** Returns the tickets that can still admit a machine, now or when they begin. */
    public List<Ticket> unusedTickets() {
        Set<BigInteger> serials =
                issued.stream().map(X509Certificate::getSerialNumber).collect(Collectors.toSet());
        return tickets.stream()
                .filter(one -> !hasExpired(one) && !isRevoked(one) && !ended.isWithdrawn(one))
                .filter(one -> isAhead(one) || ended.spentSince(one) == null)
                .flatMap(one -> Ticket.in(one).stream())
                .filter(ticket -> !serials.contains(ticket.memberSerial()))
                .toList();
    }

    private boolean isAhead(X509Certificate ticket) {
        return ticket.getNotBefore().toInstant().isAfter(clock.instant());
    }

    /** Ends the tickets for a name, and revokes nobody. Returns how many unused ones were on record. */
    public int withdraw(String name) throws GeneralSecurityException, IOException {
        int count = withdraw(name, ticket -> true);
        mark(name, cutoff(name));
        return count;
    }

    /**
     * Ends the tickets for a name that begin up to a time, also those that a folder from a backup lacks. It spends a
     * <em>marker</em> for that: a ticket whose key nobody gets, and which no node would redeem.
     */
    private void mark(String name, Instant time) throws GeneralSecurityException, IOException {
        Ticket.Terms terms = new Ticket.Terms(Identity.idIn(authority.certificate()), false, null);
        ended.spend(authority.invite(name, time, time, terms).certificate(), folder);
    }

    private boolean isMarker(X509Certificate ticket) {
        return Ticket.in(ticket)
                .filter(one -> one.terms().issuer().equals(Identity.idIn(authority.certificate())))
                .isPresent();
    }

    @CanIgnoreReturnValue
    private int withdraw(String name, Predicate<X509Certificate> which) throws IOException {
        List<X509Certificate> unused = unusedTickets().stream()
                .filter(ticket -> NameMatching.same(ticket.name(), name))
                .map(Ticket::certificate)
                .filter(which)
                .toList();
        ended.withdraw(unused, folder);
        return unused.size();
    }

    /**
     * Returns whether a name may have a holder, or may get one from a token. Only the node's data shows which tokens
     * were used.
     */
    private boolean mayBeHeld(String name) {
        return !isComplete()
                || !unrevoked(name).isEmpty()
                || tickets(name).stream().anyMatch(one -> !isRevoked(one));
    }

    /** Returns the ids of the known members that have a valid certificate for a name. */
    public List<GlobalId> holders(String name) {
        return certificates(name).stream()
                .filter(one -> !hasExpired(one) && !isRevoked(one))
                .map(Identity::idIn)
                .distinct()
                .toList();
    }

    /** Returns the ids of a name's holders including expired ones, which a renewal or a slower clock would admit. */
    public Set<GlobalId> unrevoked(String name) {
        return certificates(name).stream()
                .filter(one -> !isRevoked(one))
                .map(Identity::idIn)
                .collect(Collectors.toSet());
    }

    /** Returns until when an unrevoked certificate admits a name, if that is later than the end of a new term. */
    public Optional<Instant> admittedAfter(String name, Instant end) {
        return certificates(name).stream()
                .filter(one -> !isRevoked(one))
                .map(authority::expiry)
                .filter(end::isBefore)
                .max(Comparator.naturalOrder());
    }

    private boolean hasExpired(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant().isBefore(clock.instant());
    }

    /** Returns the ids of the known members that are revoked, and whose certificates have not expired yet. */
    public List<GlobalId> revoked() {
        return certificates().stream()
                .filter(one -> !hasExpired(one) && isRevoked(one))
                .map(Identity::idIn)
                .distinct()
                .toList();
    }

    public boolean isRevoked(X509Certificate certificate) {
        return revocations.isRevoked(certificate);
    }

    /** Returns this authority's latest revocation list, or null if it has revoked nothing. */
    public @Nullable RevocationList list() {
        return revocations.latest();
    }

    /**
     * Creates a member, and leaves other holders of its name alone.
     *
     * @param term how long a guest is admitted; null for a permanent member, whose certificate is renewed
     */
    public Identity issue(String name, @Nullable Duration term) throws GeneralSecurityException, IOException {
        Identity identity = authority.issue(name, start(name), end(term), term == null);
        record(identity.certificate());
        return identity;
    }

    private Instant end(@Nullable Duration term) {
        return clock.instant().plus(term == null ? CertificateAuthority.DEFAULT_VALIDITY : term);
    }

    /** Creates a member that replaces all earlier holders of its name. If there may be any, signs a new list. */
    public Identity replace(String name, @Nullable Duration term) throws GeneralSecurityException, IOException {
        if (hasExpired(authority.certificate())) {
            authority.requireValid(clock.instant()); // before a list is signed
        }
        if (mayBeHeld(name)) {
            withdraw(name, this::isAhead);
            revoke(name, cutoff(name), clock.instant(), true, hasRoom(name) ? unrevoked(name) : Set.of());
        }
        return issue(name, term);
    }

    /** Returns whether a replacement may add more ids to the revocation of a name. */
    boolean hasRoom(String name) {
        return revocations.hasRoom(name);
    }

    /**
     * Creates the key and the ticket of a one-off token, and revokes nobody. The ticket begins after all earlier
     * certificates and tickets for its name, so that its redemption can revoke exactly those.
     *
     * @param issuer the node that will redeem the ticket
     */
    public Identity invite(String name, @Nullable Duration term, GlobalId issuer)
            throws GeneralSecurityException, IOException {
        Instant start = later(start(name), cutoff(name));
        if (start.isAfter(clock.instant())) {
            throw new IOException("a certificate or token for " + name + " begins at " + start
                    + ", which is ahead of this machine's clock. Set the clock or, if it was ahead at an invitation, run 'egoist node invite --withdraw "
                    + name + "'");
        }
        X509Certificate spent = ended.spent(name);
        if (spent != null && isMarker(spent) && isAhead(spent)) { // from a fast clock; it would end the new ticket too
            ended.withdraw(List.of(spent), folder);
            mark(name, start);
            start = start.plusSeconds(1);
        }
        Duration validity = term == null || term.compareTo(Ticket.VALIDITY) > 0 ? Ticket.VALIDITY : term;
        Ticket.Terms terms = new Ticket.Terms(issuer, mayBeHeld(name), term == null ? null : end(term));
        Identity token = authority.invite(name, start, end(validity), terms);
        // A script may spend a ticket every hour. The new one begins later, and so stands for them in a revocation.
        tickets.removeAll(tickets(name).stream()
                .filter(one -> ended.spentSince(one) != null)
                .toList());
        tickets.add(token.certificate());
        if (lock != null) {
            write(folder.resolve(ISSUED), List.copyOf(issued)); // gains the members that the node has admitted
            ended.saveSpent(folder);
            write(folder.resolve(INVITED), tickets);
        }
        return token;
    }

    /** Returns whether the certificates and tickets for a name that begin before a time are revoked. */
    boolean isRevokedBefore(String name, Instant time) {
        Revocation earlier = revocations.of(name);
        return earlier != null && !earlier.cutoff().isBefore(time);
    }

    /**
     * Returns a member's identity with a new certificate.
     *
     * @param term a fixed term; null for the default validity, with which a guest stays a guest
     * @throws IllegalArgumentException if the member was removed or replaced, or belongs to another overlay
     */
    public Identity renew(Identity node, @Nullable Duration term) throws GeneralSecurityException, IOException {
        revocations.requireUnrevoked(node.certificate());
        issued.add(node.certificate());
        Identity renewed = authority.renew(
                node,
                renewalStart(node.name(), node.certificate().getPublicKey(), term),
                end(term),
                term == null && !isGuest(node.certificate().getPublicKey()));
        record(renewed.certificate());
        return renewed;
    }

    /**
     * Returns a new certificate for a member's public key, like {@link #renew(Identity, Duration)}.
     *
     * @throws IllegalArgumentException if the member was removed or replaced, or the records contradict the key
     */
    public X509Certificate renew(String name, PublicKey key, @Nullable Duration term)
            throws GeneralSecurityException, IOException {
        List<X509Certificate> earlier = certificates(key);
        earlier.forEach(revocations::requireUnrevoked);
        String holder = earlier.isEmpty() ? name : Identity.nameIn(earlier.get(0));
        if (!NameMatching.same(holder, name)) {
            throw new IllegalArgumentException("this public key belongs to " + holder + ", not to " + name);
        }
        if (earlier.isEmpty() && (!certificates(name).isEmpty() || revocations.of(name) != null)) {
            throw new IllegalArgumentException("this is not the public key that the authority knows for " + name
                    + ". To give the name to another machine, run 'egoist node invite --for " + name + "'");
        }
        X509Certificate renewed =
                authority.certify(key, holder, renewalStart(name, key, term), end(term), term == null && !isGuest(key));
        revocations.requireUnrevoked(renewed);
        record(renewed);
        return renewed;
    }

    /** Returns the known certificates for a key. */
    List<X509Certificate> certificates(PublicKey key) {
        return certificates().stream()
                .filter(one -> one.getPublicKey().equals(key))
                .toList();
    }

    private Optional<X509Certificate> latest(PublicKey key) {
        return certificates(key).stream().max(CertificateAuthority.BY_ISSUE);
    }

    /** Returns whether the latest certificate for a key has a fixed term. */
    boolean isGuest(PublicKey key) {
        return latest(key).filter(one -> !CertificateAuthority.isRenewable(one)).isPresent();
    }

    /** Returns whether a name belongs to a guest, which may have expired but has not been removed. */
    public boolean isGuest(String name) {
        return certificates(name).stream()
                .filter(one -> !isRevoked(one))
                .max(CertificateAuthority.BY_ISSUE)
                .filter(one -> isGuest(one.getPublicKey()))
                .isPresent();
    }

    /** Returns the start of an operator's renewal, which outranks the key's earlier certificates by beginning later. */
    private Instant renewalStart(String name, PublicKey key, @Nullable Duration term) throws IOException {
        Instant start = start(name);
        Instant next = latest(key)
                .map(one -> later(start, one.getNotBefore().toInstant().plusSeconds(1)))
                .orElse(start);
        if (!next.isAfter(clock.instant())) {
            return next;
        }
        if (term != null && !isGuest(key)) {
            throw new IOException(name + " cannot become a guest before " + next
                    + ", when its latest certificate begins; set this machine's clock, or remove the member");
        }
        return start;
    }

    /** Revokes all certificates and tickets that were issued for a name so far, and returns the new list. */
    public RevocationList remove(String name) throws GeneralSecurityException, IOException {
        // Revoking a ticket from a fast clock by its start would block the name until then.
        withdraw(name, this::isAhead);
        return revoke(name, cutoff(name), clock.instant(), false, unrevoked(name));
    }

    /**
     * Returns the start of a new certificate's validity, late enough that no existing revocation of its name applies to
     * it.
     */
    private Instant start(String name) throws IOException {
        authority.requireValid(clock.instant());
        Instant start = clock.instant().minus(CertificateAuthority.BACKDATED);
        Revocation earlier = revocations.of(name);
        if (earlier != null && earlier.cutoff().isAfter(clock.instant())) {
            throw new IOException("the certificates for " + name + " are revoked up to " + earlier.cutoff()
                    + ", which is ahead of this machine's clock; set the clock, or choose another name");
        }
        return earlier == null ? start : later(start, earlier.cutoff());
    }

    private void record(X509Certificate certificate) throws IOException {
        issued.add(certificate);
        if (lock != null) {
            write(folder.resolve(ISSUED), List.copyOf(issued));
        }
    }

    /**
     * Returns a time after the start of every certificate and ticket for a name, even if the clock has been set back
     * since. Withdrawn tickets and markers that have not begun are left out.
     */
    private Instant cutoff(String name) {
        Instant newest = clock.instant().minus(CertificateAuthority.BACKDATED).truncatedTo(ChronoUnit.SECONDS);
        Stream<X509Certificate> invited = Stream.concat(tickets(name).stream(), Stream.ofNullable(ended.spent(name)))
                .filter(one -> !isAhead(one) || !(ended.isWithdrawn(one) || isMarker(one)));
        for (X509Certificate one :
                Stream.concat(certificates(name).stream(), invited).toList()) {
            newest = later(newest, one.getNotBefore().toInstant());
        }
        Revocation earlier = revocations.of(name);
        return (earlier == null ? newest : later(newest, earlier.cutoff())).plusSeconds(1);
    }

    /**
     * @param decided when the operator asked for the revocation
     */
    RevocationList revoke(String name, Instant cutoff, Instant decided, boolean replaced, Set<GlobalId> ids)
            throws GeneralSecurityException, IOException {
        String key = NameMatching.key(name);
        return revocations.add(
                new Revocation(key, cutoff, replaced, ids, admitted(name, ids, decided)), certificates());
    }

    /**
     * Returns the time since the first certificate of a name's holders was issued, or null if the records or the clock
     * cannot tell.
     */
    private @Nullable Duration admitted(String name, Set<GlobalId> ids, Instant now) {
        return certificates(name).stream()
                .filter(one -> ids.contains(Identity.idIn(one)))
                .map(one -> one.getNotBefore().toInstant().plus(CertificateAuthority.BACKDATED))
                .min(Comparator.naturalOrder())
                .map(issued -> Duration.between(issued, now).toSeconds() + 1)
                .filter(seconds -> seconds >= 0 && seconds <= Integer.MAX_VALUE)
                .map(Duration::ofSeconds)
                .orElse(null);
    }

    /** Rewrites {@value #LIST} if it is missing, was written by version 0.4, or lacks a revoked certificate. */
    public void publish() throws GeneralSecurityException, IOException {
        revocations.publish(certificates());
    }

    /**
     * Returns the number of a new revocation list or deployment. Nodes recognize these by their numbers alone, and
     * simply counting up would repeat a number after the folder is restored from a backup. The number therefore depends
     * on the time, even if the clock was set back.
     */
    public long nextNumber(long last) {
        return revocations.nextNumber(last);
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    @Override
    public void close() throws IOException {
        if (lock != null) {
            lock.close();
        }
    }
}
