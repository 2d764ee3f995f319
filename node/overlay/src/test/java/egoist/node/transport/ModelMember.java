package egoist.node.transport;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import egoist.node.Endpoint;
import egoist.node.NodeLimits;
import egoist.node.identity.Credentials;
import egoist.node.identity.GlobalId;
import egoist.node.runtime.ClockWatch;
import egoist.node.runtime.EventSink;
import egoist.node.runtime.WallClock;
import egoist.node.transport.admission.Membership;
import egoist.node.transport.admission.RenewalExchange;
import egoist.node.transport.admission.RevocationExchange;
import egoist.node.transport.admission.SecretFiles;
import egoist.node.transport.frame.FrameLink;
import egoist.node.transport.frame.FrameLinks;
import egoist.node.transport.frame.Frames;
import egoist.node.transport.frame.LinkFrames;
import egoist.node.transport.frame.OutgoingFrame;
import egoist.node.transport.link.HelloClocks;
import egoist.node.transport.member.Callee;
import egoist.node.transport.member.Directory;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.member.NodeRecords;
import egoist.node.transport.peer.OwnRecord;
import egoist.node.transport.peer.RecordRefresh;
import egoist.node.transport.peer.RenewedRecords;
import egoist.node.view.NodeEvent;
import egoist.node.wire.Hello;
import egoist.node.wire.LinkEnvelope;
import egoist.node.wire.SignedRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One run of a node's admission code, with its files but without sockets or threads. Frames go into a queue that the
 * test empties.
 */
final class ModelMember implements FrameLinks, SecretFiles.Effects {
    private final Path data;
    private final WallClock clock;
    private final HelloClocks clocks;
    private final ClockWatch jumps;
    private final RenewedRecords renewed;
    private final OwnRecord own;
    private final Queue<Runnable> network;
    private final Consumer<byte[]> onList;
    final NodeRecords verifier;
    private final Directory directory;
    private final RevocationExchange exchange;
    private final Map<GlobalId, Link> links = new LinkedHashMap<>();
    final Membership membership;
    final SecretFiles secrets;
    final RenewalExchange renewals;

    private final class Link implements FrameLink {
        private final ModelMember to;

        private Link(ModelMember to) {
            this.to = to;
        }

        @Override
        public KnownNode node() {
            return to.directory.self();
        }

        @Override
        public int local() {
            return directory.local(to.id());
        }

        private boolean isOpen() {
            return links.get(to.id()) == this;
        }

        @Override
        public void send(OutgoingFrame frame) {
            network.add(() -> {
                if (isOpen()) {
                    to.receive(ModelMember.this, frame);
                }
            });
        }

        @Override
        public boolean owesRecord(int id) {
            return true;
        }
    }

    /**
     * Starts a node.
     *
     * @param micros returns a later time at every call
     * @param onList is told of each revocation list that arrives
     */
    ModelMember(
            Credentials credentials, Path data, LongSupplier micros, Queue<Runnable> network, Consumer<byte[]> onList)
            throws IOException {
        this(
                credentials,
                data,
                TestClock.of(() -> micros.getAsLong() / 1000, micros.getAsLong(), () -> 1000 * micros.getAsLong()),
                network,
                onList);
    }

    ModelMember(Credentials credentials, Path data, WallClock clock, Queue<Runnable> network, Consumer<byte[]> onList)
            throws IOException {
        this.data = data;
        this.clock = clock;
        this.jumps = new ClockWatch(clock);
        this.clocks = new HelloClocks(clock, NodeLimits.DEFAULT.clockSkew());
        this.network = network;
        this.onList = onList;
        this.verifier = new NodeRecords(credentials, MembershipHistoryTest.OVERLAY, data);
        List<Endpoint> endpoints = List.of(new Endpoint("192.0.2.1", 1));
        this.directory = new Directory(verifier.own(new byte[32], endpoints, false, clock.startMicros()), 4096);
        directory.load(data.resolve("nodes"), verifier, clock.latestMicros());
        this.renewed = new RenewedRecords(this, clock);
        EventSink silent = event -> {};
        this.own = new OwnRecord(directory, verifier, clock, silent, () -> endpoints, renewed::send);
        this.membership = new Membership(directory, verifier, this::send);
        this.exchange = new RevocationExchange(directory, verifier, this, this::send, clock::nanos);
        this.renewals = new RenewalExchange(directory, verifier.renewal(), this, this::send, clock::nanos);
        this.secrets = new SecretFiles(directory, verifier, membership, exchange, renewals, this);
    }

    /** Makes this node pass on the new records of others, as real nodes do. */
    void floodRecords() {
        directory.onRenewal(node -> renewed.passOn(node, renewed::send));
    }

    void inherit(ModelMember earlier) {
        verifier.revocations().addAll(earlier.verifier.revocations().lists());
    }

    /** Returns whether this node admits another, and has the record with that node's current keys and addresses. */
    boolean serves(ModelMember client) {
        return isLinkedTo(client) && membership.admits(client.id()) && directory.holds(client.record());
    }

    GlobalId id() {
        return directory.self().id();
    }

    SignedRecord record() {
        return directory.self().signed();
    }

    boolean isLinkedTo(ModelMember other) {
        return links.containsKey(other.id());
    }

    /** Connects two nodes if each accepts the other's record, as a handshake does. */
    void connect(ModelMember other) {
        readmit(other);
        other.readmit(this);
        if (isLinkedTo(other) || !trusts(other) || !other.trusts(this)) {
            return;
        }
        boolean accepts = greet(other);
        if (other.greet(this) && accepts) {
            links.put(other.id(), new Link(other));
            other.links.put(id(), other.new Link(this));
            exchange.connected(links.get(other.id()));
            other.exchange.connected(other.links.get(id()));
            showNewerRecord(other);
            other.showNewerRecord(this);
        }
    }

    /** Answers a node that has proved the key in an expired certificate. */
    private void readmit(ModelMember other) {
        X509Certificate shown = other.verifier.credentials().identity().certificate();
        if (!isLinkedTo(other) && verifier.renewal().hasOnlyExpired(shown) && other.trusts(this)) {
            renewals.successor(shown).ifPresent(other.verifier.renewal()::acceptSuccessor);
        }
    }

    /** The check of TLS, which precedes the hello. */
    private boolean trusts(ModelMember other) {
        try {
            verifier.credentials()
                    .trust(MembershipHistoryTest.OVERLAY)
                    .check(other.verifier.credentials().identity().certificate());
            return true;
        } catch (CertificateException e) {
            return false;
        }
    }

    private boolean greet(ModelMember other) {
        Hello hello = other.clocks.hello().build();
        try {
            if (clocks.refusal(hello).isPresent()) {
                return false;
            }
            KnownNode node = verifier.check(other.record(), clock.latestMicros());
            clocks.met(hello, node, directory);
            directory.accept(node);
            return true;
        } catch (NodeRecords.BadRecord e) {
            return false;
        }
    }

    private void showNewerRecord(ModelMember other) {
        KnownNode known = directory.record(other.id());
        if (known.issuedMicros() > other.directory.self().issuedMicros()) {
            LinkFrames.records(List.of(known)).forEach(links.get(other.id())::send);
        }
    }

    /** Stores a record if it is valid and new, and returns whether it is valid. */
    boolean learn(SignedRecord record) {
        try {
            if (!directory.holds(record)) {
                KnownNode node = verifier.check(record, clock.latestMicros());
                if (!directory.accept(node) && node.id().equals(id())) {
                    own.heard(node);
                }
            }
            return true;
        } catch (NodeRecords.BadRecord e) {
            return false;
        }
    }

    void receiveList(byte[] list) {
        try {
            onList.accept(list);
            secrets.received(list);
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    private void receive(ModelMember from, OutgoingFrame frame) {
        LinkEnvelope envelope;
        try {
            envelope = LinkEnvelope.parseFrom(Arrays.copyOfRange(frame.frame(), Frames.HEADER, frame.frame().length));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        if (envelope.hasCertificateRenewal()) {
            assertDoesNotThrow(() -> renewals.received(links.get(from.id()), envelope.getCertificateRenewal()));
        }
        if (envelope.hasExpiries()) {
            assertDoesNotThrow(() -> secrets.receivedExpiries(from.id(), envelope.getExpiries()));
        }
        if (envelope.hasRevocationList()) {
            receiveList(envelope.getRevocationList().toByteArray());
        }
        envelope.getRecords().getRecordsList().forEach(this::learn);
        envelope.getRecordRequest().getIdsList().forEach(id -> {
            KnownNode known = directory.record(GlobalId.of(id.toByteArray()));
            if (known != null) {
                LinkFrames.records(List.of(known)).forEach(answer -> send(directory.local(from.id()), answer));
            }
        });
    }

    private void send(int local, OutgoingFrame frame) {
        FrameLink link = link(local);
        if (link != null) {
            link.send(frame);
        }
    }

    void poll() {
        secrets.poll(false);
        own.poll();
        if (jumps.poll() != null) {
            closeLinks(RecordRefresh.begin(directory, this, clock)::contains);
        }
    }

    void saveRecords() throws IOException {
        verifier.expired().save();
        directory.save(data.resolve("nodes"));
    }

    /** Returns the names of the members that this node takes to have expired. */
    List<String> expired() {
        return verifier.expired().all().stream().map(entry -> entry.name()).toList();
    }

    @Override
    public @Nullable FrameLink link(int local) {
        return links.get(directory.global(local));
    }

    @Override
    public List<? extends FrameLink> links() {
        return List.copyOf(links.values());
    }

    @Override
    public boolean dial(Callee callee, boolean ofLink, DialResult result) {
        return false;
    }

    @Override
    public void resetBackoff() {}

    @Override
    public void report(NodeEvent event) {}

    @Override
    public void renewRecord() {
        own.renew();
    }

    @Override
    public void closeLinks(Predicate<GlobalId> to) {
        for (Link link : new ArrayList<>(links.values())) {
            if (to.test(link.to.id())) {
                links.remove(link.to.id());
                link.to.links.remove(id());
            }
        }
    }
}
