package egoist.node.transport;

import egoist.node.NodeSettings;
import egoist.node.identity.GlobalId;
import egoist.node.runtime.EventSink;
import egoist.node.runtime.NodeCounters;
import egoist.node.runtime.NodeThreads;
import egoist.node.runtime.PeerInput;
import egoist.node.runtime.WallClock;
import egoist.node.transport.admission.Membership;
import egoist.node.transport.frame.Outbound;
import egoist.node.transport.frame.OutgoingFrame;
import egoist.node.transport.frame.ProbeRecord;
import egoist.node.transport.link.CallRequests;
import egoist.node.transport.link.LinkContext;
import egoist.node.transport.member.Directory;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.member.LostMembers;
import egoist.node.transport.member.ProbeKeys;
import egoist.node.transport.member.Sightings;
import egoist.node.transport.partial.RecordComparison;
import egoist.node.transport.partial.RecordOffers;
import egoist.node.transport.partial.UdpWatch;
import egoist.node.transport.partial.ViewTransport;
import egoist.node.transport.peer.OwnRecord;
import egoist.node.transport.peer.RenewedRecords;
import egoist.node.transport.probe.Pinger;
import egoist.node.transport.probe.ProbeSocket;
import java.io.IOException;
import java.net.ServerSocket;
import java.util.function.Consumer;

/**
 * The lower half of a node's network layer: its sockets, and the parts that get a frame or a ping to a member. {@link
 * NodeTransport} builds the services on top of it, and gives the sockets their receivers when it starts.
 */
final class TransportBase {
    final LinkContext context;
    final ProbeKeys keys = new ProbeKeys();
    final ServerSocket server;
    final ProbeSocket probes;
    final LinkTransport links;
    final Reach reach;
    final Sightings sightings;
    final LostMembers lost;
    final CallRequests calls;
    final ReachingLinks reaching;
    final Outbound outbound;
    final Pinger pinger;
    final UdpWatch udp;
    final ViewTransport views;
    final RecordComparison comparison;
    final RecordOffers offers;
    final OwnRecord own;
    final Membership membership;
    final PeerInput delivery;
    private volatile boolean closed;

    /** Binds the sockets. The parameters and the exception are those of {@link NodeTransport}'s constructor. */
    TransportBase(
            NodeSettings settings,
            NodeCounters counters,
            NodeThreads threads,
            WallClock clock,
            EventSink reporter,
            PeerInput delivery)
            throws IOException {
        ListeningPorts ports = ListeningPorts.bind(settings.listen());
        this.delivery = delivery;
        this.server = ports.tcp();
        try {
            this.context = LinkContext.of(settings, counters, threads, clock, reporter, keys, server);
            this.probes = probeSocket(context, keys, ports);
        } catch (IOException | RuntimeException | Error e) {
            ports.close();
            throw e;
        }
        Directory directory = context.directory();
        this.links = new LinkTransport(context, server);
        this.reach = new Reach(directory, links, clock::nanos);
        this.sightings = new Sightings(directory, !settings.bootstraps().isEmpty(), clock::nanos);
        this.lost = new LostMembers(
                directory, settings.dataDirectory(), clock, settings.peer().config());
        int tag = ProbeRecord.tag(settings.overlay());
        this.calls = new CallRequests(directory, keys, tag, links, this::sendFrame, this::sendDatagram);
        this.reaching = new ReachingLinks(links, reach, calls, threads, lost::isKnownToBeAway);
        this.outbound = new Outbound(directory, reaching, clock, context::frameDropped);
        var probing = settings.peer().config().probing();
        this.pinger = new Pinger(
                context,
                probes,
                outbound,
                delivery,
                this::isNotDialledForPings,
                probing.timeoutMicros(),
                probing.patience());
        this.udp = new UdpWatch(context, links, pinger);
        this.views = new ViewTransport(context, keys, probes, outbound, pinger, udp, delivery);
        this.comparison = new RecordComparison(directory, links, lost::isAlive);
        this.offers = new RecordOffers(directory, links);
        RenewedRecords renewed = new RenewedRecords(links, clock);
        this.own = new OwnRecord(directory, context.verifier(), clock, reporter, context::endpointsNow, renewed::send);
        this.membership = new Membership(directory, context.verifier(), outbound::sendFrame);
        Consumer<KnownNode> spread = context.view().gossips() ? offers::offer : renewed::send;
        directory.onRenewal(node -> renewed.passOn(node, spread));
        directory.onReplacement(sightings::renewed);
    }

    private static ProbeSocket probeSocket(LinkContext context, ProbeKeys keys, ListeningPorts ports)
            throws IOException {
        try {
            return new ProbeSocket(context, keys, ports.udp());
        } catch (IOException e) {
            context.deadlines().close();
            context.addresses().close();
            throw e;
        }
    }

    /** Sending a frame may need a call-back, and the request for that call-back is a frame to a third node. */
    private void sendFrame(int to, OutgoingFrame frame) {
        outbound.sendFrame(to, frame);
    }

    private void sendDatagram(KnownNode to, ProbeRecord record) {
        probes.send(to, record, ProbeRecord.BYTES, false);
    }

    /** Makes this node and another learn each other's current record. Does not block. */
    void exchangeRecords(KnownNode other) {
        if (!closed) {
            outbound.exchangeRecords(other);
        }
    }

    /** Must be called when a new or newer record of another node has been stored. */
    void learned(KnownNode node) {
        int local = context.directory().local(node.id());
        if (local >= 0) {
            context.addresses().forDatagrams(node); // starts resolving the node's host names in advance
            outbound.learned(local);
        }
    }

    /** Returns whether a member shows no sign of running. */
    boolean isAbsent(int local) {
        GlobalId member = context.directory().global(local);
        return !lost.isAlive(member) && !lost.hasPath(member) && !sightings.isRecent(member);
    }

    /** With a partial view, all members ping one that may have failed, so their pings must not become dials. */
    private boolean isNotDialledForPings(int local) {
        return isAbsent(local) || (context.view().suitsThousands() && !udp.isBlocked());
    }

    /** Returns whether this node is not known to be able to connect to a member. */
    boolean needsRelay(KnownNode node) {
        return reach.isApart(node.id()) || reach.isUnproven(node);
    }

    boolean isOutOfReach(KnownNode node) {
        return needsRelay(node)
                || pinger.steadyRoundTripMicros(context.directory().local(node.id())) < 0;
    }

    boolean isClosed() {
        return closed;
    }

    /** Stops accepting, and closes the overlay's connections. */
    void closeLinks() {
        closed = true;
        links.close();
    }
}
