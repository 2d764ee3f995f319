package egoist.node.transport.admission;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import egoist.io.FileTrouble;
import egoist.node.address.AdminClientNames;
import egoist.node.identity.Credentials;
import egoist.node.identity.Expiry;
import egoist.node.identity.GlobalId;
import egoist.node.identity.Revocation;
import egoist.node.identity.RevocationList;
import egoist.node.identity.RevocationStore;
import egoist.node.transport.member.Directory;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.member.NodeRecords;
import egoist.node.view.Access;
import egoist.node.view.NodeEvent;
import egoist.node.view.NodeProblem;
import egoist.node.wire.DeploymentState;
import egoist.node.wire.Expiries;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reloads a node's overlay keys, certificates, deny list and revocation lists when their files change. It then
 * disconnects the nodes that are no longer members. If a file cannot be used, its previous contents stay in effect, and
 * the other files are still reloaded.
 */
public final class SecretFiles {
    private final Directory directory;
    private final Credentials credentials;
    private final RevocationStore revocations;
    private final Membership membership;
    private final RevocationExchange exchange;
    private final RenewalExchange renewals;
    private final NodeRecords verifier;
    private final Effects effects;

    @GuardedBy("this")
    private List<RevocationList> reported;

    @GuardedBy("this")
    private X509Certificate reportedCertificate;

    private volatile List<String> problems = List.of();

    /** What a change of the secrets does to the rest of the transport. */
    public interface Effects {
        void report(NodeEvent event);

        /** Replaces the problems with this node's own membership. */
        default void membershipProblems(List<NodeProblem> current) {}

        /** Issues and floods a new record of this node. */
        void renewRecord();

        /** Ends the pauses before dialling nodes that refused this one. */
        void resetBackoff();

        void closeLinks(Predicate<GlobalId> to);
    }

    /**
     * The result of reading the files.
     *
     * @param changes a description of the changes, or an empty string
     * @param problems one message for each file that cannot be used
     */
    public record Result(String changes, List<String> problems) {}

    public SecretFiles(
            Directory directory,
            NodeRecords verifier,
            Membership membership,
            RevocationExchange exchange,
            RenewalExchange renewals,
            Effects effects) {
        this.renewals = renewals;
        this.verifier = verifier;
        this.reportedCertificate = verifier.credentials().identity().certificate();
        this.directory = directory;
        this.credentials = verifier.credentials();
        this.revocations = verifier.revocations();
        this.membership = membership;
        this.exchange = exchange;
        this.effects = effects;
        this.reported = revocations.lists();
    }

    /**
     * Reloads the files that have changed, and drops the nodes whose credentials were withdrawn or have expired.
     *
     * @param atOnce whether to read certificate files even if they changed a moment ago
     */
    public synchronized Result poll(boolean atOnce) {
        List<IOException> unsigned = verifier.renewal().poll();
        Credentials.Reloaded reloaded = credentials.reloadEach(atOnce);
        List<IOException> failures = new ArrayList<>(reloaded.problems());
        failures.addAll(revocations.reload());
        failures.addAll(verifier.deployments().reload());
        problems = failures.stream().map(FileTrouble::text).toList();

        Credentials.Changes changes = reloaded.changes();
        String renewed = newCertificate(changes);
        String text = Stream.of(changes.text(), renewed, newLists())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("; "));
        if (!text.isEmpty()) {
            effects.report(new NodeEvent(NodeEvent.Kind.CREDENTIALS, "", "", text));
        }
        if (!changes.none() || !renewed.isEmpty()) {
            effects.resetBackoff();
        }
        List<Long> stated = directory.self().revocationLists();
        DeploymentState deployment = directory.self().deployment();
        if (changes.keys() > 0
                || (deployment != null
                        && !deployment.equals(verifier.deployments().state()))
                || !renewed.isEmpty()
                || directory.self().renewalRole() != verifier.renewalRole()
                || !changes.certificates().isEmpty()
                || (stated != null && !stated.equals(revocations.stored()))) {
            effects.renewRecord();
        }
        for (Membership.Dropped dropped : membership.dropInvalid()) {
            KnownNode node = dropped.record();
            String detail = node.name() + " is no longer admitted: " + dropped.reason();
            if (!AdminClientNames.includes(node.name())) { // its certificate is meant to expire
                effects.report(new NodeEvent(NodeEvent.Kind.WARNING, node.id().toString(), "not-admitted", detail));
            }
        }
        effects.closeLinks(id -> !membership.isMember(id));
        exchange.poll();
        exchange.expiries.poll();
        renewals.poll();
        if (credentials.admission() == Credentials.Admission.CERTIFICATE) {
            effects.membershipProblems(Stream.concat(
                            certificateProblem().stream(),
                            unsigned.stream()
                                    .map(e -> NodeProblem.warning(
                                            NodeProblem.Cause.CERTIFICATE,
                                            "cannot sign or record certificates: " + FileTrouble.text(e))))
                    .toList());
        }
        return new Result(text, problems);
    }

    /**
     * Reloads the files that have changed, without waiting for them to be stable, and describes the changes.
     *
     * @throws IOException if files cannot be used; the message names them, and the changes in the other files
     */
    public String readNow() throws IOException {
        Result result = poll(true);
        if (!result.problems.isEmpty()) {
            String others = result.changes.isEmpty() ? "the other secret files are in effect" : result.changes;
            throw new IOException(String.join("; ", result.problems) + "; " + others);
        }
        return result.changes;
    }

    /** Returns the state of the files, and which revocation lists the known nodes have stored. */
    public Access access() {
        return new Access(
                warnings(),
                revocations.stored(),
                directory.others().stream()
                        .filter(node -> membership.isMember(node.id()))
                        .map(KnownNode::confirmation)
                        .toList(),
                membership.certificates());
    }

    /** Describes a renewal that did not come from a file, or returns an empty string. */
    @GuardedBy("this")
    private String newCertificate(Credentials.Changes changes) {
        X509Certificate before = reportedCertificate;
        reportedCertificate = credentials.identity().certificate();
        return verifier.renewal().isEnabled() && changes.certificates().isEmpty() && !before.equals(reportedCertificate)
                ? "certificate renewed, valid until " + credentials.expiry()
                : "";
    }

    @GuardedBy("this")
    private String newLists() {
        List<RevocationList> before = reported;
        reported = revocations.lists();
        return reported.stream()
                .filter(list -> !before.contains(list))
                .map(list -> "revocation list " + list.number() + " is in effect")
                .collect(Collectors.joining("; "));
    }

    /**
     * Stores, enforces and forwards a revocation list that another node has sent.
     *
     * @throws GeneralSecurityException if it is malformed, or not signed by a trusted authority
     */
    public void received(byte[] list) throws GeneralSecurityException {
        if (revocations.add(list)) {
            poll(false);
        }
    }

    /** Stores and forwards a deployment that another node has sent, like {@link #received}. */
    public void receivedDeployment(ByteString signed) throws GeneralSecurityException {
        if (verifier.deployments().add(signed)) {
            poll(false);
        }
    }

    /** Takes a neighbour's list of expired members, or the certificate of one. */
    public void receivedExpiries(GlobalId from, Expiries message) throws GeneralSecurityException {
        exchange.expiries.received(from, message);
    }

    /** Returns the files that could not be used at the last poll, and what is wrong with this node's certificate. */
    List<String> warnings() {
        List<String> warnings = new ArrayList<>(problems);
        certificateProblem().ifPresent(problem -> warnings.add(problem.text()));
        return warnings;
    }

    /** Returns why members refuse this node's certificate, or soon will. */
    public Optional<NodeProblem> certificateProblem() {
        if (credentials.admission() != Credentials.Admission.CERTIFICATE) {
            return Optional.empty();
        }
        Revocation revocation = revocations.revocationOf(credentials.identity().certificate());
        if (revocation != null) {
            return Optional.of(NodeProblem.blocking(
                    NodeProblem.Cause.CERTIFICATE, "this node is no longer a member: " + revocation.text()));
        }
        Instant now = credentials.now();
        NodeProblem.Cause cause =
                now.isBefore(credentials.validFrom()) ? NodeProblem.Cause.CLOCK : NodeProblem.Cause.CERTIFICATE;
        return Expiry.refusal(credentials)
                .map(text -> NodeProblem.blocking(cause, text))
                .or(() -> Expiry.of(credentials).warning(now).map(text -> NodeProblem.warning(cause, text)));
    }
}
