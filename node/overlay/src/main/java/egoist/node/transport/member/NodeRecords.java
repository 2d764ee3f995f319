package egoist.node.transport.member;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import egoist.cli.Version;
import egoist.node.Endpoint;
import egoist.node.identity.Credentials;
import egoist.node.identity.DeploymentStore;
import egoist.node.identity.GlobalId;
import egoist.node.identity.Identity;
import egoist.node.identity.LinkSettings;
import egoist.node.identity.NodeTrust;
import egoist.node.identity.Renewal;
import egoist.node.identity.Revocation;
import egoist.node.identity.RevocationStore;
import egoist.node.identity.Signing;
import egoist.node.wire.MessageProfile;
import egoist.node.wire.NodeAddress;
import egoist.node.wire.NodeRecord;
import egoist.node.wire.Revocations;
import egoist.node.wire.SignedRecord;
import egoist.protocol.forwarding.dissemination.Interest;
import egoist.protocol.forwarding.dissemination.MemberProfile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates and verifies node records, the signed statements in which each node publishes its name, addresses and keys. A
 * valid record is signed with the key that it contains, and proves membership by a certificate or by the overlay's
 * shared key. A record can therefore be trusted whichever node has forwarded it.
 */
public final class NodeRecords {
    /** The role flag of a member that relays streams. */
    public static final int RELAYS = 2;

    /**
     * The lowest bit of the relay's rate limit within the field {@code carries} of a node record. The bits below it
     * are role flags.
     */
    public static final int RATE_SHIFT = 8;

    private static final String PURPOSE = "record";
    private static final int PROBE_KEY_BYTES = 32;
    private static final int MAX_NAME = 64;
    private static final int MAX_ENDPOINTS = 8;
    private static final int MAX_PORT = 65_535;
    /** The maximum size of a record in bytes. A record with its certificate must fit in one introduction datagram. */
    public static final int MAX_RECORD = 1_150;

    private static final long DAY_MICROS = 86_400_000_000L;

    private final Credentials credentials;
    private final String overlay;
    private final RevocationStore revocations;
    private final DeploymentStore deployments;
    private final Renewal renewal;
    private final ExpiredMembers expired;
    private volatile int carries;
    private volatile int maxRelayed;
    private volatile MessageProfile profile = MessageProfile.getDefaultInstance();
    private volatile long retainingRun;
    private volatile boolean partialView;
    private volatile @Nullable LinkSettings links;
    private volatile Reachability reach = Reachability.OPEN;

    /** Creates a verifier, and loads the revocation lists and the deployment in a data directory. */
    public NodeRecords(Credentials credentials, String overlay, @Nullable Path dataDirectory) {
        this.credentials = credentials;
        this.overlay = overlay;
        this.revocations = new RevocationStore(isCertified() ? dataDirectory : null, credentials::authorities);
        this.renewal = new Renewal(credentials, overlay, revocations, dataDirectory);
        this.deployments = new DeploymentStore(isCertified() ? dataDirectory : null, overlay, credentials::authorities);
        this.expired = new ExpiredMembers(credentials, overlay, isCertified() ? dataDirectory : null);
        revocations.reload(); // the first poll of the secret files reports any problems
        deployments.reload();
    }

    public Credentials credentials() {
        return credentials;
    }

    public RevocationStore revocations() {
        return revocations;
    }

    public DeploymentStore deployments() {
        return deployments;
    }

    public ExpiredMembers expired() {
        return expired;
    }

    public Renewal renewal() {
        return renewal;
    }

    /** Returns the part in the renewal of certificates that this node's record should state. */
    public NodeRecord.RenewalRole renewalRole() {
        if (!renewal.isEnabled()) {
            return NodeRecord.RenewalRole.RENEWAL_ROLE_UNSPECIFIED;
        }
        return renewal.isIssuer() ? NodeRecord.RenewalRole.ISSUER : NodeRecord.RenewalRole.PARTICIPANT;
    }

    private boolean isCertified() {
        return credentials.admission() == Credentials.Admission.CERTIFICATE;
    }

    /** Thrown for an invalid record. */
    public static final class BadRecord extends Exception {
        BadRecord(String message) {
            super(message);
        }
    }

    /**
     * Sets the flags with which this node's future records advertise that it exposes services or relays streams.
     * Returns false if the flags are unchanged.
     */
    public synchronized boolean carries(int streams) {
        boolean differs = carries != streams;
        carries = streams;
        return differs;
    }

    /** Sets the field {@code max_relayed} of this node's future records. Returns false if it is unchanged. */
    public synchronized boolean maxRelayed(int circuits) {
        boolean differs = maxRelayed != circuits;
        maxRelayed = circuits;
        return differs;
    }

    /** Makes this node's future records state that one of its runs retains messages. */
    public void retainingRun(long run) {
        retainingRun = run;
    }

    /** Sets whether this node's future records state that it has a partial view. */
    public void partialView(boolean partial) {
        partialView = partial;
    }

    /** Sets what this node's future records state about its choice of links. */
    public void links(LinkSettings stated) {
        links = stated;
    }

    /** Sets what this node's future records state about dialling it. Returns false if that is unchanged. */
    public synchronized boolean reach(Reachability stated) {
        boolean differs = !reach.equals(stated);
        reach = stated;
        return differs;
    }

    /**
     * Sets what this node's future records state about messages. Returns false if that is unchanged.
     *
     * @param sources for each pattern of the interest, a summary of the accepted publishers; empty for all
     */
    public synchronized boolean profile(MemberProfile stated, List<Long> sources) {
        MessageProfile before = profile;
        profile = MessageProfile.newBuilder()
                .setUplinkKbits(stated.uplinkKbits())
                .setDeclinesToRelay(!stated.relays())
                .addAllInterest(stated.interest().patterns())
                .addAllSources(sources)
                .build();
        return !profile.equals(before);
    }

    /**
     * Creates this node's own record, with the endpoints in order of preference. If the record is too large, these
     * steps shrink it until it fits: omit the accepted publishers, omit the policy's options, state an interest in all
     * topics, drop the last endpoints, and omit the link settings.
     */
    public KnownNode own(byte[] probeKey, List<Endpoint> endpoints, boolean roster, long issuedMicros) {
        List<Endpoint> some = endpoints;
        MessageProfile wants = profile;
        LinkSettings linking = links;
        KnownNode own = made(probeKey, some, roster, issuedMicros, wants, linking);
        if (own.signed().getSerializedSize() > MAX_RECORD && wants.getSourcesCount() > 0) {
            wants = wants.toBuilder().clearSources().build();
            own = made(probeKey, some, roster, issuedMicros, wants, linking);
        }
        if (own.signed().getSerializedSize() > MAX_RECORD && linking != null) {
            linking = linking.withoutOptions();
            own = made(probeKey, some, roster, issuedMicros, wants, linking);
        }
        if (own.signed().getSerializedSize() > MAX_RECORD && wants.getInterestCount() > 1) {
            wants = wants.toBuilder()
                    .clearInterest()
                    .addAllInterest(Interest.ALL.patterns())
                    .build();
            own = made(probeKey, some, roster, issuedMicros, wants, linking);
        }
        while (own.signed().getSerializedSize() > MAX_RECORD && some.size() > 1) {
            some = some.subList(0, some.size() - 1);
            own = made(probeKey, some, roster, issuedMicros, wants, linking);
        }
        return own.signed().getSerializedSize() > MAX_RECORD
                ? made(probeKey, some, roster, issuedMicros, wants, null)
                : own;
    }

    private KnownNode made(
            byte[] probeKey,
            List<Endpoint> endpoints,
            boolean roster,
            long issuedMicros,
            MessageProfile wants,
            @Nullable LinkSettings linking) {
        Identity identity = credentials.identity();
        String name = identity.name().length() <= MAX_NAME
                ? identity.name()
                : identity.name().substring(0, MAX_NAME);
        Reachability stated = reach;
        NodeRecord.Builder record = NodeRecord.newBuilder();
        if (isCertified()) {
            record.setRevocations(Revocations.newBuilder().addAllNumbers(revocations.stored()));
            record.setDeployment(deployments.state());
        }
        if (linking != null) {
            record.setLinks(linking.encode());
        }
        byte[] payload = stated.writeTo(record)
                .setPublicKey(ByteString.copyFrom(identity.publicKey()))
                .setProbeKey(ByteString.copyFrom(probeKey))
                .setName(name)
                .setHost(endpoints.get(0).host())
                .setPort(endpoints.get(0).port())
                .setIssuedMicros(issuedMicros)
                .setRoster(roster)
                .setMessages(!roster)
                .setMessageProfile(wants)
                .setRenewalRole(renewalRole())
                .setRetainingRun(retainingRun)
                .setPartialView(partialView)
                .setVersion(Version.text())
                .addAllFurther(
                        endpoints.stream().skip(1).map(NodeRecords::address).toList())
                .setMaxRelayed(maxRelayed)
                .setCarries(stated.kind() == Reachability.Kind.HIDDEN ? withoutRelaying(carries) : carries)
                .build()
                .toByteArray();
        SignedRecord.Builder signed = SignedRecord.newBuilder()
                .setPayload(ByteString.copyFrom(payload))
                .setSignature(ByteString.copyFrom(identity.sign(PURPOSE, overlay, payload)));
        if (isCertified()) {
            signed.setCertificate(encoded(identity.certificate()));
        }
        for (byte[] proof : credentials.proofs(domain(), payload)) {
            signed.addAdmissions(ByteString.copyFrom(proof));
        }
        return new KnownNode(
                identity.id(), identity.publicKey(), probeKey, name, endpoints, issuedMicros, roster, signed.build());
    }

    private static NodeAddress address(Endpoint endpoint) {
        return NodeAddress.newBuilder()
                .setHost(endpoint.host())
                .setPort(endpoint.port())
                .build();
    }

    /**
     * Verifies a record and returns its contents.
     *
     * @throws BadRecord if the record is invalid; the message says why
     */
    public KnownNode check(SignedRecord signed, long nowMicros) throws BadRecord {
        if (signed.getSerializedSize() > MAX_RECORD) {
            throw new BadRecord("an address record of " + signed.getSerializedSize() + " bytes");
        }
        NodeRecord record;
        List<Endpoint> endpoints = new ArrayList<>();
        try {
            record = NodeRecord.parseFrom(signed.getPayload());
            endpoints.add(new Endpoint(record.getHost(), record.getPort()));
            record.getFurtherList().stream()
                    .filter(address -> address.getPort() > 0 && address.getPort() <= MAX_PORT)
                    .limit(MAX_ENDPOINTS - 1)
                    .forEach(address -> endpoints.add(new Endpoint(address.getHost(), address.getPort())));
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            throw new BadRecord("a malformed address record: " + e.getMessage());
        }
        byte[] publicKey = record.getPublicKey().toByteArray();
        boolean formed = publicKey.length == Signing.KEY_BYTES
                && record.getProbeKey().size() == PROBE_KEY_BYTES
                && record.getName().length() <= MAX_NAME
                && record.getName().chars().noneMatch(Character::isISOControl)
                && record.getPort() > 0;
        if (!formed) {
            throw new BadRecord("a malformed address record");
        }
        if (Long.compareUnsigned(record.getIssuedMicros(), nowMicros + DAY_MICROS) > 0) {
            throw new BadRecord("an address record from the future");
        }
        GlobalId id = GlobalId.ofKey(publicKey);
        if (credentials.denyList().denies(id)) {
            throw new BadRecord("node " + id.brief() + " is on the deny list");
        }
        byte[] payload = signed.getPayload().toByteArray();
        admitted(signed, id);
        if (!Signing.verify(
                publicKey, PURPOSE, overlay, payload, signed.getSignature().toByteArray())) {
            throw new BadRecord("an address record with a wrong signature");
        }
        return new KnownNode(
                id,
                publicKey,
                record.getProbeKey().toByteArray(),
                record.getName(),
                List.copyOf(endpoints),
                record.getIssuedMicros(),
                record.getRoster(),
                signed);
    }

    /**
     * How long a record proves membership.
     *
     * @param refusal why it does not, or null
     */
    public record Validity(Instant until, @Nullable String refusal) {}

    /** Checks whether a record that was verified earlier still proves membership. */
    public Validity validity(KnownNode node) {
        try {
            return new Validity(admitted(node.signed(), node.id()), null);
        } catch (BadRecord e) {
            return new Validity(Instant.MIN, String.valueOf(e.getMessage()));
        }
    }

    /** Verifies a record's proof of membership, and returns when it expires. */
    private Instant admitted(SignedRecord signed, GlobalId id) throws BadRecord {
        List<byte[]> proofs =
                signed.getAdmissionsList().stream().map(ByteString::toByteArray).toList();
        if (!credentials.admits(proofs, domain(), signed.getPayload().toByteArray())) {
            throw new BadRecord("an address record made without the overlay key");
        }
        return isCertified() ? certified(signed, id) : Instant.MAX;
    }

    /** Parses a certificate in DER from another node, without verifying it. */
    public static X509Certificate certificate(ByteString der) throws CertificateException {
        if (der.size() > MAX_RECORD) {
            throw new CertificateException("a certificate of " + der.size() + " bytes");
        }
        return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(der.newInput());
    }

    /** Returns the name in a record's certificate, or an empty string if there is no certificate. */
    static String certifiedName(SignedRecord signed) {
        try {
            return Identity.nameIn(certificate(signed.getCertificate()));
        } catch (CertificateException e) {
            return "";
        }
    }

    private Instant certified(SignedRecord signed, GlobalId id) throws BadRecord {
        try {
            X509Certificate certificate = certificate(signed.getCertificate());
            NodeTrust trust = credentials.trust(overlay);
            if (!trust.check(certificate).equals(id)) {
                throw new BadRecord("an address record with another node's certificate");
            }
            // TLS does not check this, so that the handshake can go on and give the removed member the reason.
            Revocation revocation = revocations.revocationOf(certificate);
            if (revocation != null) {
                throw new BadRecord(revocation.text());
            }
            return trust.expiry(certificate);
        } catch (CertificateException e) {
            throw new BadRecord("an address record without a valid certificate: " + e.getMessage());
        }
    }

    private byte[] domain() {
        return ("egoist-record-1|" + overlay).getBytes(StandardCharsets.UTF_8);
    }

    public static ByteString encoded(X509Certificate certificate) {
        try {
            return ByteString.copyFrom(certificate.getEncoded());
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("a certificate in use cannot be encoded", e);
        }
    }

    /** Removes the flag {@link #RELAYS} and the rate limit from a record's roles. */
    private static int withoutRelaying(int carries) {
        return carries & ((1 << RATE_SHIFT) - 1) & ~RELAYS;
    }
}
