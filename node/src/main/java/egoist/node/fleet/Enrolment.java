package egoist.node.fleet;

import egoist.cli.ExitCodes;
import egoist.cli.UserError;
import egoist.config.ErrorWording;
import egoist.io.FileTrouble;
import egoist.node.address.NameMatching;
import egoist.node.config.NodeConfig;
import egoist.node.config.Secrets;
import egoist.node.identity.Credentials;
import egoist.node.identity.Identity;
import egoist.node.identity.IssuedIdentity;
import egoist.node.identity.JoinRequest;
import egoist.node.identity.NodeTrust;
import egoist.node.identity.Ticket;
import egoist.node.pubsub.store.Undelivered;
import egoist.node.wire.Redemption;
import java.io.IOException;
import java.io.PrintWriter;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides which identity a machine has after {@code egoist node join}. A machine that is a member under the token's
 * name keeps its key, and with it its stored messages, unless the token shortens its term. Any other machine gets the identity that the token grants.
 */
public final class Enrolment {
    private final NodeSetup setup;
    private final NodeConfig planned;
    private final @Nullable Choice choice;
    private final boolean confirmed;
    private final PrintWriter err;

    /** The values of {@code --identity}. */
    public enum Choice {
        KEEP,
        NEW
    }

    /**
     * @param planned the configuration that the command will write
     * @param confirmed whether the operator has agreed to lose undelivered messages
     */
    public Enrolment(NodeSetup setup, NodeConfig planned, @Nullable Choice choice, boolean confirmed, PrintWriter err) {
        this.setup = setup;
        this.planned = planned;
        this.choice = choice;
        this.confirmed = confirmed;
        this.err = err;
    }

    /** Returns the identity for a lasting token: the token's, unless this machine has since got a later one. */
    public Invitation.Certified choose(Invitation.Certified token) {
        IssuedIdentity issued = token.issued();
        X509Certificate own = ownCertificate(issued);
        X509Certificate offered = issued.identity().certificate();
        if (own != null
                && own.getNotBefore().toInstant().isAfter(offered.getNotBefore().toInstant())) {
            return certified(setup.identity().orElseThrow(), issued);
        }
        if (own == null || !own.getPublicKey().equals(offered.getPublicKey())) {
            requireDeliveredMessages();
        }
        return token;
    }

    /** Uses a one-off token, and returns the identity that this machine keeps or gets. */
    public Invitation.Certified redeem(Invitation.OneOff token, JoinKey key, JoinKey.Authority authority)
            throws IOException, GeneralSecurityException, InterruptedException {
        IssuedIdentity issued = token.issued();
        Ticket ticket = token.ticket();
        setup.prepareRedemption(ticket.name(), key.exists());
        Optional<Identity> stored = setup.identity();
        if (stored.filter(one -> ticket.hasAdmitted(one.certificate())).isPresent()) {
            return certified(stored.get(), issued);
        }
        if (Instant.now().isBefore(ticket.start())) {
            throw new UserError(
                    ExitCodes.ERROR,
                    "the token is not valid before " + ticket.start() + ", and this machine's clock says "
                            + Instant.now()
                            + ". Set this clock. If that of the authority was ahead, run 'egoist node invite --withdraw "
                            + ticket.name() + "' there, and invite again");
        }
        // An earlier attempt may have had its key admitted, so it must be completed.
        if (!key.exists()) {
            X509Certificate own = ownCertificate(issued);
            if (own != null && choice != Choice.NEW) {
                Optional<Identity> kept = keep(token, stored.orElseThrow(), own, authority);
                if (kept.isPresent()) {
                    return certified(kept.get(), issued);
                }
            }
            if (choice == Choice.KEEP) {
                throw new UserError(
                        ExitCodes.ERROR,
                        "this machine cannot keep an identity as " + ticket.name() + ": omit --identity keep");
            }
        }
        requireDeliveredMessages();
        Invitation.Certified member = key.redeem(authority, err);
        setup.noteLastingChange("the token is used: the authority has admitted this machine as " + ticket.name() + " ("
                + member.issued().identity().id() + ")"
                + (ticket.terms().replaces() ? ", and has removed any earlier member of that name" : ""));
        return member;
    }

    /** Has the authority spend the token, and returns this machine's identity; empty if it needs a new one. */
    private Optional<Identity> keep(
            Invitation.OneOff token, Identity stored, X509Certificate own, JoinKey.Authority authority)
            throws IOException, GeneralSecurityException, InterruptedException {
        Ticket ticket = token.ticket();
        Redemption answer = authority.ask(
                JoinRequest.signToKeep(token.issued().identity(), stored, own, planned.overlay()), () -> {});
        if (answer.getOutcome() == Redemption.Outcome.NOT_A_MEMBER) {
            Instant guestUntil = ticket.terms().guestUntil();
            err.println(
                    guestUntil != null && guestUntil.isBefore(own.getNotAfter().toInstant())
                            ? "the token shortens the term of " + stored.name()
                                    + ", so this machine needs a new identity"
                            : "this machine was removed, or another one has joined as " + stored.name());
            return Optional.empty();
        }
        if (answer.getOutcome() != Redemption.Outcome.KEPT) {
            throw JoinKey.refusal(answer, ticket);
        }
        err.println("this machine is " + stored.name() + " already, and keeps its identity and its messages");
        setup.noteLastingChange("the token is spent, and this machine stays a member");
        if (answer.getCertificate().isEmpty()) {
            return Optional.of(stored);
        }
        X509Certificate newTerm = JoinRequest.certificate(answer.getCertificate());
        return Optional.of(ticket.member(stored, newTerm, token.issued().authorities()));
    }

    /** Returns this machine's latest certificate if it has a token's name and authority; otherwise null. */
    private @Nullable X509Certificate ownCertificate(IssuedIdentity token) {
        return setup.identity()
                .map(this::latest)
                .filter(own ->
                        NameMatching.same(Identity.nameIn(own), token.identity().name()))
                .filter(own -> token.authorities().stream().anyMatch(one -> NodeTrust.isSignedBy(own, one)))
                .orElse(null);
    }

    private X509Certificate latest(Identity stored) {
        try {
            Credentials renewed = Objects.requireNonNull(Secrets.certificates(planned));
            return renewed.identity().certificate();
        } catch (IOException e) {
            return stored.certificate(); // the token repairs a damaged trust store
        }
    }

    private static Invitation.Certified certified(Identity identity, IssuedIdentity token) {
        return new Invitation.Certified(new IssuedIdentity(identity, token.authorities()));
    }

    /** Refuses a new identity, with which the node would set its store aside, while that holds undelivered messages. */
    public void requireDeliveredMessages() {
        String holds;
        try {
            long count = confirmed ? 0 : Undelivered.in(planned.dataDirectory());
            if (count == 0) {
                return;
            }
            holds = "holds " + ErrorWording.count(count, "message") + " that its sessions or other members may lack";
        } catch (IOException e) {
            holds = "may hold undelivered messages (" + FileTrouble.text(e) + ")";
        }
        throw new UserError(
                ExitCodes.ERROR,
                "this machine would become another member and give up its store, which " + holds
                        + ". Nothing was changed. Let the subscribers receive them, or add --yes to lose them");
    }
}
