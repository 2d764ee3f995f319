package egoist.node.stream.udp;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A table of the UDP flows that a node forwards, where a <em>flow</em> is the traffic between one client address and
 * one service. It groups the flows by the node at their other end, and by service. When the limit on flows is reached,
 * it selects the flow to evict.
 */
final class FlowTable<A extends Association, F extends Flow<A>> {
    static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(120);

    private final Map<A, Group<F>> associations = new LinkedHashMap<>();
    private int size;

    private record Group<F>(Map<Integer, F> byId, Map<Integer, Set<F>> byService) {}

    @Nullable
    F get(A association, int id) {
        Group<F> flows = associations.get(association);
        return flows == null ? null : flows.byId.get(id);
    }

    void add(F flow) {
        Group<F> flows = associations.computeIfAbsent(
                flow.association, key -> new Group<>(new LinkedHashMap<>(), new LinkedHashMap<>()));
        flows.byId.put(flow.id, flow);
        flows.byService
                .computeIfAbsent(flow.service, key -> new LinkedHashSet<>())
                .add(flow);
        size++;
    }

    /** Returns false if the flow was removed before. */
    boolean remove(F flow) {
        Group<F> flows = associations.get(flow.association);
        if (flows == null || !flows.byId.remove(flow.id, flow)) {
            return false;
        }
        flows.byService.computeIfPresent(
                flow.service, (service, set) -> set.remove(flow) && set.isEmpty() ? null : set);
        if (flows.byId.isEmpty()) {
            associations.remove(flow.association);
        }
        size--;
        return true;
    }

    int size() {
        return size;
    }

    boolean hasFlows(A association) {
        return associations.containsKey(association);
    }

    List<F> of(A association) {
        Group<F> flows = associations.get(association);
        return flows == null ? List.of() : List.copyOf(flows.byId.values());
    }

    List<F> all() {
        return associations.values().stream()
                .flatMap(flows -> flows.byId.values().stream())
                .toList();
    }

    /**
     * Returns the flow to end when the table is full: the longest unused one of the busiest service of the busiest
     * association. A flood of DNS queries, each of which is a flow, thus displaces only flows of its own kind.
     */
    F victim() {
        Group<F> busiest = Collections.max(associations.values(), Comparator.comparingInt(flows -> flows.byId.size()));
        Set<F> flows = Collections.max(busiest.byService.values(), Comparator.comparingInt(Set::size));
        return Collections.min(flows, (a, b) -> Long.signum(a.usedNanos - b.usedNanos));
    }
}
