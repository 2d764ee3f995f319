package egoist.node.fleet;

import egoist.cli.ExitCodes;
import egoist.cli.Terminal;
import egoist.cli.UserError;
import egoist.node.files.FileChanges;
import egoist.node.identity.Identity;
import egoist.node.identity.IssuedIdentity;
import egoist.node.identity.JoinRequest;
import egoist.node.identity.Ticket;
import egoist.node.wire.Redemption;
import egoist.protocol.ViewKind;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * Obtains a new member's certificate when {@code egoist node join} is given a single-use join token. It generates a
 * private key on this machine, and asks the overlay's certificate authority to certify that key in exchange for the
 * token.
 *
 * <p>The key is saved to disk before the first request, and stays there until the command has succeeded. The authority
 * accepts repeated requests for the same key, so an interrupted command can be run again.
 */
public final class JoinKey {
    private final Invitation.OneOff token;
    private final String overlay;
    private final Path file;
    private boolean refused;
    private boolean admitted;

    /** Delivers a request to the node that runs on the certificate authority's machine. */
    public interface Authority {
        /**
         * Returns the authority's decision.
         *
         * @param sending runs before the request may leave this machine
         * @throws UserError if there is none in time
         */
        Redemption ask(JoinRequest request, Runnable sending)
                throws IOException, GeneralSecurityException, InterruptedException;
    }

    /**
     * @param configuration the node's configuration file, beside which the key is kept
     */
    public JoinKey(Invitation.OneOff token, String overlay, Path configuration) {
        this.token = token;
        this.overlay = overlay;
        this.file = configuration.resolveSibling(
                "join-" + token.issued().identity().id().brief() + ".key");
    }

    /** Returns whether a command with this token has begun here, and has not succeeded yet. */
    public boolean exists() {
        return Files.exists(file);
    }

    /**
     * Has the authority sign this machine's key, and returns the new member's identity.
     *
     * @throws UserError if the authority refuses the token, or does not answer
     */
    public Invitation.Certified redeem(Authority authority, PrintWriter err)
            throws IOException, GeneralSecurityException, InterruptedException {
        Ticket ticket = token.ticket();
        boolean isNew = !exists();
        // A key that redeemed the token before its expiry still gets its certificate. With an existing key, only the
        // authority can therefore decide.
        if (isNew && Instant.now().isAfter(ticket.expiry())) {
            Redemption.Builder expired = Redemption.newBuilder().setOutcome(Redemption.Outcome.EXPIRED);
            throw refusal(expired.build(), ticket);
        }
        Identity key;
        Redemption answer;
        try (FileChanges changes = new FileChanges(err::println)) {
            changes.watch(file);
            key = Identity.keptIn(file, ticket.name(), overlay);
            answer = authority.ask(JoinRequest.sign(token.issued().identity(), key, overlay), changes::keep);
        }
        if (answer.getOutcome() != Redemption.Outcome.ADMITTED) {
            refused = true;
            if (isNew) {
                delete();
            }
            throw refusal(answer, ticket);
        }
        admitted = true;
        Identity member = ticket.member(
                key,
                JoinRequest.certificate(answer.getCertificate()),
                token.issued().authorities());
        return new Invitation.Certified(
                new IssuedIdentity(member, token.issued().authorities()));
    }

    static UserError refusal(Redemption answer, Ticket ticket) {
        if (answer.getOutcome() == Redemption.Outcome.WRONG_CLOCK) {
            return new UserError(
                    ExitCodes.ERROR,
                    "the overlay would refuse this machine's clock, which says "
                            + Instant.now().truncatedTo(ChronoUnit.SECONDS) + " when a member's says "
                            + Instant.ofEpochMilli(answer.getWallMillis()).truncatedTo(ChronoUnit.SECONDS)
                            + ". Set the wrong clock, and repeat 'join' with the same token");
        }
        String reason = switch (answer.getOutcome()) {
            case USED ->
                "the token has been used already, by another machine or in another folder, and it works only once";
            case EXPIRED ->
                "the token expired at " + ticket.expiry() + ", and this machine's clock says " + Instant.now();
            case WRONG_VIEW ->
                "the overlay has switched to " + ViewKind.of(answer.getPartialView())
                        + " views since the token was made, so nothing has changed";
            default -> "the token was withdrawn, by the authority or by the use of a later token for " + ticket.name();
        };
        String options = "--for " + ticket.name() + (ticket.terms().guestUntil() == null ? "" : " --days DAYS");
        return new UserError(ExitCodes.ERROR, reason + ". Get a new token from 'egoist node invite " + options + "'");
    }

    /** Tells the user of a failed command how to complete it, unless the authority has refused the token. */
    public void noteIfKept(PrintWriter err) {
        if (exists() && !refused) {
            Terminal.say(
                    err,
                    "note: to try again, repeat 'join' in this folder with the same token. Keep " + file
                            + ", because the token may be tied to that key"
                            + (admitted || !token.ticket().terms().replaces()
                                    ? ""
                                    : ". If the request has reached the authority, any earlier "
                                            + token.ticket().name() + " is no longer a member"));
        }
    }

    /** Deletes the key's file. Call it once the node's key store holds the key for good. */
    public void delete() throws IOException {
        Files.deleteIfExists(file);
    }
}
