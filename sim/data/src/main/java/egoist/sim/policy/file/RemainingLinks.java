package egoist.sim.policy.file;

import egoist.config.ErrorWording;
import egoist.sim.data.HeapLimit;
import egoist.sim.data.NamePair;
import egoist.sim.data.format.LinkFile;
import egoist.sim.data.format.LinkFile.Ends;
import egoist.sim.input.DataException;
import egoist.sim.network.NameMatch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The links of an overlay that remain without the nodes that the network leaves out or lacks. A node without a place
 * still joins its neighbours, which get a direct link, as when the same map is the network. A connection through any
 * other such node is cut, so each policy would get credit for making it again.
 */
final class RemainingLinks {
    private final LinkEnds ends;
    private final boolean bothWays;
    private final List<Ends> links = new ArrayList<>();
    private final Set<String> skipped = new HashSet<>();
    private final Set<NamePair> linked = new HashSet<>();

    /** The links that leave each node. */
    private final Map<String, List<Ends>> leaving = new LinkedHashMap<>();

    private final int joined;

    /** @param bothWays whether each link also leads from its second end to its first */
    RemainingLinks(List<Ends> all, LinkEnds ends, boolean bothWays) {
        this.ends = ends;
        this.bothWays = bothWays;
        all.stream()
                .flatMap(link -> Stream.of(link.from(), link.to()))
                .distinct()
                .filter(ends::skips)
                .forEach(skipped::add);
        all.stream()
                .filter(link -> !skipped.contains(link.from()) && !skipped.contains(link.to()))
                .forEach(links::add);
        int direct = links.size();
        if (!skipped.isEmpty()) {
            all.stream().flatMap(this::directions).forEach(link -> {
                leaving.computeIfAbsent(link.from(), any -> new ArrayList<>()).add(link);
                linked.add(new NamePair(link.from(), link.to()));
            });
            List<String> junctions = skipped.stream().filter(ends::isJunction).toList();
            missingVia(Set.copyOf(junctions)::contains).forEach(this::join);
        }
        this.joined = links.size() - direct;
    }

    private Stream<Ends> directions(Ends link) {
        return bothWays
                ? Stream.of(link, new Ends(link.place(), link.to(), link.from(), link.bothWays()))
                : Stream.of(link);
    }

    private void join(Ends link) {
        HeapLimit.require(ends.match().file(), LinkFile.BYTES_PER_LINK * links.size());
        if (!linked.contains(new NamePair(link.from(), link.to()))) {
            links.add(link);
            directions(link).forEach(way -> linked.add(new NamePair(way.from(), way.to())));
        }
    }

    /** Returns a link for each path between two remaining nodes that passes only these relays, unless they have one. */
    private Stream<Ends> missingVia(Predicate<String> isRelay) {
        return leaving.keySet().stream()
                .filter(from -> !skipped.contains(from))
                .flatMap(from -> reached(from, isRelay).stream())
                .filter(link -> !skipped.contains(link.to()) && !linked.contains(new NamePair(link.from(), link.to())));
    }

    private Set<Ends> reached(String from, Predicate<String> isRelay) {
        Set<String> seen = new HashSet<>(Set.of(from));
        Set<Ends> reached = new LinkedHashSet<>();
        Deque<Ends> pending = new ArrayDeque<>(leaving.getOrDefault(from, List.of()));
        for (Ends link = pending.poll(); link != null; link = pending.poll()) {
            if (seen.add(link.to())) {
                reached.add(new Ends(link.place(), from, link.to(), link.bothWays()));
                pending.addAll(isRelay.test(link.to()) ? leaving.getOrDefault(link.to(), List.of()) : List.of());
            }
        }
        return reached;
    }

    List<Ends> links() {
        return links;
    }

    /** Describes the first connection that is cut. */
    private Optional<String> cut() {
        return missingVia(skipped::contains)
                .findFirst()
                .map(link -> "the connection from '" + ErrorWording.excerpt(link.from()) + "' to '"
                        + ErrorWording.excerpt(link.to()) + "'");
    }

    void requireNoneCut() {
        cut().ifPresent(connection -> {
            List<String> relays = skipped.stream()
                    .filter(name -> !ends.isJunction(name))
                    .sorted()
                    .toList();
            throw DataException.in(
                    ends.match().file(),
                    "the network leaves out " + ErrorWording.list(relays, 5) + ", which cuts " + connection
                            + "; add the missing delays, set 'network.latency.coverage: 0' to keep nodes with few delays, or set 'assign: "
                            + NameMatch.BY_NAME + "' to study the remaining links");
        });
    }

    /** Says how the remaining links differ from those of the file. */
    List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (joined > 0) {
            notes.add(joined + " of the " + links.size() + " links replace a path through nodes without a place");
        }
        cut().ifPresent(connection -> notes.add("this cuts at least " + connection));
        return notes;
    }
}
