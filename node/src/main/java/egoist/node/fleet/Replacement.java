package egoist.node.fleet;

import egoist.cli.ExitCodes;
import egoist.cli.Terminal;
import egoist.cli.UserError;
import egoist.io.FileTrouble;
import egoist.node.client.Confirmations;
import egoist.node.client.RunningNode;
import egoist.node.files.FileChanges;
import egoist.node.identity.AuthorityFolder;
import egoist.node.identity.CertificateAuthority;
import egoist.node.identity.GlobalId;
import egoist.node.identity.Identity;
import egoist.node.identity.IssuedIdentity;
import egoist.node.identity.RevocationList;
import egoist.node.identity.Ticket;
import java.io.IOException;
import java.io.PrintWriter;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Issues the key and certificate that {@code egoist node invite --for NAME} puts into a join token. If the overlay
 * already has members called NAME, the invited machine replaces them, and their certificates are revoked.
 *
 * <p>By default, the token holds a temporary key, and can be used only once. The old certificates are then revoked when
 * another machine joins with it. With {@code --lasting}, the token holds the new member's permanent key, and the old
 * certificates are revoked at once.
 *
 * @param identity the new member's key and certificate; for a single-use token, a temporary key with a {@link Ticket}
 * @param former the ids of the earlier members with that name that this invitation has revoked
 * @param list the authority's latest revocation list, or null
 * @param listIsNew whether that list was signed for this invitation
 * @param revoked the ids of all revoked members whose certificates have not expired
 */
public record Replacement(
        LocalAuthority local,
        Identity identity,
        List<GlobalId> former,
        @Nullable RevocationList list,
        boolean listIsNew,
        List<GlobalId> revoked) {
    private static final Duration ADMIN_CLIENT_WAIT = Duration.ofSeconds(10);

    /** Issues the ticket of a one-off token. Earlier holders of the name stay members until it is redeemed. */
    public static Replacement prepare(
            LocalAuthority local, AuthorityFolder folder, String name, @Nullable Duration term, PrintWriter err)
            throws IOException, GeneralSecurityException {
        requireOther(local, folder, name);
        GlobalId issuer = local.issuer(folder);
        List<GlobalId> holders = folder.holders(name);
        Identity token = folder.invite(name, term(folder, name, term, err), issuer);
        folder.publish();
        if (!holders.isEmpty()) {
            Instant guestUntil =
                    Ticket.in(token.certificate()).orElseThrow().terms().guestUntil();
            String effect =
                    guestUntil != null && folder.admittedAfter(name, guestUntil).isPresent()
                            ? "Its shorter term begins only when a machine joins with this token, and gets a new identity. Then the earlier "
                            : "If it joins with this token, it keeps its identity. If another machine does, ";
            Terminal.say(
                    err,
                    "note: " + name + " is a member already (" + text(holders) + "). " + effect + name
                            + " is removed, and messages that only it holds are lost");
        }
        return new Replacement(local, token, List.of(), folder.list(), false, folder.revoked());
    }

    private static void requireOther(LocalAuthority local, AuthorityFolder folder, String name) {
        if (local.isOwnName(name, folder)) {
            throw new UserError(name + " is this machine's own node, which the invited member would replace. To"
                    + " extend its certificate, use 'egoist node ca renew'; to give its name away, first run "
                    + local.suggest("remove --force " + name));
        }
    }

    private static String text(List<GlobalId> ids) {
        return ids.stream().map(GlobalId::toString).collect(Collectors.joining(", "));
    }

    /**
     * Issues the identity of a lasting token, and revokes the name's earlier certificates and tokens.
     *
     * @param confirmed whether the operator has agreed to revoke a member
     */
    public static Replacement issue(
            LocalAuthority local,
            AuthorityFolder folder,
            String name,
            @Nullable Duration term,
            boolean confirmed,
            PrintWriter err)
            throws IOException, GeneralSecurityException {
        requireOther(local, folder, name);
        List<GlobalId> former = folder.holders(name);
        // Without the node's records, any earlier ticket may have admitted a member.
        boolean perhaps = !local.hasNode() && folder.tickets(name).stream().anyMatch(one -> !folder.isRevoked(one));
        if (!confirmed && (perhaps || !former.isEmpty())) {
            throw new UserError(name + (former.isEmpty() ? " has been invited before" : " is a member already")
                    + ", and a lasting token would remove that member at once. Add --yes to replace it");
        }
        RevocationList before = folder.list();
        Identity identity = folder.replace(name, term(folder, name, term, err));
        folder.publish();
        RevocationList list = folder.list();
        return new Replacement(local, identity, former, list, list != null && !list.equals(before), folder.revoked());
    }

    /**
     * Returns how long a name's new holder is admitted, or null for a permanent member. If no term is given and the
     * name belongs to a guest (a member with a fixed term), the term is one year.
     */
    public static @Nullable Duration term(
            AuthorityFolder folder, String name, @Nullable Duration given, PrintWriter err) {
        if (given != null || !folder.isGuest(name)) {
            return given;
        }
        Terminal.say(
                err,
                "note: " + name + " is a guest, and stays one for a year. --days sets another term; for a permanent"
                        + " member, first run 'egoist node remove " + name + "'");
        return CertificateAuthority.DEFAULT_VALIDITY;
    }

    /** Refuses a guest's new certificate if an earlier one for its name would outlast it, which only a removal prevents. */
    public static void requireNoLongerTerm(AuthorityFolder folder, X509Certificate certificate) {
        String name = Identity.nameIn(certificate);
        Optional<Instant> later =
                folder.admittedAfter(name, certificate.getNotAfter().toInstant());
        if (later.isPresent() && !CertificateAuthority.isRenewable(certificate)) {
            throw new UserError(
                    ExitCodes.ERROR,
                    "an earlier certificate admits " + name + " until " + later.get()
                            + ", and a new one cannot shorten that. Give more --days, or replace the member with"
                            + " 'egoist node invite --for " + name + " --days DAYS' and 'join'");
        }
    }

    /** Returns when the invited member's first certificate ends. */
    public Instant end() {
        return Ticket.in(identity.certificate())
                .map(ticket -> ticket.memberEnd(Instant.now()))
                .orElse(identity.certificate().getNotAfter().toInstant());
    }

    /** Returns the secret for the token, and tells the operator what it grants. */
    public Invitation.Secret secret(PrintWriter err) {
        IssuedIdentity issued = new IssuedIdentity(identity, local.trusted());
        X509Certificate certificate = identity.certificate();
        Ticket ticket = Ticket.in(certificate).orElse(null);
        String name = identity.name();
        if (ticket != null) {
            if (ticket.terms().guestUntil() != null) {
                err.println(name + " is a guest until " + ticket.terms().guestUntil());
            }
            err.println("the token admits one machine as " + name + " until " + ticket.expiry() + "; "
                    + local.suggest("invite --withdraw " + name) + " withdraws it");
            return new Invitation.OneOff(issued);
        }
        if (CertificateAuthority.isRenewable(certificate)) {
            local.noteNoRenewal(err);
        } else {
            err.println(name + " is a guest until " + local.authority().expiry(certificate));
        }
        err.println("the token is the identity of " + name + " (" + identity.id() + "), for one machine; "
                + local.suggest("remove " + name) + " revokes it");
        return new Invitation.Certified(issued);
    }

    /** Stores the revocation list for this machine's node. */
    public void handOver(FileChanges changes) throws IOException {
        if (list != null) {
            local.handOver(list, changes);
        }
    }

    /**
     * Sends the revocation list to the members. Call it after printing the token, which may travel over a connection of
     * the member that is being replaced. The token is valid by then, so a failure is only a warning.
     */
    public void spread(PrintWriter err) throws GeneralSecurityException, InterruptedException {
        try (FileChanges changes = new FileChanges(err::println)) {
            handOver(changes);
            changes.keep();
            confirm(err);
        } catch (IOException | UserError e) {
            Terminal.say(
                    err,
                    "warning: the token is valid, but members may still admit those whom the authority has revoked ("
                            + (e instanceof IOException io ? FileTrouble.text(io) : e.getMessage())
                            + "); " + local.suggest("remove --check") + " sends the revocation list again");
            err.flush();
        }
    }

    private void confirm(PrintWriter err) throws IOException, GeneralSecurityException, InterruptedException {
        local.noteOtherAuthorities(err);
        err.flush();
        if (list == null || !listIsNew || (former.isEmpty() && local.hasNode())) {
            return;
        }
        if (!former.isEmpty()) {
            err.println("this token replaces the earlier " + identity.name() + " ("
                    + text(former)
                    + "), which is no longer admitted; messages that only it holds are lost");
            err.flush();
        }
        RunningNode running = local.spreadingNode(list);
        Confirmations result = running == null
                ? AdminClient.deliver(local, list, ADMIN_CLIENT_WAIT)
                : Confirmations.await(() -> running.confirmations(list.number()), now -> true, ADMIN_CLIENT_WAIT);
        if (!former.isEmpty()) {
            result.print(err, running == null ? "" : local.config().name(), revoked, local.suggest("remove --check"));
        }
        if (!local.isMember(list) && result.confirmed().isEmpty()) {
            Terminal.say(
                    err,
                    "note: no member has confirmed that earlier certificates for " + identity.name() + " are revoked; "
                            + local.suggest("remove --check") + " sends the revocation list again");
        }
        err.flush();
    }
}
