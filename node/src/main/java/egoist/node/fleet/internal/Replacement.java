package egoist.node.fleet.internal;

import egoist.cli.UserError;
import egoist.cli.internal.Terminal;
import egoist.node.FileTrouble;
import egoist.node.client.internal.Confirmations;
import egoist.node.client.internal.RunningNode;
import egoist.node.files.internal.FileChanges;
import egoist.node.identity.CertificateAuthority;
import egoist.node.identity.GlobalId;
import egoist.node.identity.Identity;
import egoist.node.identity.internal.AuthorityFolder;
import egoist.node.identity.internal.RevocationList;
import java.io.IOException;
import java.io.PrintWriter;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The identity of an invited member, with the revocation of its name's earlier holders.
 *
 * @param former the known earlier holders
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
    private static final Duration COURIER_WAIT = Duration.ofSeconds(10);

    /** Issues an identity for a name, and revokes the name's earlier certificates. */
    public static Replacement issue(
            LocalAuthority local, AuthorityFolder folder, String name, @Nullable Duration term, PrintWriter err)
            throws IOException, GeneralSecurityException {
        if (local.isOwnName(name, folder)) {
            throw new UserError(name + " is this machine's own node, which the invited member would replace. To"
                    + " extend its certificate, use 'egoist node ca renew'; to give its name away, first run "
                    + local.suggest("remove --force " + name));
        }
        List<GlobalId> former = folder.holders(name);
        RevocationList before = folder.list();
        Identity identity = folder.replace(name, term(folder, name, term, err));
        folder.publish();
        RevocationList list = folder.list();
        return new Replacement(local, identity, former, list, list != null && !list.equals(before), folder.revoked());
    }

    /** Returns the term of a name's new holder. Unless one is given, a guest stays a guest, for a year. */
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

    /** Stores the list for this machine's node. */
    public void handOver(FileChanges changes) throws IOException {
        if (list != null) {
            local.handOver(list, changes);
        }
    }

    /**
     * Sends the list into the overlay. Call it after printing the token, which may travel over a connection of the
     * member that is being replaced. The token is valid by then, so a failure is only a warning.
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
                    + former.stream().map(GlobalId::toString).collect(Collectors.joining(", "))
                    + "), which is no longer admitted; messages that only it holds are lost");
            err.flush();
        }
        RunningNode running = local.spreadingNode(list);
        Confirmations result = running == null
                ? Courier.deliver(local, list, COURIER_WAIT)
                : Confirmations.await(() -> running.confirmations(list.number()), now -> true, COURIER_WAIT);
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
