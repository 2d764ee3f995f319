package egoist.node.transport;

import egoist.node.Endpoint;
import egoist.node.NodeSettings;
import egoist.node.identity.GlobalId;
import egoist.node.transport.frame.LinkFrames;
import egoist.node.transport.link.LinkConnection;
import egoist.node.transport.link.LinkContext;
import egoist.node.transport.link.ReachCheck;
import egoist.node.transport.link.RendezvousPeers;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.member.Reachability;
import egoist.node.transport.member.StoredReach;
import egoist.node.view.NodeEvent;
import egoist.node.view.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps this node reachable even behind a NAT or firewall. It first detects whether other nodes can dial this one. It
 * announces the result to all members. If this node cannot be dialled, the class keeps the NAT's mappings open, and
 * stays connected to a few reachable members. Through those members, any other node can ask this node to call it back.
 *
 * <p>After a connection to a member has failed, this class also tests whether a connection can be opened from the other
 * end. All this work runs on the thread of {@link Housekeeping}.
 */
final class OwnReach implements ReachCheck.NodeState, RendezvousPeers.Members {
    /**
     * The seconds between two datagrams that a node behind a NAT sends to each reachable member. Many NATs forget a
     * mapping after 30 s.
     */
    private static final int MAPPING_SECONDS = 20;

    /**
     * The maximum number of members behind a NAT or firewall that are dialled at a time to find out whether they are
     * within reach.
     */
    private static final int MAX_TRIALS = 8;

    private final TransportBase base;
    private final LinkContext context;
    private final EnvironmentWatch environment;
    private final ReachCheck check;
    private final RendezvousPeers rendezvousPeers = new RendezvousPeers(this);
    private int polls;

    OwnReach(TransportBase base, EnvironmentWatch environment) {
        this.base = base;
        this.context = base.context;
        this.environment = environment;
        this.check = new ReachCheck(base.calls, this);
        KnownNode self = context.directory().self();
        check.assume(self.isHidden());
        rendezvousPeers.restore(self.reach().vias(), context.clock().nanos());
    }

    /** Called once a second. */
    void poll() {
        if (context.settings().role() == NodeSettings.Role.BOOTSTRAP) {
            return;
        }
        base.pinger.sweep();
        long now = context.clock().nanos();
        boolean hidden = switch (StoredReach.declared(context.settings())) {
            case AUTO -> check.poll(now);
            case TRUE -> true;
            case FALSE -> false;
        };
        boolean changed = hidden != context.directory().self().isHidden();
        if (!hidden) {
            rendezvousPeers.clear();
        }
        if (context.verifier().reach(hidden ? Reachability.hidden(rendezvousPeers.poll(now)) : Reachability.OPEN)) {
            base.own.renew();
        }
        if (changed) {
            String text = hidden
                    ? "other members cannot connect to this node, so they will ask it to call back"
                    : "other members can connect to this node again";
            context.reporter().happened(new NodeEvent(NodeEvent.Kind.ADDRESS, "", hidden ? "hidden" : "open", text));
        }
        if (hidden) {
            keepMappings();
        }
        if (hidden && !context.view().suitsThousands()) {
            tryHiddenMembers();
        }
        startTrials();
    }

    private void startTrials() {
        // A member that has refused this node can be dialled, and would refuse on a connection of its own too.
        Set<String> refusing =
                base.links.refusals().stream().map(Refusal::address).collect(Collectors.toSet());
        for (KnownNode node : base.reach.failing()) {
            if (!refusing.contains(node.endpoint().toString())) {
                base.reaching.startTrial(
                        node, base.pinger.answersDatagrams(context.directory().local(node.id())));
            }
        }
    }

    /**
     * Dials the untried members behind a NAT or firewall, so that the first stream to one need not wait for the result.
     */
    private void tryHiddenMembers() {
        context.directory().others().stream()
                .filter(node -> base.reach.isUnproven(node) && !base.reach.needsRelay(node.id()))
                .limit(MAX_TRIALS)
                .forEach(node -> base.outbound.sendFrame(context.directory().local(node.id()), LinkFrames.ping(0, 0)));
    }

    /** Sends a datagram to one twentieth of the reachable members, so that their pings keep passing the NAT. */
    private void keepMappings() {
        polls = (polls + 1) % MAPPING_SECONDS;
        for (int local = polls; local < context.directory().size(); local += MAPPING_SECONDS) {
            KnownNode node = context.directory().record(local);
            boolean pings = context.view().pingsAll() || base.links.link(local) != null;
            if (node != null && pings && isOpenMember(node) && base.pinger.answersDatagrams(local)) {
                base.pinger.keepMapping(node);
            }
        }
    }

    private static boolean isOpenMember(KnownNode node) {
        return !node.isHidden() && !node.roster();
    }

    @Override
    public List<ReachCheck.Checker> checkers() {
        List<ReachCheck.Checker> checkers = new ArrayList<>();
        for (LinkConnection link : base.links.links()) {
            KnownNode node = context.directory().record(link.local());
            if (node != null) {
                checkers.add(new ReachCheck.Checker(node.id(), link.crossesNat(), node.isHidden()));
            }
        }
        return checkers;
    }

    @Override
    public List<Endpoint> endpoints() {
        return context.directory().self().endpoints();
    }

    @Override
    public void updateEndpoints() {
        environment.checkAddresses();
    }

    @Override
    public boolean refusedRecently() {
        return base.links.refusedRecently();
    }

    @Override
    public List<RendezvousPeers.Candidate> candidates() {
        List<RendezvousPeers.Candidate> candidates = new ArrayList<>();
        for (KnownNode node : context.directory().others()) {
            int local = context.directory().local(node.id());
            if (isOpenMember(node) && (base.links.link(local) != null || base.pinger.answersDatagrams(local))) {
                boolean relays = (node.carries() & HopConnections.RELAYS) != 0;
                candidates.add(new RendezvousPeers.Candidate(node.id(), relays, base.pinger.roundTripMicros(local)));
            }
        }
        return candidates;
    }

    @Override
    public boolean isOpen(GlobalId member) {
        KnownNode node = context.directory().record(member);
        return node != null && isOpenMember(node);
    }

    @Override
    public boolean isConnected(GlobalId member) {
        return base.links.link(context.directory().local(member)) != null;
    }

    @Override
    public void keepAlive(GlobalId member) {
        int local = context.directory().local(member);
        LinkConnection link = base.links.link(local);
        if (link == null) {
            base.outbound.sendFrame(local, LinkFrames.ping(0, 0));
        } else {
            environment.recheck(link);
        }
    }
}
