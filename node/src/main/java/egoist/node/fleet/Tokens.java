package egoist.node.fleet;

import egoist.cli.Columns;
import egoist.cli.UserError;
import egoist.config.ErrorWording;
import egoist.config.Nearest;
import egoist.node.identity.AuthorityFolder;
import egoist.node.identity.Identity;
import egoist.node.identity.Ticket;
import java.io.IOException;
import java.io.PrintWriter;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Lists and withdraws the unused single-use join tokens, for {@code egoist node invite}. No member is affected. */
public final class Tokens {
    private Tokens() {}

    public static void list(LocalAuthority local, PrintWriter out) throws IOException {
        try (AuthorityFolder folder = local.open()) {
            List<Ticket> unused = folder.unusedTickets();
            if (unused.isEmpty()) {
                out.println("there is no unused token");
                return;
            }
            Columns columns = new Columns("name", "expires", "note");
            unused.forEach(ticket -> columns.row(ticket.name(), ticket.expiry().toString(), note(ticket, folder)));
            columns.print(out, 3);
        }
    }

    private static String note(Ticket ticket, AuthorityFolder folder) {
        if (ticket.start().isAfter(Instant.now())) {
            return "begins at " + ticket.start() + ", which is ahead of this machine's clock";
        }
        if (!folder.holders(ticket.name()).isEmpty()) {
            return "another machine could replace the member with it";
        }
        return ticket.terms().guestUntil() == null
                ? ""
                : "for a guest until " + ticket.terms().guestUntil();
    }

    /** Withdraws the tokens for a name. Repeating that is no error, but an unknown name is. */
    public static void withdraw(LocalAuthority local, String name, PrintWriter out)
            throws IOException, GeneralSecurityException {
        try (AuthorityFolder folder = local.open()) {
            if (folder.tickets(name).isEmpty() && folder.certificates(name).isEmpty()) {
                List<String> names = Stream.concat(folder.tickets().stream(), folder.certificates().stream())
                        .map(Identity::nameIn)
                        .distinct()
                        .toList();
                throw new UserError("the authority knows no token for '" + name + "'" + Nearest.clause(name, names));
            }
            int count = folder.withdraw(name);
            // The count lacks the tokens that only a fast clock shows as expired, although these have ended too.
            out.println(
                    count == 0
                            ? "no earlier token for " + name + " can be used any more"
                            : "withdrew " + ErrorWording.count(count, "token") + " for " + name);
            if (!folder.holders(name).isEmpty()) {
                out.println(name + " stays a member; " + local.suggest("remove " + name)
                        + " revokes it, and any lasting token for it");
            }
        }
    }
}
