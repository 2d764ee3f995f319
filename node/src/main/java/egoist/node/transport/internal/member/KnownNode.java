package egoist.node.transport.internal.member;

import com.google.protobuf.InvalidProtocolBufferException;
import egoist.node.Endpoint;
import egoist.node.identity.GlobalId;
import egoist.node.internal.LinkSettings;
import egoist.node.view.Access;
import egoist.node.wire.DeploymentState;
import egoist.node.wire.MessageProfile;
import egoist.node.wire.NodeRecord;
import egoist.node.wire.SignedRecord;
import egoist.protocol.forwarding.internal.Interest;
import egoist.protocol.forwarding.internal.MemberProfile;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The verified record of a node: its addresses and keys.
 *
 * @param id the hash of the node's public key
 * @param publicKey the Ed25519 key that verifies its announcements
 * @param probeKey the X25519 key for its probes, regenerated at each start
 * @param name the human-readable name
 * @param endpoints the advertised endpoints in order of preference; at least one
 * @param issuedMicros when the record was issued; a later record supersedes an earlier one
 * @param roster whether the node is a bootstrap node rather than a member
 * @param signed the record as received, for forwarding
 * @param reach whether the node can be dialled
 * @param links how the node chooses its links; null up to version 0.11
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
        Reachability reach,
        @Nullable LinkSettings links) {
    private static final Pattern BEFORE_015 = Pattern.compile("|0\\.(\\d|1[0-4])\\b.*");
    private static final Pattern BEFORE_016 = Pattern.compile("|0\\.(\\d|1[0-5])\\b.*");

    public KnownNode(
            GlobalId id,
            byte[] publicKey,
            byte[] probeKey,
            String name,
            List<Endpoint> endpoints,
            long issuedMicros,
            boolean roster,
            SignedRecord signed) {
        this(
                id,
                publicKey,
                probeKey,
                name,
                endpoints,
                issuedMicros,
                roster,
                signed,
                Reachability.of(signed),
                linksIn(signed));
    }

    /**
     * Returns the flags that say whether the node exposes services and relays streams (see {@code Legs}), or 0 if it
     * does neither.
     */
    public int carries() {
        try {
            return NodeRecord.parseFrom(signed.getPayload()).getCarries();
        } catch (InvalidProtocolBufferException e) {
            return 0;
        }
    }

    /** Returns the node's part in spreading published messages, or null if it carries none. */
    public @Nullable MemberProfile messageProfile() {
        try {
            NodeRecord record = NodeRecord.parseFrom(signed.getPayload());
            if (!record.getMessages() || !record.hasMessageProfile()) {
                return record.getMessages() ? MemberProfile.LEGACY : null;
            }
            MessageProfile stated = record.getMessageProfile();
            Interest interest = stated.getInterestCount() > Interest.MAX_PATTERNS
                    ? Interest.ALL
                    : new Interest(stated.getInterestList());
            return new MemberProfile(
                    Math.max(0, stated.getUplinkKbits()), !stated.getDeclinesToRelay(), interest, false);
        } catch (InvalidProtocolBufferException e) {
            return null;
        }
    }

    private static @Nullable LinkSettings linksIn(SignedRecord signed) {
        try {
            NodeRecord record = NodeRecord.parseFrom(signed.getPayload());
            return record.hasLinks() ? LinkSettings.decode(record.getLinks()) : null;
        } catch (InvalidProtocolBufferException e) {
            return null;
        }
    }

    /** Returns whether the node forwards published messages. */
    public boolean carriesMessages() {
        return messageProfile() != null;
    }

    /** Returns a number that identifies the node's run if it retains messages, or else 0. */
    public long retainingRun() {
        try {
            return NodeRecord.parseFrom(signed.getPayload()).getRetainingRun();
        } catch (InvalidProtocolBufferException e) {
            return 0;
        }
    }

    /** Returns the numbers of the revocation lists that the node has stored, or null if it does not accept any. */
    @Nullable
    public List<Long> revocationLists() {
        try {
            NodeRecord record = NodeRecord.parseFrom(signed.getPayload());
            return record.hasRevocations() ? record.getRevocations().getNumbersList() : null;
        } catch (InvalidProtocolBufferException e) {
            return null;
        }
    }

    /** Returns what the node has done with its latest deployment, or null if it does not accept any. */
    public @Nullable DeploymentState deployment() {
        try {
            NodeRecord record = NodeRecord.parseFrom(signed.getPayload());
            return record.hasDeployment() ? record.getDeployment() : null;
        } catch (InvalidProtocolBufferException e) {
            return null;
        }
    }

    /** Returns whether the node exchanges the certificates of expired members, as all with an authority do from 0.16 on. */
    public boolean takesExpiries() {
        try {
            NodeRecord record = NodeRecord.parseFrom(signed.getPayload());
            return record.hasRevocations()
                    && !BEFORE_016.matcher(record.getVersion()).matches();
        } catch (InvalidProtocolBufferException e) {
            return false;
        }
    }

    public Access.Confirmation confirmation() {
        List<Long> lists = revocationLists();
        return new Access.Confirmation(id.toString(), name, lists != null, lists == null ? List.of() : lists);
    }

    public boolean isHidden() {
        return reach.kind() == Reachability.Kind.HIDDEN;
    }

    /** Returns whether the node's version understands call-back requests. */
    public boolean hasCallBacks() {
        return reach.kind() != Reachability.Kind.UNSTATED;
    }

    /** Returns whether the node accepts call-back requests as datagrams, and forwards those for open members. */
    public boolean takesAllCalls() {
        try {
            return NodeRecord.parseFrom(signed.getPayload()).getAllCalls();
        } catch (InvalidProtocolBufferException e) {
            return false;
        }
    }

    /** Returns whether the node is a member whose version knows letters. */
    public boolean takesLetters() {
        return !roster && takesAllCalls();
    }

    /** Returns whether the node is a member that forwards and accepts frames on a path of links, as all do from 0.15 on. */
    public boolean routesFrames() {
        try {
            String version = NodeRecord.parseFrom(signed.getPayload()).getVersion();
            return !roster && isAtLeast015(version);
        } catch (InvalidProtocolBufferException e) {
            return false;
        }
    }

    /** Returns whether a version is 0.15 or later. An empty one is unknown, and counts as earlier. */
    public static boolean isAtLeast015(String version) {
        return !BEFORE_015.matcher(version).matches();
    }

    /** Returns the preferred endpoint. */
    public Endpoint endpoint() {
        return endpoints.get(0);
    }

    public NodeRecord.RenewalRole renewalRole() {
        try {
            return NodeRecord.parseFrom(signed.getPayload()).getRenewalRole();
        } catch (InvalidProtocolBufferException e) {
            return NodeRecord.RenewalRole.RENEWAL_ROLE_UNSPECIFIED;
        }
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
