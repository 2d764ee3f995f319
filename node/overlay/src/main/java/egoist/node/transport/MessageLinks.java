package egoist.node.transport;

import egoist.node.Endpoint;
import egoist.node.Underlay;
import egoist.node.identity.GlobalId;
import egoist.node.identity.Revocation;
import egoist.node.runtime.WallClock;
import egoist.node.transport.admission.ConnectionQuota;
import egoist.node.transport.admission.Membership;
import egoist.node.transport.link.LinkContext;
import egoist.node.transport.member.ExpiredMembers;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.member.Sightings;
import egoist.node.transport.peer.OwnRecord;
import egoist.node.view.NodeEvent;
import egoist.node.view.NodeProblem;
import egoist.protocol.forwarding.dissemination.MemberProfile;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntToLongFunction;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * The interface through which a node's publish/subscribe service uses the network layer. It opens and accepts TLS
 * connections that carry only that service's traffic. It also tells the service which nodes are currently members of
 * the overlay, and what their public keys are. The connections are {@link HopConnection}s, so they can pass HTTP
 * proxies and reach members behind a NAT or firewall. Thread-safe.
 */
public final class MessageLinks {
    private static final String PROTOCOL = "egoist-messages/1";

    /** A neighbour needs one connection. Others may be left from its previous run, or be about to time out. */
    private static final int MAX_FROM_MEMBER = 4;

    private static final int MAX_LOSSES = 15;

    /** A handshake that fails sooner was refused, and has not timed out. */
    private static final long STALL_NANOS = 3_000_000_000L;

    private final LinkContext context;
    private final WallClock clock;
    private final HopConnections hops;
    private final Membership membership;
    private final Sightings sightings;
    private final OwnRecord own;
    private final IntToLongFunction roundTrips;
    private final ConnectionQuota incoming;

    /**
     * An encrypted connection to a member. Writes are collected until {@link HopConnection#flushOutput}.
     */
    public record Secured(HopConnection hop, SSLSocket tls) {}

    MessageLinks(TransportBase base, HopConnections hops) {
        this.context = base.context;
        this.clock = context.clock();
        this.hops = hops;
        this.membership = base.membership;
        this.sightings = base.sightings;
        this.own = base.own;
        this.roundTrips = base.pinger::roundTripMicros;
        this.incoming = new ConnectionQuota(context.settings().limits().connections(), MAX_FROM_MEMBER);
    }

    /** Returns the name of the metric that defines the costs of links. */
    public String metric() {
        return context.settings().peer().metric();
    }

    /** Returns the latest round-trip time to a member in microseconds, or -1. */
    public long roundTripMicros(int local) {
        return roundTrips.applyAsLong(local);
    }

    /** Accepts connections. The handler runs on the connection's own thread, and the connection closes when it returns. */
    public void accept(Consumer<Secured> handler) {
        hops.takeMessages(hop -> serve(hop, handler));
    }

    private void serve(HopConnection hop, Consumer<Secured> handler) {
        GlobalId caller = hop.next();
        if (!mayConnect(caller)) {
            context.refuse(caller.toString(), "message-link", "is not admitted, or is banned for invalid input");
        } else if (!incoming.take(true)) {
            context.refuse(caller.toString(), "message-link", "this node has reached limits.connections");
        } else if (!incoming.takeAt(caller)) {
            incoming.release();
            context.refuse(caller.toString(), "message-link", "opened too many connections for messages");
        } else {
            try {
                handler.accept(secure(hop, false));
            } catch (IOException e) {
                context.refuse(caller.toString(), "message-link", String.valueOf(e.getMessage()));
            } finally {
                incoming.releaseAt(caller);
                incoming.release();
            }
        }
    }

    /** Opens a connection. Blocks for up to ten seconds. */
    public Secured dial(GlobalId member) throws IOException, InterruptedException {
        if (!carriesMessages(member) || !mayConnect(member)) {
            throw new IOException("it carries no messages, or is not admitted");
        }
        HopConnection hop = hops.call(member, HopConnection.Errand.MESSAGES, self());
        try {
            return secure(hop, true);
        } catch (IOException | RuntimeException e) {
            hop.close();
            throw e;
        }
    }

    private Secured secure(HopConnection hop, boolean client) throws IOException {
        long began = clock.nanos();
        try {
            SSLSocket tls = HopTls.prove(
                    hop,
                    hop.next(),
                    client,
                    context.settings().credentials(),
                    context.settings().overlay(),
                    PROTOCOL);
            hop.holdOutput();
            return new Secured(hop, tls);
        } catch (IOException e) {
            if (clock.nanos() - began >= STALL_NANOS) {
                stalled(hop.next());
            }
            throw e;
        }
    }

    /** Notes that a connection has timed out after it had opened. */
    public void stalled(GlobalId neighbour) {
        context.stalls().stalled(neighbour, Instant.ofEpochMilli(clock.wallMillis()));
    }

    /** Notes that a connection works, however slowly. */
    public void works(GlobalId neighbour) {
        context.stalls().works(neighbour);
    }

    /** Returns whether a node is a member now, and is not banned for invalid input. */
    public boolean mayConnect(GlobalId id) {
        return admits(id) && !context.penalties().isBanned(id);
    }

    /** Returns whether a node is a member now. */
    public boolean admits(GlobalId id) {
        return membership.admits(id);
    }

    /** Returns when a node's record ceases to prove membership, or null if this node holds no valid one. */
    public @Nullable Instant admittedUntil(GlobalId id) {
        return membership.admittedUntil(id);
    }

    /** Returns the name in a node's stored record, if that had become invalid while this node was stopped. */
    public Optional<String> refusedName(GlobalId id) {
        return context.directory().refusedName(id);
    }

    /** Returns whether a node is known to be no longer admitted, even if its record was forgotten long before. */
    public boolean isRemoved(GlobalId id) {
        return !admits(id)
                && (context.settings().credentials().denyList().denies(id)
                        || context.directory().wasDropped(id)
                        || revocations().stream()
                                .anyMatch(revocation -> revocation.ids().contains(id)));
    }

    /** Returns the last certificates of members that have expired, also of those that this node has never met. */
    public List<ExpiredMembers.Entry> expired() {
        Instant now = context.settings().credentials().now();
        return context.verifier().expired().all().stream()
                .filter(entry -> now.isAfter(entry.end()) && !admits(entry.id()))
                .toList();
    }

    /** Returns the revocations of all authorities. */
    public List<Revocation> revocations() {
        return context.verifier().revocations().lists().stream()
                .flatMap(list -> list.revocations().stream())
                .toList();
    }

    /**
     * Returns whether this node and a member are both behind a NAT or firewall, and have never been able to connect.
     */
    public boolean isUnproven(GlobalId id) {
        KnownNode node = context.directory().record(id);
        return node != null && hops.reach().isUnproven(node);
    }

    /** Returns whether a node's record states that it forwards messages.  */
    boolean carriesMessages(GlobalId id) {
        KnownNode node = context.directory().record(id);
        return node != null && node.carriesMessages();
    }

    /**
     * Returns what a node's record states about its part in spreading messages, or null if the node is not known to
     * carry messages.
     */
    public @Nullable MemberProfile profile(GlobalId id) {
        KnownNode node = id.equals(self())
                ? context.directory().self()
                : context.directory().record(id);
        return node == null ? null : node.messageProfile();
    }

    /** Returns another member's latest record, or null. */
    public @Nullable KnownNode record(GlobalId id) {
        return context.directory().record(id);
    }

    /** States this node's part in spreading messages in its record, and floods the record if that changes it. */
    public void announce(MemberProfile profile, List<Long> sources) {
        if (context.verifier().profile(profile, sources)) {
            own.renew();
        }
    }

    /** Returns the name in a node's record, which proves nothing; empty if there is no record. */
    public String claimedName(GlobalId id) {
        KnownNode node = context.directory().record(id);
        return node == null ? "" : node.name();
    }

    /** States in this node's record that its current run retains messages, or has a log or wills. */
    public void announceRetained(long run) {
        context.verifier().retainingRun(run);
        own.renew();
    }

    /** Returns a number that identifies a node's run if its record states that it retains messages, or else 0. */
    public long retainingRun(GlobalId id) {
        KnownNode node = id.equals(self())
                ? context.directory().self()
                : context.directory().record(id);
        return node == null ? 0 : node.retainingRun();
    }

    /** Returns when a node has signed its current record, by its own clock, or 0 if this node holds none. */
    public long issuedMicros(GlobalId id) {
        KnownNode node = context.directory().record(id);
        return node == null ? 0 : node.issuedMicros();
    }

    /** Returns the key that verifies a member's signatures, or null if the node is not a member now. */
    public byte @Nullable [] publicKey(GlobalId id) {
        KnownNode node = context.directory().record(id);
        return node != null && admits(id) ? node.publicKey() : null;
    }

    /**
     * Asks a neighbour for the record of a publisher that is not a member as far as this node knows. Returns whether a
     * valid record can be expected, which it cannot for a member that was denied or removed.
     */
    public boolean requestRecord(GlobalId source, GlobalId neighbour) {
        return !context.settings().credentials().denyList().denies(source)
                && membership.askRelay(source, neighbour)
                && !context.directory().wasDropped(source);
    }

    /** Counts, reports and penalises input that no correct node sends. */
    public void penalise(GlobalId neighbour, String reason, String detail, int points) {
        context.refuse(neighbour.toString(), reason, detail);
        context.penalties().penalise(neighbour, points);
    }

    public void warn(String peer, String reason, String text) {
        context.reporter().happened(new NodeEvent(NodeEvent.Kind.WARNING, peer, reason, text));
    }

    /** Replaces the current problems that one part of the node reports. An empty list ends them. */
    public void problems(String source, List<NodeProblem> current) {
        context.reporter().problems(source, current);
    }

    public GlobalId self() {
        return context.directory().self().id();
    }

    /** Returns the other nodes whose records this node holds. */
    public List<GlobalId> others() {
        return context.directory().others().stream().map(KnownNode::id).toList();
    }

    /** Returns a node's local id, or -1 if none is available. */
    public int local(GlobalId id) {
        return context.directory().local(id);
    }

    /** Returns the number of local ids in use. */
    public int ids() {
        return context.directory().size();
    }

    public GlobalId global(int local) {
        return context.directory().global(local);
    }

    /**
     * Returns a number above all that this method returned in earlier runs. It is the issue time of the node's record,
     * which supersedes the earlier records that members hold even if the clock was set back and the data directory lost.
     */
    public long incarnation() {
        return context.directory().self().issuedMicros();
    }

    /**
     * Returns whether {@link #incarnation} can be trusted yet. A node that remembers no earlier run must first hear from
     * the overlay, which may hold a later record of it.
     */
    public boolean knowsIncarnation() {
        boolean joins = !context.settings().bootstraps().isEmpty();
        return clock().remembersEarlierRun() || !(joins ? sightings.expectsList() : sightings.isCatchingUp());
    }

    public WallClock clock() {
        return clock;
    }

    /** Returns the later of the machine's clock and the steady clock, either of which may be wrong. */
    public long latestMillis() {
        return Math.max(clock().wallMillis(), clock().steadyMillis());
    }

    /** Returns the latest of the machine's clock and the clocks of the members that this node has connected to. */
    public long membersMillis() {
        long wall = clock.wallMillis();
        long members = clock.steadyMillis() + clock.evidence().aheadMillis();
        return Math.max(
                wall,
                Math.min(members, wall + context.settings().limits().clockSkew().toMillis()));
    }

    /** Returns a lower bound on the time that has passed since another member's {@link #latestMillis} had this value. */
    public long minAgeMillis(long theirMillis) {
        long earliest = Math.min(clock().wallMillis(), clock().steadyMillis());
        return Math.max(0, earliest - context.settings().limits().clockSkew().toMillis() - Math.max(0, theirMillis));
    }

    /** Returns the emulated delay of one write. As with TCP, each loss delays it and all later writes by a round trip. */
    static long transitMicros(Underlay underlay, Endpoint from, Endpoint to) {
        long lostMicros = 0;
        for (int attempt = 0; attempt < MAX_LOSSES; attempt++) {
            long micros = underlay.transitMicros(from, to, "messages");
            if (micros >= 0) {
                return lostMicros + micros;
            }
            lostMicros += underlay.delayMicros(from, to) + underlay.delayMicros(to, from);
        }
        return lostMicros;
    }

    /** Returns the rate of the emulated network's uplink, or 0 for none. */
    public long emulatedUplinkBitsPerSecond() {
        Endpoint self = context.directory().self().endpoint();
        return context.settings().underlay().uplinkBitsPerSecond(self);
    }
}
