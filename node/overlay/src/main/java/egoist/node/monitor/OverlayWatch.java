package egoist.node.monitor;

import egoist.node.identity.LinkSettings;
import egoist.node.view.NodeEvent;
import egoist.node.view.NodeListener;
import egoist.node.view.NodeView;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Fills the {@link EventFeed} from which a node's HTTP API serves events. It adds the node's own events as they happen.
 * It also compares successive snapshots of the overlay, and adds an event whenever any member has changed its links or
 * its neighbour selection policy. Only one thread may call {@link #look}.
 */
public final class OverlayWatch implements NodeListener {
    private static final Pattern ID = Pattern.compile("[0-9a-f]{32}");

    private final NodeView view;
    private final EventFeed feed;
    private Map<String, Set<String>> wirings = new HashMap<>();
    private volatile Map<String, String> names = Map.of();
    private Map<String, LinkSettings> policies;
    private boolean knewAllLinks = true;
    private volatile @Nullable OverlaySnapshot last;

    public OverlayWatch(NodeView view, EventFeed feed) {
        this.view = view;
        this.feed = feed;
        this.policies = Map.copyOf(view.linkSettings());
        view.listen(this);
    }

    @Override
    public void happened(NodeEvent event) {
        // The first events of a member precede the first snapshot that names it.
        String known = event.kind() == NodeEvent.Kind.CONNECT_FAILED ? nameAt(event.peer()) : view.name(event.peer());
        String name = known.isEmpty() ? name(event.peer()) : known;
        String about = name.isEmpty() ? "" : " " + name;
        String why = event.reason().isEmpty() ? "" : " (" + event.reason() + ")";
        // Some details begin with the member's name, because they are also shown alone.
        String said =
                event.detail().startsWith(name + ": ") ? event.detail().substring(name.length() + 2) : event.detail();
        String detail = said.isEmpty() ? "" : ": " + said;
        String text = event.kind().label() + about + why + detail;
        feed.add(Instant.now(), new NodeEvent(event.kind(), event.peer(), event.reason(), said), name, text);
    }

    /** Returns the name of the member at an address. It is empty if there is none, or if members behind NATs share it. */
    private String nameAt(String address) {
        OverlaySnapshot snapshot = last;
        List<String> found = snapshot == null
                ? List.of()
                : snapshot.vertices().stream()
                        .filter(vertex -> vertex.address().equals(address))
                        .map(OverlaySnapshot.Vertex::name)
                        .distinct()
                        .toList();
        return found.size() == 1 ? found.get(0) : "";
    }

    private String name(String peer) {
        // A peer that is not yet authenticated is identified by its address, which must not be shortened like an id.
        return names.getOrDefault(peer, ID.matcher(peer).matches() ? OverlaySnapshot.brief(peer) : peer);
    }

    /** Adds the changes of policies and links since the previous call to the feed. */
    public void look(OverlaySnapshot snapshot) {
        comparePolicies();
        if (snapshot == last) {
            return;
        }
        Map<String, String> labels = new HashMap<>();
        Map<String, Set<String>> now = new HashMap<>();
        for (int from = 0; from < snapshot.vertices().size(); from++) {
            Set<String> neighbours = new TreeSet<>();
            snapshot.links(from)
                    .forEach(arc ->
                            neighbours.add(snapshot.vertices().get(arc.to()).id()));
            labels.put(snapshot.vertices().get(from).id(), snapshot.label(from));
            if (!neighbours.isEmpty()) {
                now.put(snapshot.vertices().get(from).id(), neighbours);
            }
        }
        // A member that has just been forgotten is still named in the links that it loses.
        Map<String, String> withForgotten = new HashMap<>(names);
        withForgotten.putAll(labels);
        names = withForgotten;
        // With a partial view, other members' links come and go with the requests for them.
        boolean knowsAllLinks = view.knowsAllLinks();
        if (last != null) {
            String self = view.status().id();
            compare(snapshot, now, knewAllLinks && knowsAllLinks ? origin -> true : self::equals);
        }
        knewAllLinks = knowsAllLinks;
        names = labels;
        wirings = now;
        last = snapshot;
    }

    private void comparePolicies() {
        Map<String, LinkSettings> now = Map.copyOf(view.linkSettings());
        now.forEach((id, links) -> {
            LinkSettings before = policies.getOrDefault(id, links);
            if (!before.policy().equals(links.policy()) || before.degree() != links.degree()) {
                String text = name(id) + " now runs " + links.words();
                feed.add(Instant.now(), "policy", id, name(id), text);
            }
        });
        policies = now;
    }

    private void compare(OverlaySnapshot snapshot, Map<String, Set<String>> now, Predicate<String> known) {
        Set<String> origins = new TreeSet<>(wirings.keySet());
        origins.addAll(now.keySet());
        for (String origin : origins) {
            Set<String> before = wirings.getOrDefault(origin, Set.of());
            Set<String> after = now.getOrDefault(origin, Set.of());
            if (known.test(origin) && !before.equals(after)) {
                List<String> gained = difference(after, before);
                List<String> lost = difference(before, after);
                String text = name(origin)
                        + listed(" links to ", gained)
                        + (gained.isEmpty() || lost.isEmpty() ? "" : ",")
                        + listed(isAlive(origin, snapshot) ? " drops " : " has lost its links to ", lost);
                feed.add(Instant.now(), "wiring", origin, name(origin), gained, lost, text);
            }
        }
    }

    private static boolean isAlive(String id, OverlaySnapshot snapshot) {
        int at = snapshot.position(id);
        return at >= 0 && snapshot.vertices().get(at).alive();
    }

    private static List<String> difference(Set<String> of, Set<String> without) {
        return of.stream().filter(id -> !without.contains(id)).toList();
    }

    private String listed(String before, List<String> ids) {
        return ids.isEmpty()
                ? ""
                : before + String.join(", ", ids.stream().map(this::name).toList());
    }
}
