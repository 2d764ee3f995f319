package egoist.node.transport;

import egoist.node.identity.GlobalId;
import egoist.node.identity.LinkSettings;
import egoist.node.transport.frame.FrameLinks;
import egoist.node.transport.member.DiallablePairs;
import egoist.node.transport.member.DiallablePairs.Approach;
import egoist.node.transport.member.Directory;
import egoist.node.transport.member.KnownNode;
import egoist.node.wire.StreamPong;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Knows how this node can get a connection to each member of the overlay. Each member announces whether it accepts
 * incoming connections or is behind a NAT or firewall. If this node cannot dial a member, it asks the member to connect
 * back, even if the member claims to accept connections. If neither direction works, the two need a relay. Thread-safe;
 * no method blocks.
 */
public final class Reach {

    private final Directory directory;
    private final FrameLinks links;
    private final DiallablePairs pairs;
    /** The address from which each rendezvous peer receives this node's datagrams. */
    private final Map<GlobalId, InetSocketAddress> observed = new ConcurrentHashMap<>();

    Reach(Directory directory, FrameLinks links, LongSupplier nanoClock) {
        this.directory = directory;
        this.links = links;
        this.pairs = new DiallablePairs(nanoClock);
    }

    /** Returns whether a member, or this node itself, states that it cannot be dialled. */
    public boolean isHidden(GlobalId member) {
        KnownNode node = directory.record(member);
        return node != null && node.isHidden();
    }

    /** Returns the version of Egoist that a member runs, or an empty string if that is not known. */
    public String version(GlobalId member) {
        KnownNode node = directory.record(member);
        return node == null ? "" : node.version();
    }

    /** Returns a new map of the link settings that the other nodes state, by id. */
    public Map<String, LinkSettings> linkSettings() {
        Map<String, LinkSettings> stated = new HashMap<>();
        for (KnownNode node : directory.others()) {
            if (node.links() != null) {
                stated.put(node.id().toString(), node.links());
            }
        }
        return stated;
    }

    /** Returns whether a member states another metric than this node, so that its costs have another unit. */
    public boolean hasOtherMetric(int local) {
        KnownNode node = directory.record(local);
        LinkSettings other = node == null ? null : node.links();
        LinkSettings own = directory.self().links();
        return other != null && own != null && !other.metric().equals(own.metric());
    }

    /**
     * Returns the rendezvous peers of a member behind a NAT or firewall: the reachable members to which it keeps
     * connections. The list is empty for a reachable member.
     */
    public List<GlobalId> vias(GlobalId member) {
        KnownNode node = directory.record(member);
        return node == null ? List.of() : node.reach().vias();
    }

    /** Returns whether this node gets its connections to a member by asking the member to call back. */
    public boolean callsBack(GlobalId member) {
        KnownNode node = directory.record(member);
        return node != null && approach(node) == Approach.CALL_BACK;
    }

    /**
     * Returns whether this node and the member are both behind a NAT or firewall, and their latest attempt to connect
     * failed.
     */
    public boolean needsRelay(GlobalId member) {
        return directory.self().isHidden() && isHidden(member) && isApart(member);
    }

    /**
     * Returns whether the latest attempts to connect to a member failed both ways. It may also have stopped, and a path of
     * links may still lead to it.
     */
    public boolean isApart(GlobalId member) {
        KnownNode node = directory.record(member);
        return node != null && pairs.neitherCanDial(directory.self(), node) && !isConnected(node);
    }

    /** Returns the distinct addresses from which this node's rendezvous peers receive its datagrams. */
    public List<InetSocketAddress> observedAddresses() {
        return directory.self().reach().vias().stream()
                .map(observed::get)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    /** Stores the address that a rendezvous peer reports in its reply to a keep-alive. */
    void observed(GlobalId via, StreamPong pong) {
        List<GlobalId> vias = directory.self().reach().vias();
        try {
            InetAddress address = InetAddress.getByAddress(pong.getSeenAddress().toByteArray());
            observed.put(via, new InetSocketAddress(address, pong.getSeenPort()));
        } catch (UnknownHostException | IllegalArgumentException e) {
            observed.remove(via); // the rendezvous peer receives no datagrams from this node
        }
        observed.keySet().retainAll(vias);
    }

    private boolean isConnected(KnownNode node) {
        return links.link(directory.local(node.id())) != null;
    }

    /** Returns how to get a new connection to a node. */
    Approach approach(KnownNode node) {
        KnownNode self = directory.self();
        if (node.id().equals(self.id()) || node.roster()) {
            return Approach.DIAL;
        }
        boolean lacksVia = node.isHidden() && node.reach().vias().isEmpty() && !isConnected(node);
        return lacksVia && !self.isHidden() ? Approach.DIAL : pairs.approach(self, node);
    }

    /**
     * Returns whether a stream should wait for a call-back from a reachable member that it has just failed to dial.
     *
     * @param refused whether the dial was refused, which more often means a stopped node than a firewall
     */
    boolean mayCallBack(KnownNode node, boolean refused) {
        KnownNode self = directory.self();
        if (self.isHidden() || node.isHidden() || node.id().equals(self.id())) {

            return false;
        }
        return refused ? isConnected(node) && !pairs.wasDialled(self, node) : !isApart(node.id());
    }

    /**
     * Returns whether datagrams must not be used to measure a node. They may pass two NATs where connections do not,
     * and the peer would then choose a link that cannot open.
     */
    boolean isUnproven(KnownNode node) {
        KnownNode self = directory.self();
        return DiallablePairs.areHidden(self, node) && !pairs.canConnect(self, node) && !isConnected(node);
    }

    /** Returns whether messages to a node are dropped, because there is no connection and none can be made now. */
    boolean isCutOff(@Nullable KnownNode node) {
        return node != null && node.isHidden() && approach(node) == Approach.NONE && !isConnected(node);
    }

    /** Records the result of an attempt to connect to a node. */
    void tried(KnownNode node, Approach approach, boolean connected) {
        pairs.tried(directory.self(), node, approach, connected);
    }

    /**
     * Records that dialling or a call-back did not give a needed connection, and plans a test of the other approach.
     */
    void failed(KnownNode node, Approach approach) {
        if (approach != Approach.NONE) {
            tried(node, approach, false);
        }
        pairs.planTrials(directory.self(), node, approach);
    }

    /** Returns whether an attempt to connect to a node has failed since the previous call. */
    boolean takeFailure(KnownNode node) {
        return pairs.takeFailure(directory.self(), node);
    }

    /** Returns the members for which a test of an approach may be due. */
    List<KnownNode> failing() {
        return pairs.failing().stream()
                .filter(id -> !id.equals(directory.self().id()))
                .map(directory::record)
                .filter(Objects::nonNull)
                .filter(node -> !node.roster())
                .toList();
    }

    /** Returns the approach whose test is due, or {@link Approach#NONE}. */
    Approach dueTrial(KnownNode node, boolean answersPings) {
        return pairs.dueTrial(directory.self(), node, answersPings || isConnected(node));
    }

    /** Records that a stream connection was made at one of a node's addresses. */
    void accepted(KnownNode node) {
        KnownNode self = directory.self();
        if (pairs.wasDialled(self, node) || !sharesAddress(node)) {
            pairs.accepted(self, node);
        }
    }

    /**
     * Returns whether another member advertises one of a node's addresses. Two private networks may use the same
     * address, and the wrong member may then accept a connection.
     */
    private boolean sharesAddress(KnownNode node) {
        return directory.others().stream()
                .anyMatch(other ->
                        !other.id().equals(node.id()) && !Collections.disjoint(other.endpoints(), node.endpoints()));
    }

    /** Discards the state of a node whose local id is being given to another node. */
    void forget(GlobalId id) {
        pairs.forget(id);
    }
}
