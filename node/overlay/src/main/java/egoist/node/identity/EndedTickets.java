package egoist.node.identity;

import egoist.node.address.NameMatching;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Records the single-use join tokens that have ended without admitting a new key. The operator has withdrawn such a
 * token, or a machine that was a member already has spent it. Only the node beside the certificate authority redeems
 * tokens, so these records stay on its machine, and no other member is affected.
 *
 * <p>Both files hold the tokens' {@link Ticket}s as PEM. {@value #WITHDRAWN} is in the authority's folder. The node
 * writes {@value #SPENT} into its data directory, and {@code invite} copies it into the authority's folder. That file
 * has only the latest ticket of each name, which ends all earlier ones, because a script may spend a token every hour.
 * Commit 47720951a defines both files.
 */
final class EndedTickets {
    static final String WITHDRAWN = "withdrawn.crt";
    static final String SPENT = "spent.crt";

    private final Set<X509Certificate> withdrawn = new LinkedHashSet<>();
    private final Map<String, X509Certificate> spent = new TreeMap<>();

    /** Adds the records in a folder. Read the authority's folder first. */
    void read(Path folder) throws IOException {
        withdrawn.addAll(certificates(folder.resolve(WITHDRAWN)));
        certificates(folder.resolve(SPENT)).forEach(this::add);
    }

    private static List<X509Certificate> certificates(Path file) throws IOException {
        return Files.exists(file) ? CertificateAuthority.readCertificates(file) : List.of();
    }

    private void add(X509Certificate ticket) {
        // A ticket from a fast clock would end the tickets that are made after its withdrawal.
        if (!isWithdrawn(ticket)) {
            spent.merge(
                    RevocationList.nameOf(ticket),
                    ticket,
                    BinaryOperator.maxBy(Comparator.comparing(X509Certificate::getNotBefore)));
        }
    }

    boolean isWithdrawn(X509Certificate ticket) {
        return withdrawn.contains(ticket);
    }

    /** Returns the latest spent ticket for a name in any spelling, or null. */
    @Nullable
    X509Certificate spent(String name) {
        return spent.get(NameMatching.key(name));
    }

    /** Returns the spent ticket that ends a ticket, which is that ticket or a later one for its name; or null. */
    @Nullable
    X509Certificate spentSince(X509Certificate ticket) {
        X509Certificate latest = spent.get(RevocationList.nameOf(ticket));
        return latest == null
                        || latest.getNotBefore()
                                .toInstant()
                                .isBefore(ticket.getNotBefore().toInstant())
                ? null
                : latest;
    }

    void withdraw(Collection<X509Certificate> tickets, Path folder) throws IOException {
        if (withdrawn.addAll(tickets)) {
            spent.values().removeIf(withdrawn::contains);
            // The node may run under another account than the command, and a ticket is no secret.
            CertificateAuthority.write(folder.resolve(WITHDRAWN), List.copyOf(withdrawn));
        }
    }

    void spend(X509Certificate ticket, Path folder) throws IOException {
        add(ticket);
        saveSpent(folder);
    }

    void saveSpent(Path folder) throws IOException {
        if (!spent.isEmpty()) {
            CertificateAuthority.write(folder.resolve(SPENT), List.copyOf(spent.values()));
        }
    }
}
