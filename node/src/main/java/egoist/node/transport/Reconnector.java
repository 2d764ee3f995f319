package egoist.node.transport;

import egoist.node.identity.GlobalId;
import egoist.node.transport.internal.frame.FrameLinks;
import egoist.node.transport.internal.member.Callee;
import egoist.node.transport.internal.member.Directory;
import egoist.node.transport.internal.member.KnownNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Dials stored open members while this node is connected to none. One connection is enough, because the handshake
 * exchanges the current records, which are then flooded. Used by one thread.
 *
 * <p>An open node does so only after its start, and then leaves the search to {@link Redialler}. Nobody can dial a hidden
 * node, so that node keeps dialling the members that it was last connected to, however long they are away.
 */
final class Reconnector {
    /** How long all stored members are tried in turn. The peer's join requests go on afterwards. */
    private static final long SEARCH_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final int MAX_FORMER = 3;
    private static final int OTHERS_PER_POLL = 4;

    private final Directory directory;
    private final FrameLinks links;
    private final LongSupplier nanoClock;
    private final Set<GlobalId> dialling = ConcurrentHashMap.newKeySet();
    private final Map<GlobalId, Long> dialledNanos = new HashMap<>();
    /** The open members that this node was last connected to, vias first. */
    private List<GlobalId> former;

    private boolean starting;
    private long connectedNanos;

    Reconnector(Directory directory, FrameLinks links, LongSupplier nanoClock) {
        this.directory = directory;
        this.links = links;
        this.nanoClock = nanoClock;
        this.former = directory.self().reach().vias();
        this.starting = !directory.others().isEmpty();
        this.connectedNanos = nanoClock.getAsLong();
    }

    /** Tries all stored members as after a start, because they may have refused this node for its clock. */
    void searchAgain() {
        starting = true;
        connectedNanos = nanoClock.getAsLong();
    }

    /** Starts the dials that are due. Called once a second. */
    void poll() {
        long now = nanoClock.getAsLong();
        KnownNode self = directory.self();
        List<GlobalId> connected = links.links().stream()
                .map(link -> link.node().id())
                .filter(id -> isOpenMember(directory.record(id)))
                .sorted(Comparator.comparing(id -> !self.reach().vias().contains(id)))
                .toList();
        if (!connected.isEmpty()) {
            // Members often stop one after another, and any of them may be the first to return.
            former = Stream.concat(connected.stream(), former.stream())
                    .distinct()
                    .limit(MAX_FORMER)
                    .toList();
            starting = false;
            connectedNanos = now;
            dialledNanos.clear();
            return;
        }
        List<KnownNode> due = new ArrayList<>(directory.others());
        due.removeIf(node -> !isOpenMember(node) || dialling.contains(node.id()) || idleNanos(node, now) < PAUSE_NANOS);
        if (self.isHidden()) {
            due.stream().filter(node -> former.contains(node.id())).forEach(node -> dial(node, now));
            due.removeIf(node -> former.contains(node.id()));
        }
        if ((starting || self.isHidden()) && now - connectedNanos < SEARCH_NANOS) {
            due.sort(Comparator.comparingLong((KnownNode node) -> idleNanos(node, now))
                    .thenComparingLong(KnownNode::issuedMicros)
                    .reversed());
            due.stream().limit(OTHERS_PER_POLL).forEach(node -> dial(node, now));
        }
    }

    private static boolean isOpenMember(@Nullable KnownNode node) {
        return node != null && !node.isHidden() && !node.roster();
    }

    private long idleNanos(KnownNode node, long now) {
        Long dialled = dialledNanos.get(node.id());
        return dialled == null ? Long.MAX_VALUE : now - dialled;
    }

    private void dial(KnownNode node, long now) {
        dialledNanos.put(node.id(), now);
        dialling.add(node.id());
        if (!links.dial(Callee.of(node), true, link -> dialling.remove(node.id()))) {
            dialling.remove(node.id());
        }
    }
}
