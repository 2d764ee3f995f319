package egoist.node;

import egoist.node.identity.GlobalId;
import egoist.node.transport.NodeTransport;
import egoist.node.transport.Reach;
import egoist.node.view.Announced;
import egoist.node.view.Link;
import egoist.node.view.Member;
import egoist.protocol.NodePeer;
import egoist.protocol.PeerConfig;
import egoist.protocol.PeerStatus;
import egoist.protocol.message.Announcement;
import egoist.protocol.message.Leaving;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * An immutable copy of a node's state at one moment: the members that it knows, its links, and its link-state database.
 * Only one thread may access the protocol code. That thread creates the snapshots, so that all other threads, such as
 * those of the HTTP API, can read the state without locking.
 *
 * <p>A snapshot identifies nodes by their overlay-wide ids ({@link GlobalId}), not by the small integers that the
 * protocol code uses.
 *
 * @param peer the status of the protocol state machine
 * @param members all known members, this node first
 * @param links the outgoing links, then the incoming links
 * @param database the latest link-state announcement of each node
 * @param hasAllLinks whether the database has the links of the other members, as it always does with a full view
 * @param ringLinks the number of announced links that serve only to keep the overlay connected
 * @param notReady the reason why the node is not ready, or empty
 */
record NodeSnapshot(
        PeerStatus peer,
        List<Member> members,
        List<Link> links,
        List<Announced> database,
        boolean hasAllLinks,
        int ringLinks,
        String notReady) {
    private static final int[] NONE = {};
    private static final int MAX_REFUSALS = 3;

    /** Creates the snapshot of a bootstrap node, which knows members but has no links. */
    static NodeSnapshot ofRoster(int[] present, NodeTransport transport, NodeSettings settings) {
        PeerStatus.Counts counts = new PeerStatus.Counts(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
        PeerStatus status = new PeerStatus(
                0, PeerStatus.Phase.MEMBER, Wiring.EMPTY, Wiring.EMPTY, NONE, NONE, present, 0, 0, 0, 0, 1, 0, counts);
        List<Member> members = new ArrayList<>();
        members.add(self(transport, settings));
        for (int id : present) {
            members.add(member(id, transport, Member.State.ALIVE, -1));
        }
        return new NodeSnapshot(status, members, List.of(), List.of(), true, 0, "");
    }

    /**
     * Creates the snapshot of an ordinary node.
     *
     * @param excluded tests whether the operator has excluded the node with a local id
     */
    static NodeSnapshot of(
            NodePeer peer,
            NodeTransport transport,
            NodeSettings settings,
            PeerConfig config,
            IntPredicate excluded,
            Readiness readiness,
            long nowMicros) {
        PeerStatus status =
                peer.fullView().map(NodePeer.FullView::statusWithDisputed).orElseGet(peer::status);
        return new NodeSnapshot(
                status,
                members(peer, status, transport, settings),
                links(status, transport),
                database(peer, status, transport),
                peer.linksFetched(),
                ringLinks(peer),
                notReady(config, peer, status, transport, excluded, readiness, nowMicros));
    }

    private static String notReady(
            PeerConfig config,
            NodePeer peer,
            PeerStatus status,
            NodeTransport transport,
            IntPredicate excluded,
            Readiness readiness,
            long nowMicros) {
        int others = 0;
        int linkable = 0;
        // peer.status() omits members that are announced but answer no ping. They are no candidates for links.
        for (int id : peer.status().members()) {
            boolean distant = peer.fullView().filter(full -> full.distant(id)).isPresent();
            if (id != status.id() && !transport.denies(id) && !distant) {
                others++;
                linkable += excluded.test(id) ? 0 : 1;
            }
        }
        String why = readiness.judge(status, others, linkable, config, nowMicros);
        String refusals = why.isEmpty()
                ? ""
                : transport.refusalTexts().stream()
                        .limit(MAX_REFUSALS)
                        .map(text -> "; " + text)
                        .distinct()
                        .collect(Collectors.joining());
        return why + refusals;
    }

    private static Member self(NodeTransport transport, NodeSettings settings) {
        return new Member(
                settings.credentials().identity().id().toString(),
                settings.credentials().identity().name(),
                transport.endpoint().toString(),
                Member.State.ALIVE,
                true,
                0,
                0,
                "none",
                transport.reach().isHidden(transport.global(0)),
                vias(0, transport),
                Member.Reach.DIRECT,
                transport.reach().version(transport.global(0)));
    }

    private static List<String> vias(int id, NodeTransport transport) {
        return transport.reach().vias(transport.global(id)).stream()
                .map(GlobalId::toString)
                .toList();
    }

    /** Returns how a member can be reached. Whether a needed relay exists is known only to the streams component. */
    private static Member.Reach reach(GlobalId id, Reach reach) {
        if (reach.isApart(id)) {
            return Member.Reach.BY_RELAY;
        }
        return reach.callsBack(id) ? Member.Reach.CALLS_BACK : Member.Reach.DIRECT;
    }

    private static Member member(int id, NodeTransport transport, Member.State state, long cost) {
        GlobalId global = transport.global(id);
        boolean hidden = transport.reach().isHidden(global);
        NodeTransport.@Nullable Card card = transport.card(id);
        boolean denied = state == Member.State.ALIVE && transport.denies(id);
        Member.Reach reach =
                hidden || state == Member.State.ALIVE ? reach(global, transport.reach()) : Member.Reach.DIRECT;
        // A measurement between nodes that cannot connect describes a route that links and streams cannot use.
        boolean connects = reach == Member.Reach.DIRECT || reach == Member.Reach.CALLS_BACK;
        // With a partial view, no further ping would replace the last round trip to a member that is gone.
        boolean measured =
                connects && (state == Member.State.ALIVE || transport.view().pingsAll());
        return new Member(
                transport.text(id),
                card == null ? "" : card.name(),
                card == null ? "" : card.endpoint().toString(),
                denied ? Member.State.DENIED : state,
                false,
                cost,
                measured ? transport.roundTripMicros(id) : -1,
                measured ? transport.probedBy(id) : "none",
                hidden,
                hidden ? vias(id, transport) : List.of(),
                reach,
                transport.reach().version(global));
    }

    private static List<Member> members(
            NodePeer peer, PeerStatus status, NodeTransport transport, NodeSettings settings) {
        List<Member> members = new ArrayList<>();
        members.add(self(transport, settings));

        BitSet alive = new BitSet();
        for (int id : status.members()) {
            alive.set(id);
            if (id != status.id()) {
                members.add(member(id, transport, Member.State.ALIVE, peer.linkCost(id)));
            }
        }
        for (int id = 1; id < peer.ids(); id++) {
            Announcement announcement = peer.announcement(id);
            if (announcement != null && !alive.get(id)) {
                Member.State state = announcement.departed() ? Member.State.LEFT : Member.State.FAILED;
                members.add(member(id, transport, state, -1));
            }
        }
        return List.copyOf(members);
    }

    private static List<Link> links(PeerStatus status, NodeTransport transport) {
        List<Link> links = new ArrayList<>();
        for (int i = 0; i < status.wiring().size(); i++) {
            String to = transport.text(status.wiring().neighbour(i));
            links.add(new Link(to, true, status.wiring().donated(i), status.linkCosts()[i]));
        }
        for (int from : status.inLinks()) {
            links.add(new Link(transport.text(from), false, false, -1));
        }
        return List.copyOf(links);
    }

    private static int ringLinks(NodePeer peer) {
        return (int) IntStream.range(0, peer.ids())
                .mapToObj(peer::announcement)
                .filter(Objects::nonNull)
                .mapToLong(links -> IntStream.range(0, links.degree())
                        .filter(links::donated)
                        .count())
                .sum();
    }

    private static List<Announced> database(NodePeer peer, PeerStatus status, NodeTransport transport) {
        List<Announced> all = new ArrayList<>();
        Overlay counted = peer.countedLinks(status.members());
        for (int id = 0; id < peer.ids(); id++) {
            Announcement announcement = peer.announcement(id);
            if (announcement == null || announcement.departed()) {
                continue;
            }
            List<Announced.Target> targets = new ArrayList<>();
            for (int i = 0; i < announcement.degree(); i++) {
                String to = transport.text(announcement.neighbour(i));
                int worth = id < counted.peers() ? counted.cost(id, announcement.neighbour(i)) : PathAlgebra.NO_LINK;
                targets.add(new Announced.Target(to, announcement.cost(i), worth));
            }
            String origin = transport.text(id);
            all.add(new Announced(
                    origin, announcement.epoch(), announcement.sequence(), announcement.leaving(), targets));
        }
        return List.copyOf(all);
    }

    /** Returns this snapshot with another reason why the node is not ready, unless that reason is empty. */
    NodeSnapshot blockedBy(String reason) {
        return reason.isEmpty()
                ? this
                : new NodeSnapshot(peer, members, links, database, hasAllLinks, ringLinks, reason);
    }

    /** Returns the name of the node with that global id, or an empty string if it is unknown. */
    String name(String id) {
        return members.stream()
                .filter(member -> member.id().equals(id))
                .map(Member::name)
                .findFirst()
                .orElse("");
    }

    /** Returns the global ids of the live members other than this node. */
    Set<String> alive() {
        Set<String> alive = new TreeSet<>();
        for (Member member : members) {
            if (!member.self() && member.state() == Member.State.ALIVE) {
                alive.add(member.id());
            }
        }
        return alive;
    }

    /**
     * Returns the global ids of the outgoing neighbours if {@code out} is true, otherwise those of the incoming
     * neighbours.
     */
    Set<String> ends(boolean out) {
        Set<String> ends = new TreeSet<>();
        for (Link link : links) {
            if (link.out() == out) {
                ends.add(link.peer());
            }
        }
        return ends;
    }

    /** Returns the global ids of the members that have left, or are draining in order to leave. */
    Set<String> left() {
        Set<String> left = new HashSet<>();
        members.stream().filter(one -> one.state() == Member.State.LEFT).forEach(one -> left.add(one.id()));
        database.stream().filter(one -> one.leaving() == Leaving.DRAINS).forEach(one -> left.add(one.origin()));
        return left;
    }

    /** Returns whether this node is leaving or has left. */
    boolean isLeaving() {
        return peer.phase() == PeerStatus.Phase.LEAVING || peer.phase() == PeerStatus.Phase.GONE;
    }

    /** Returns whether a member has announced its departure or its restart. */
    boolean isLeaving(String id) {
        return leaving().contains(id);
    }

    /** Returns the members that have announced their departure or their restart. */
    Set<String> leaving() {
        Set<String> leaving = left();
        leaving.addAll(restarting());
        return leaving;
    }

    private List<String> restarting() {
        return database.stream()
                .filter(one -> one.leaving() == Leaving.RESTARTS)
                .map(Announced::origin)
                .toList();
    }

    /**
     * Returns the members that this node's published messages can reach, by crossing links in either direction. Also
     * returns the members that are restarting, and therefore need no path.
     */
    Set<String> withPath() {
        Set<String> alive = alive();
        Map<String, List<String>> neighbours = new HashMap<>();
        // This node's own announcement is outdated while it has no neighbour, so only its open links count.
        for (Announced origin : database) {
            for (Announced.Target link :
                    alive.contains(origin.origin()) ? origin.links() : List.<Announced.Target>of()) {
                // A link to a member that answers no ping is not counted for paths, but would end if it carried
                // nothing.
                boolean silent = !alive.contains(link.peer());
                if (silent || link.counted() != PathAlgebra.NO_LINK) {
                    neighbours
                            .computeIfAbsent(origin.origin(), id -> new ArrayList<>())
                            .add(link.peer());
                    if (!silent) {
                        neighbours
                                .computeIfAbsent(link.peer(), id -> new ArrayList<>())
                                .add(origin.origin());
                    }
                }
            }
        }
        Set<String> reached = ends(true);
        reached.addAll(ends(false));
        Deque<String> queue = new ArrayDeque<>(reached);
        while (!queue.isEmpty()) {
            neighbours.getOrDefault(queue.remove(), List.of()).stream()
                    .filter(reached::add)
                    .forEach(queue::add);
        }
        restarting().stream().filter(alive::contains).forEach(reached::add);
        reached.remove(members.get(0).id());
        return reached;
    }
}
