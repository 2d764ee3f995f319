package egoist.node.transport;

import egoist.node.Endpoint;
import egoist.node.NodeSettings;
import egoist.node.identity.DeploymentStore;
import egoist.node.identity.GlobalId;
import egoist.node.identity.LinkSettings;
import egoist.node.identity.RevocationStore;
import egoist.node.runtime.EventSink;
import egoist.node.runtime.NodeCounters;
import egoist.node.runtime.NodeThreads;
import egoist.node.runtime.PeerInput;
import egoist.node.runtime.WallClock;
import egoist.node.transport.admission.RenewalExchange;
import egoist.node.transport.admission.RevocationExchange;
import egoist.node.transport.admission.SecretFiles;
import egoist.node.transport.frame.FrameLink;
import egoist.node.transport.frame.ProbeRecord;
import egoist.node.transport.link.LinkConnection;
import egoist.node.transport.link.LinkContext;
import egoist.node.transport.member.Directory;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.member.LostMembers;
import egoist.node.transport.member.NodeRecords;
import egoist.node.transport.partial.DemandPings;
import egoist.node.transport.peer.AnnouncementGate;
import egoist.node.transport.peer.DatabaseTransfers;
import egoist.node.transport.peer.InboundFrames;
import egoist.node.transport.peer.MessageSender;
import egoist.node.transport.probe.BandwidthMeter;
import egoist.node.transport.probe.RoundTripExchange;
import egoist.node.transport.probe.TrainReceiver;
import egoist.node.view.Access;
import egoist.node.view.LinkHealth;
import egoist.node.view.LostMember;
import egoist.node.view.Member;
import egoist.node.view.Refusal;
import egoist.node.view.Rollout;
import egoist.node.view.Seed;
import egoist.protocol.ViewKind;
import egoist.protocol.message.Message;
import egoist.protocol.message.Ping;
import egoist.protocol.message.RttVector;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The network layer of a node: it sends and receives the messages of the overlay protocol. Each message travels over
 * TLS or UDP, according to its kind. This class builds the layer's services on a {@link TransportBase}. Its methods
 * identify nodes by small integers (local ids), and 0 is this node.
 */
public final class NodeTransport implements AutoCloseable {
    private final TransportBase base;
    private final LinkContext context;
    private final AnnouncementGate gate;
    private final DatabaseTransfers snapshots;
    private final HopConnections hops;
    private final MessageLinks messageLinks;
    private final CallReceiver callReceiver;
    private final DistantMembers distant;
    private final LetterTransport letters;
    private final RevocationExchange revocations;
    private final RenewalExchange renewals;
    private final SecretFiles secrets;
    private final Healing healing;
    private final MessageSender messages;
    private final MessageDispatch dispatch;
    private final DemandPings demandPings;
    private final BandwidthMeter meter;
    private final RoundTripExchange roundTrips;
    private final LinkRefusals linkRefusals;
    private final NodeThreads.Standing housekeeper;

    /**
     * Binds the sockets. Nothing is accepted or sent before {@link #start}.
     *
     * @throws IOException if a socket cannot be bound, or the credentials cannot be used
     */
    public NodeTransport(
            NodeSettings settings,
            NodeCounters counters,
            NodeThreads threads,
            WallClock clock,
            EventSink reporter,
            PeerInput delivery)
            throws IOException {
        this.base = new TransportBase(settings, counters, threads, clock, reporter, delivery);
        this.context = base.context;
        Directory directory = context.directory();
        NodeRecords verifier = context.verifier();

        this.hops = new HopConnections(base);
        this.messageLinks = new MessageLinks(base, hops);
        CallAnswers answers = new CallAnswers(context, base.links, hops, base.calls);
        int tag = ProbeRecord.tag(settings.overlay());
        this.callReceiver = new CallReceiver(directory, base.keys, tag, base.links, answers, clock::nanos);
        this.distant = new DistantMembers(directory, base.links, base::isOutOfReach, clock::nanos);
        this.letters = letters(base, distant);

        this.revocations =
                new RevocationExchange(directory, verifier, base.links, base.outbound::sendFrame, clock::nanos);
        this.renewals =
                new RenewalExchange(directory, verifier.renewal(), base.links, letters::sendRenewal, clock::nanos);
        Enforcement enforcement = new Enforcement(context.reporter(), base.own, base.outbound, base.links);
        this.secrets = new SecretFiles(directory, verifier, base.membership, revocations, renewals, enforcement);

        this.gate = new AnnouncementGate(context);
        this.snapshots = new DatabaseTransfers(clock::nanos);
        this.healing = new Healing(base, this::askForMembers);
        this.messages =
                new MessageSender(context, base.links, base.outbound, gate, snapshots, healing.schedule()::findContact);
        ProbeSender probes = new ProbeSender(context, base.reach, base.probes, base.pinger, messages, base.views);
        this.dispatch =
                new MessageDispatch(context, base.reach, healing, probes, messages, letters, base.views, delivery);
        this.demandPings = new DemandPings(context, base.pinger, this::pingOnDemand);
        this.meter = new BandwidthMeter(context, base.probes, hops.sentRates(), delivery);
        this.roundTrips = new RoundTripExchange(context, base.outbound, base.pinger);
        this.linkRefusals = new LinkRefusals(reporter, clock::nanos);

        directory.onReuse(this::forget);
        Housekeeping work = new Housekeeping(base, secrets, healing.schedule(), distant);
        this.housekeeper = threads.standing("housekeeping", work::round);
    }

    private static LetterTransport letters(TransportBase base, DistantMembers distant) {
        return new LetterTransport(
                base.context.directory(),
                base.keys,
                base.links,
                base.outbound::sendFrame,
                base::needsRelay,
                distant,
                (message, from) -> base.delivery.message(from, message),
                base.context.settings().limits().controlBitsPerSecond(),
                base.context.clock()::nanos);
    }

    /** The schedule of dials asks for members by a message, and a message to no particular node asks it for a contact. */
    private void askForMembers(FrameLink link) {
        messages.askForMembers(link);
    }

    /** Discards all that is known about the node whose local id has been given to another. */
    private void forget(int local, GlobalId before) {
        gate.forget(before);
        context.addresses().forget(before);
        base.pinger.forget(local);
        base.views.forget(local);
        demandPings.forget(local);
        meter.forget(local);
        base.keys.forget(before);
        base.reach.forget(before);
        callReceiver.forget(before);
        revocations.forget(before);
        letters.forget(before);
        base.delivery.idReused();
    }

    /**
     * Sets the searches for paths of links.
     *
     * @param search finds the relays to a member, on a path that has only members that pass a test
     * @param firstRelays finds the first relay of the path to every member
     */
    public void searchPathsWith(
            BiFunction<GlobalId, Predicate<GlobalId>, List<GlobalId>> search,
            Supplier<Map<GlobalId, GlobalId>> firstRelays) {
        distant.searchWith(search, firstRelays);
    }

    /** Returns whether a request to a member takes a path of links, on which a relay may drop it. */
    public boolean isDistant(int local) {
        return !distant.relaysTo(context.directory().record(local)).isEmpty();
    }

    /** Returns the members that the peer lists, and those that are known to be running but are not listed yet. */
    public List<Member> withSighted(List<Member> listed) {
        return base.sightings.addTo(listed);
    }

    /** Stops adding members to {@link #withSighted} once the peer lists them itself. */
    public void forgetSighted(List<Member> listed) {
        base.sightings.forgetListed(listed);
    }

    public ViewKind view() {
        return context.view();
    }

    /** Returns whether the peer may choose a node, or this one, by chance: it is a member, and is not behind a NAT. */
    public boolean isDialable(int local) {
        KnownNode node = context.directory().record(local);
        return node != null && !node.isHidden() && !node.roster() && !denies(local);
    }

    /** Has the round trip to a member measured soon, unless that was done lately. Only a partial view needs this. */
    public void refreshRoundTrip(int local) {
        demandPings.refresh(local);
    }

    /** Measures the delays to members, and passes them on within two seconds. Only a partial view needs this. */
    public void measureDelays(int[] members, Consumer<RttVector> answer) {
        demandPings.measure(members, answer);
    }

    /** Two members behind NATs would have to dial each other first, which would rarely work. */
    private void pingOnDemand(int local) {
        KnownNode node = context.directory().record(local);
        if (node != null && !base.reach.isUnproven(node)) {
            dispatch.send(local, new Ping(context.clock().micros()));
        }
    }

    public RoundTripExchange roundTrips() {
        return roundTrips;
    }

    public LostMembers losses() {
        return base.lost;
    }

    /** Returns the lost members, each with what fails. */
    public List<LostMember> lostMembers() {
        return healing.listing().lost();
    }

    public List<LostMember> formerMembers() {
        return healing.listing().former();
    }

    public List<Seed> seeds() {
        return healing.schedule().seeds(context.addresses()::isUnknown);
    }

    /** Stores the record of another node of this process, and derives the key for probes to it. */
    public void meet(NodeTransport other) {
        KnownNode node = other.context.directory().self();
        if (context.directory().accept(node)) {
            base.probes.prepare(node);
        }
    }

    public RevocationStore revocationStore() {
        return context.verifier().revocations();
    }

    public DeploymentStore deployments() {
        return context.verifier().deployments();
    }

    /** Returns the latest deployment, and what this node and the known members have done with it. */
    public Rollout rollout() {
        return base.membership.rollout();
    }

    /** Announces that this node chooses its links differently from now on. */
    public void state(LinkSettings stated) {
        context.verifier().links(stated);
        base.own.renew();
    }

    /** Gives the sockets the receivers of their input, and starts accepting connections and receiving datagrams. */
    public void start() {
        var hooks =
                new LinkFrameDispatch(base, meter, roundTrips, secrets, renewals, callReceiver, linkRefusals, letters);
        InboundFrames frames = new InboundFrames(context, gate, snapshots, base.delivery, hooks);
        base.links.start(
                frames, new ConnectionDispatch(base, frames, hops, renewals, revocations, messages, snapshots));
        TrainReceiver trains =
                new TrainReceiver((chirp, from) -> base.delivery.message(from, chirp), context.counters()::rejected);
        base.probes.start(new ProbeDispatch(base, revocations, meter, trains, callReceiver, hops.datagrams()));
        meter.start();
        housekeeper.start();
    }

    /** Sends a message of the peer on a best-effort basis. Must be called on the peer's thread. */
    public void send(int to, Message message) {
        dispatch.send(to, message);
    }

    /**
     * Reloads the secret files that have changed, without waiting for them to be stable.
     *
     * @return a description of the changes, or an empty string
     * @throws IOException if files cannot be used; the message names them, and the changes in the other files
     */
    public String readSecrets() throws IOException {
        return secrets.readNow();
    }

    /** Returns the state of the secret files, and which revocation lists the known nodes have stored. */
    public Access access() {
        return secrets.access();
    }

    /** Replaces the configured endpoints. The next periodic check of the addresses announces them. */
    public void advertise(List<Endpoint> endpoints) {
        context.own().configure(endpoints);
    }

    /**
     * Sets the predicate that decides which local ids may be given to other nodes. The local id of a connected node is
     * never reassigned.
     */
    public void reuse(IntPredicate allowed) {
        context.directory().reuse(id -> base.links.link(id) == null && allowed.test(id));
    }

    /** Returns the service that opens and accepts connections for application streams. */
    public HopConnections hops() {
        return hops;
    }

    /** Returns the service that opens and accepts connections for published messages. */
    public MessageLinks messageLinks() {
        return messageLinks;
    }

    /** Returns the service that knows how each member is reached. */
    public Reach reach() {
        return base.reach;
    }

    // State for status reports.

    /** Returns this node's preferred advertised endpoint. */
    public Endpoint endpoint() {
        return context.directory().self().endpoint();
    }

    /** Returns all advertised endpoints in order of preference. */
    public List<Endpoint> endpoints() {
        return context.directory().self().endpoints();
    }

    /**
     * Returns the recent refusals by other nodes that make this node wait before it dials those nodes again. All members
     * refuse the other view, so one such refusal stands for the rest.
     */
    public List<Refusal> refusals() {
        List<Refusal> all = base.links.refusals();
        return Stream.concat(
                        all.stream().filter(Refusal::isAboutView).limit(1),
                        all.stream().filter(one -> !one.isAboutView()))
                .toList();
    }

    /** Returns a sentence for each node that has lately refused a connection or a link. */
    public List<String> refusalTexts() {
        return Stream.concat(refusals().stream().map(Refusal::text), linkRefusals.texts())
                .toList();
    }

    /** Returns when this node's certificate or its authority expires. */
    public Instant certificateEnd() {
        return context.settings().credentials().expiry();
    }

    public GlobalId global(int local) {
        return context.directory().global(local);
    }

    /** Returns the global id for a local id, as hexadecimal digits. */
    public String text(int local) {
        return context.directory().text(local);
    }

    /**
     * Returns the number by which a node is sorted into the ring of links that keeps the overlay connected. The number
     * is derived from the global id, so that all nodes agree on the order.
     */
    public long place(int local) {
        return ByteBuffer.wrap(context.directory().globalId(local)).getLong();
    }

    /** Returns a node's local id, assigning one on first use, or -1 if none is available. */
    public int local(GlobalId id) {
        return context.directory().local(id);
    }

    /** Gives the next local id to a member of an experiment, before its record is known. */
    public void reserve(GlobalId id) {
        context.directory().admit(id);
    }

    /**
     * The public details from a node's record: its id, name and preferred endpoint, and whether it is a bootstrap
     * node.
     */
    public record Card(GlobalId id, String name, Endpoint endpoint, boolean roster) {}

    public @Nullable Card card(int local) {
        KnownNode node = context.directory().record(local);
        return node == null ? null : new Card(node.id(), node.name(), node.endpoint(), node.roster());
    }

    /** Returns whether a node is on the deny list, or has lost its membership while this node was running. */
    public boolean denies(int local) {
        GlobalId id = context.directory().global(local);
        return context.settings().credentials().denyList().denies(id)
                || context.directory().wasDropped(id);
    }

    /** Returns the latest round-trip time to a node in microseconds, or -1. */
    public long roundTripMicros(int local) {
        return base.pinger.roundTripMicros(local);
    }

    /** Returns how the latest round-trip time was measured: {@code udp}, {@code tcp} or {@code none}. */
    public String probedBy(int local) {
        return base.pinger.probedBy(local);
    }

    /** Returns the state of the connections to members, excluding bootstrap nodes. */
    public List<LinkHealth> linkHealth() {
        return base.links.health();
    }

    public int connections() {
        return base.links.connections();
    }

    /**
     * Closes all connections gracefully, as if idle, so that other nodes do not redial to check whether this one has
     * failed.
     */
    public void farewell() {
        base.links.links().forEach(LinkConnection::hangUp);
    }

    /** Waits until all queued frames are written, or the timeout passes. */
    public void drain(Duration patience) {
        base.links.drain(patience);
    }

    @Override
    public void close() {
        base.closeLinks();
        hops.close();
        meter.close();
        base.probes.close();
        context.deadlines().close();
        context.addresses().close();
        housekeeper.end();
        housekeeper.join(); // the thread writes to the data directory, which is unlocked next
        // A member that has left in the last seconds would otherwise be lost in the next run.
        Housekeeping.failureOf(base.lost::save).ifPresent(text -> context.refuse("", LinkContext.FILE, text));
    }
}
