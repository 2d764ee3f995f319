package egoist.node.transport.member;

import com.google.protobuf.InvalidProtocolBufferException;
import egoist.node.Endpoint;
import egoist.node.identity.GlobalId;
import egoist.node.identity.LinkSettings;
import egoist.node.view.Access;
import egoist.node.wire.DeploymentState;
import egoist.node.wire.MessageProfile;
import egoist.node.wire.NodeRecord;
import egoist.node.wire.SignedRecord;
import egoist.protocol.ViewKind;
import egoist.protocol.forwarding.dissemination.Interest;
import egoist.protocol.forwarding.dissemination.MemberProfile;
import java.lang.module.ModuleDescriptor.Version;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a node has published about itself: its name, addresses, keys and roles. The node has signed this record, and the
 * signature has been verified.
 *
 * @param id the hash of the node's public key
 * @param publicKey the Ed25519 key that verifies its announcements
 * @param probeKey the X25519 key for its probes, regenerated at each start
 * @param name the human-readable name
 * @param endpoints the advertised endpoints in order of preference; at least one
 * @param issuedMicros when the record was issued; a later record supersedes an earlier one
 * @param roster whether the node is a bootstrap node rather than a member
 * @param signed the record as received, for forwarding
 * @param stated the fields of its payload
 * @param reach whether the node can be dialled
 * @param links how the node chooses its links; null if the record has no room for that
 * @param isTooOld whether the node runs a version that this one cannot work with. Its record still serves as an
 *     address, and as proof that it is a member, because it may return upgraded.
 */
public record KnownNode(
        GlobalId id,
        byte[] publicKey,
        byte[] probeKey,
        String name,
        List<Endpoint> endpoints,
        long issuedMicros,
        boolean roster,
        SignedRecord signed,
        NodeRecord stated,
        Reachability reach,
        @Nullable LinkSettings links,
        boolean isTooOld) {
    private static final Pattern VERSION = Pattern.compile("[0-9A-Za-z.+-]{1,32}");
    private static final Version OLDEST = Version.parse("0.19");

    public KnownNode(
            GlobalId id,
            byte[] publicKey,
            byte[] probeKey,
            String name,
            List<Endpoint> endpoints,
            long issuedMicros,
            boolean roster,
            SignedRecord signed) {
        this(id, publicKey, probeKey, name, endpoints, issuedMicros, roster, signed, payload(signed));
    }

    private KnownNode(
            GlobalId id,
            byte[] publicKey,
            byte[] probeKey,
            String name,
            List<Endpoint> endpoints,
            long issuedMicros,
            boolean roster,
            SignedRecord signed,
            NodeRecord stated) {
        this(
                id,
                publicKey,
                probeKey,
                name,
                endpoints,
                issuedMicros,
                roster,
                signed,
                stated,
                Reachability.of(stated),
                stated.hasLinks() ? LinkSettings.decode(stated.getLinks()) : null,
                isTooOld(version(stated)));
    }

    private static NodeRecord payload(SignedRecord signed) {
        try {
            return NodeRecord.parseFrom(signed.getPayload());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("a record that has not been verified", e);
        }
    }

    /** Returns the version of Egoist that the node runs, or an empty string if the record states no valid one. */
    public String version() {
        return version(stated);
    }

    private static String version(NodeRecord stated) {
        return VERSION.matcher(stated.getVersion()).matches() ? stated.getVersion() : "";
    }

    private static boolean isTooOld(String version) {
        try {
            return version.isEmpty() || Version.parse(version).compareTo(OLDEST) < 0;
        } catch (IllegalArgumentException e) {
            return false; // a build without a number, such as "development"
        }
    }

    /** Returns the end of a sentence about a node that {@link #isTooOld}, after its name. */
    public String upgradeAdvice() {
        String runs =
                version().isEmpty() ? "a version of Egoist that does not state its number" : "Egoist " + version();
        return "runs " + runs + "; upgrade it to " + OLDEST + " or later";
    }

    /**
     * Returns the flags that say whether the node exposes services and relays streams (see {@code HopConnections}), or
     * 0 if it does neither.
     */
    public int carries() {
        return stated.getCarries();
    }

    /** Returns the node's part in spreading published messages, or null if it carries none. */
    public @Nullable MemberProfile messageProfile() {
        if (!stated.getMessages() || !stated.hasMessageProfile()) {
            return stated.getMessages() ? MemberProfile.UNKNOWN : null;
        }
        MessageProfile profile = stated.getMessageProfile();
        Interest interest = profile.getInterestCount() > Interest.MAX_PATTERNS
                ? Interest.ALL
                : new Interest(profile.getInterestList());
        return new MemberProfile(Math.max(0, profile.getUplinkKbits()), !profile.getDeclinesToRelay(), interest);
    }

    /** Returns for each pattern of the node's interest a summary of the publishers that it accepts; empty for all. */
    public List<Long> acceptedSources() {
        return stated.getMessageProfile().getSourcesList();
    }

    /** Returns whether the node forwards published messages. */
    public boolean carriesMessages() {
        return messageProfile() != null;
    }

    /** Returns a number that identifies the node's run if it retains messages, or else 0. */
    public long retainingRun() {
        return stated.getRetainingRun();
    }

    /** Returns the numbers of the revocation lists that the node has stored, or null if it does not accept any. */
    @Nullable
    public List<Long> revocationLists() {
        return stated.hasRevocations() ? stated.getRevocations().getNumbersList() : null;
    }

    /** Returns what the node has done with its latest deployment, or null if it does not accept any. */
    public @Nullable DeploymentState deployment() {
        return stated.hasDeployment() ? stated.getDeployment() : null;
    }

    public Access.Confirmation confirmation() {
        List<Long> lists = revocationLists();
        return new Access.Confirmation(id.toString(), name, lists != null, lists == null ? List.of() : lists);
    }

    public ViewKind view() {
        return ViewKind.of(stated.getPartialView());
    }

    public boolean isHidden() {
        return reach.kind() == Reachability.Kind.HIDDEN;
    }

    /** Returns the preferred endpoint. */
    public Endpoint endpoint() {
        return endpoints.get(0);
    }

    public NodeRecord.RenewalRole renewalRole() {
        return stated.getRenewalRole();
    }

    /** Returns the node's certificate; empty in an overlay without an authority. */
    public Optional<X509Certificate> certificate() {
        try {
            return signed.getCertificate().isEmpty()
                    ? Optional.empty()
                    : Optional.of(NodeRecords.certificate(signed.getCertificate()));
        } catch (CertificateException e) {
            return Optional.empty();
        }
    }
}
