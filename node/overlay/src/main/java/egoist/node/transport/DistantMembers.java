package egoist.node.transport;

import egoist.node.identity.GlobalId;
import egoist.node.transport.frame.FrameLink;
import egoist.node.transport.frame.FrameLinks;
import egoist.node.transport.frame.LinkFrames;
import egoist.node.transport.member.Directory;
import egoist.node.transport.member.KnownNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds paths through the overlay to the members that this node cannot connect to directly. The paths carry only
 * control traffic, so even a member that does not relay application data may be a hop on them. Thread-safe.
 *
 * <p>Every member publishes a signed record of its addresses and keys. To keep the records of these distant members up
 * to date, this node asks the first hop of each path for newer versions every 15 s.
 */
final class DistantMembers {
    /**
     * How long a path is used without a new search. The path on which a frame has arrived is also used for the reply.
     */
    private static final long PATH_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final Directory directory;
    private final FrameLinks links;
    private final Predicate<KnownNode> isOutOfReach;
    private final LongSupplier nanoClock;
    private final Map<GlobalId, Path> paths = new ConcurrentHashMap<>();
    private volatile BiFunction<GlobalId, Predicate<GlobalId>, List<GlobalId>> search = (member, usable) -> List.of();
    private volatile Supplier<Map<GlobalId, GlobalId>> firstRelays = Map::of;
    private volatile long refreshedNanos;

    private record Path(List<GlobalId> relays, long foundNanos) {}

    /** @param isOutOfReach whether a new connection to a member is unlikely to open */
    DistantMembers(Directory directory, FrameLinks links, Predicate<KnownNode> isOutOfReach, LongSupplier nanoClock) {
        this.directory = directory;
        this.links = links;
        this.isOutOfReach = isOutOfReach;
        this.nanoClock = nanoClock;
        this.refreshedNanos = nanoClock.getAsLong();
    }

    /** Sets the searches that {@link NodeTransport#searchPathsWith} describes. */
    void searchWith(
            BiFunction<GlobalId, Predicate<GlobalId>, List<GlobalId>> relays, Supplier<Map<GlobalId, GlobalId>> first) {
        search = relays;
        firstRelays = first;
    }

    /** Returns the relays for a frame to a member; empty if the frame should take a connection of its own. */
    List<GlobalId> relaysTo(@Nullable KnownNode node) {
        if (node == null || isConnected(node)) {
            return List.of();
        }
        long now = nanoClock.getAsLong();
        Path path = paths.get(node.id());
        if (path == null || now - path.foundNanos >= PATH_NANOS) {
            if (!isOutOfReach.test(node)) {
                return List.of();
            }
            path = new Path(search.apply(node.id(), this::isMember), now);
            paths.put(node.id(), path);
        }
        return path.relays;
    }

    /** Notes the relays that lead back to the sender of a frame. This node may not know yet that it cannot connect to it. */
    void heard(GlobalId sender, List<GlobalId> relays) {
        paths.put(sender, new Path(relays, nanoClock.getAsLong()));
    }

    /**
     * Asks the next member on each path for later records. A new record is flooded once, and otherwise follows its owner's pings,
     * so a distant member that was cut off for a moment would never get it. Called once a second.
     */
    void poll() {
        long now = nanoClock.getAsLong();
        paths.values().removeIf(path -> now - path.foundNanos >= PATH_NANOS);
        if (now - refreshedNanos < REFRESH_NANOS) {
            return;
        }
        refreshedNanos = now;
        List<KnownNode> distant = directory.others().stream()
                .filter(node -> !isConnected(node) && isOutOfReach.test(node))
                .toList();
        Map<GlobalId, GlobalId> first = distant.isEmpty() ? Map.of() : firstRelays.get();
        Map<GlobalId, List<KnownNode>> behind = new HashMap<>();
        for (KnownNode node : distant) {
            GlobalId next = first.get(node.id());
            if (next != null && isMember(next)) {
                behind.computeIfAbsent(next, key -> new ArrayList<>()).add(node);
            }
        }
        behind.forEach((next, nodes) -> {
            FrameLink link = links.link(directory.local(next));
            if (link != null) {
                link.send(LinkFrames.requestLater(nodes));
            }
        });
    }

    private boolean isConnected(KnownNode node) {
        return links.link(directory.local(node.id())) != null;
    }

    private boolean isMember(GlobalId member) {
        KnownNode node = directory.record(member);
        return node != null && !node.roster();
    }
}
