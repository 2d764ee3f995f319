package egoist.sim.network;

import egoist.config.Nearest;
import egoist.sim.input.Node;
import egoist.sim.input.NumberMeaning;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the simulated peers to which a name or number in a user's scenario or data file refers. The class is
 * thread-safe.
 *
 * <p>If the simulated network is built from measurements between real hosts, each peer is placed on one of those hosts.
 * (In a table of peers, each peer is a host of its own, and may be on a larger {@linkplain Place#site site}.)
 * A name then refers to all peers on the host with that name, id or {@linkplain OtherNames other name}. A number normally refers to a
 * host too: the host whose name or id is that number, or else the host at that position in the measurements. In some
 * cases a number is read as a peer id instead, for example if no such host exists; {@link #meaning} has the exact rule.
 * In a generated network, a number is a peer id. {@link NameMatch} decides whether a whole file is about these hosts.
 */
public final class PeerResolver {
    private static final Pattern NUMBER = Pattern.compile("0*(\\d{1,9})(?:\\.0+)?");
    private static final String GROUP = "group ";
    private static final int MAX_LISTED = 3;
    private static final int[] NOBODY = {};

    private final int count;
    private final IntUnaryOperator rows;
    private final IntFunction<Place> places;
    private final Nodes nodes;
    private final Map<String, Supplier<BitSet>> groups = new LinkedHashMap<>();
    private @Nullable PeerResolver machines;
    private @Nullable Index index;
    private @Nullable OtherNames otherNames;

    /** The lookup tables, which most scenarios never need. */
    private final class Index {
        final Set<String> names = new HashSet<>();
        /** The names of the nodes as the network's data spell them. */
        final Set<String> spellings;

        final Map<String, List<Integer>> byName = new HashMap<>();
        final Map<Integer, List<Integer>> byRow = new HashMap<>();

        /** The rows of a graph's nodes by their ids, if those are numbers. */
        final Map<Integer, Integer> rowsById = new HashMap<>();

        /** The labels that several nodes of a graph have. */
        final Set<String> sharedLabels = new HashSet<>();

        /** The names and ids of the nodes that no seed may use. */
        final Set<String> leftOut = new HashSet<>();

        /** Those of them through which paths pass. */
        final Set<String> junctions = new HashSet<>();

        final boolean numbered;
        final boolean sampled;

        Index() {
            Map<String, String> keys = new HashMap<>();
            nodes.places().forEach(place -> names.add(keys.computeIfAbsent(place.name(), PeerResolver::key)));
            boolean inOrder = true;
            for (int peer = 0; peer < count; peer++) {
                String key = keys.computeIfAbsent(place(peer).name(), PeerResolver::key);
                if (!key.isEmpty()) {
                    byName.computeIfAbsent(key, any -> new ArrayList<>()).add(peer);
                }
                if (nodes.measured()) {
                    byRow.computeIfAbsent(row(peer), any -> new ArrayList<>(1)).add(peer);
                }
                inOrder &= row(peer) == peer;
            }
            spellings = keys.keySet();
            names.addAll(byName.keySet());
            names.remove("");
            numbered = !names.isEmpty() && names.stream().allMatch(name -> number(name) >= 0);
            sampled = nodes.sampled() && !inOrder;
            for (int row = 0; row < nodes.declared().size(); row++) {
                add(nodes.declared().get(row), row);
            }
            addSites();
        }

        /** Lets the name of a site stand for the peers on it, unless it is a number or the name of a peer. */
        private void addSites() {
            Map<String, List<Integer>> bySite = IntStream.range(0, count)
                    .filter(peer -> !place(peer).site().isEmpty())
                    .boxed()
                    .collect(
                            Collectors.groupingBy(peer -> place(peer).site(), LinkedHashMap::new, Collectors.toList()));
            bySite.forEach((site, peers) -> {
                if (number(site) < 0 && names.add(key(site))) {
                    byName.put(key(site), peers);
                }
            });
        }

        /** Adds a node's id, unless it could be mistaken for the name of a node. */
        private void add(Node node, int row) {
            String id = key(node.id());
            if (number(id) >= 0) {
                if (!numbered) {
                    rowsById.put(number(id), row);
                }
            } else if (!id.isEmpty() && names.add(id)) {
                byName.put(id, byRow.getOrDefault(row, List.of()));
            }
            if (!node.label().equals(node.name())) {
                sharedLabels.add(key(node.label()));
            }
            if (row >= nodes.places().size() && !node.name().isEmpty()) {
                names.add(key(node.name()));
            }
            if (row >= nodes.places().size() || nodes.leftOut().contains(row)) {
                leftOut.addAll(
                        List.of(key(node.name()), id.isEmpty() && node.name().isEmpty() ? "" + row : id));
                if (node.junction()) {
                    junctions.addAll(List.of(key(node.name()), id));
                }
            }
        }
    }

    private PeerResolver(int count, IntUnaryOperator rows, IntFunction<Place> places, Nodes nodes) {
        this.count = count;
        this.rows = rows;
        this.places = places;
        this.nodes = nodes;
    }

    /**
     * Returns the resolver for the first {@code peers} peers of a placement. The remaining peers are those that join
     * later.
     */
    public static PeerResolver of(Placement placement, int peers) {
        Nodes all = placement instanceof Nodes.Source source ? source.nodes() : Nodes.NONE;
        return new PeerResolver(
                peers,
                placement::row,
                placement::place,
                new Nodes(
                        all.places(),
                        all.measured(),
                        all.sampled() || peers < placement.peers(),
                        all.declared(),
                        all.leftOut()));
    }

    /** Returns the resolver for peers of which only the places are known. */
    public static PeerResolver of(int peers, IntFunction<Place> places) {
        return new PeerResolver(peers, peer -> peer, places, Nodes.NONE);
    }

    /**
     * Returns the resolver for a network that has one peer on each of these places, in order.
     *
     * @param declared as in {@link Nodes}
     */
    public static PeerResolver of(List<Place> places, List<Node> declared) {
        return new PeerResolver(
                places.size(), peer -> peer, places::get, new Nodes(places, true, false, declared, Set.of()));
    }

    /** Returns a resolver that also knows groups, given their names and the peers of each. */
    public PeerResolver withGroups(List<String> names, Function<String, BitSet> members) {
        PeerResolver grouped = new PeerResolver(count, rows, places, nodes);
        names.forEach(name -> grouped.groups.put(name, () -> members.apply(name)));
        return grouped;
    }

    /**
     * Returns a resolver that also knows which machine of a real overlay each peer represents.
     *
     * @param ofPeers the machine of each peer, without a name if it represents none
     */
    public PeerResolver withMachines(List<Node> ofPeers) {
        PeerResolver crawled = new PeerResolver(count, rows, places, nodes);
        crawled.machines =
                of(ofPeers.stream().map(node -> Place.named(node.name())).toList(), ofPeers);
        return crawled;
    }

    /** Returns the resolver that finds peers by the names given to {@link #withMachines}. */
    public Optional<PeerResolver> machines() {
        return Optional.ofNullable(machines);
    }

    /** Returns the group that an entry names. Nodes and regions take precedence, unless it is written {@code group NAME}. */
    public Optional<Supplier<BitSet>> group(String entry) {
        String name = entry.startsWith(GROUP) ? entry.substring(GROUP.length()).strip() : entry;
        return Optional.ofNullable(groups.get(name)).filter(group -> !isName(entry) && !isRegion(entry));
    }

    /** Returns the form in which names are compared. Letter case, spacing and the spelling of a number do not count. */
    public static String key(String name) {
        String key = Node.key(name);
        Matcher number = NUMBER.matcher(key);
        return number.matches() ? number.group(1) : key;
    }

    /** Returns the whole number that a text holds, or -1. */
    public static int number(String text) {
        Matcher number = NUMBER.matcher(text.strip());
        return number.matches() ? Integer.parseInt(number.group(1)) : -1;
    }

    private synchronized Index index() {
        Index known = index;
        if (known == null) {
            known = new Index();
            index = known;
        }
        return known;
    }

    private synchronized OtherNames otherNames() {
        OtherNames known = otherNames;
        if (known == null) {
            known = new OtherNames(nodes.declared());
            otherNames = known;
        }
        return known;
    }

    /** Replaces a further name of a node by its usual one. */
    private String usual(String name) {
        return number(name) >= 0 || isName(name)
                ? name
                : otherNames().find(name).map(Node::name).orElse(name);
    }

    /** Returns the number of peers. */
    public int count() {
        return count;
    }

    public int row(int peer) {
        return rows.applyAsInt(peer);
    }

    public Place place(int peer) {
        return places.apply(peer);
    }

    public Nodes nodes() {
        return nodes;
    }

    /** Returns whether the network is measured, and the same nodes have one peer each with every seed. */
    public boolean isOneToOne() {
        return nodes.measured() && !index().sampled;
    }

    /** Returns whether a node has this name, even if no peer is placed on it. */
    public boolean isName(String name) {
        return index().names.contains(key(name));
    }

    /** Returns whether the network is measured and its data name the nodes. */
    public boolean hasNames() {
        return nodes.measured() && !index().names.isEmpty();
    }

    /** Returns whether this is any name of a node, or its id. Rows and peer ids do not count. */
    public boolean isNameOrId(String name) {
        return isName(usual(name)) || index().rowsById.containsKey(number(name));
    }

    /** Returns whether several nodes have this label, which therefore finds none of them. */
    boolean isSharedLabel(String name) {
        return index().sharedLabels.contains(key(name)) || otherNames().isShared(name);
    }

    /** Returns whether a name or number means a node that the network leaves out, such as one on an island. */
    boolean isLeftOut(String name, NumberMeaning numbers) {
        return index().leftOut.contains(key(usual(name))) && peers(name, numbers).length == 0;
    }

    /** Returns whether a node that is left out is a {@linkplain Node#junction junction}. */
    boolean isJunction(String name) {
        return index().junctions.contains(key(usual(name)));
    }

    /** Returns whether a name or number means a node or a peer that exists, even if no peer is placed on that node. */
    public boolean exists(String name, NumberMeaning numbers) {
        int number = number(name);
        boolean id = numbers == NumberMeaning.PEERS && number >= 0;
        return id ? number < count : (isName(usual(name)) || rowOf(number) >= 0);
    }

    /** Returns the row that a number which is no name stands for, or -1. */
    private int rowOf(int number) {
        Map<Integer, Integer> byId = index().rowsById;
        return byId.isEmpty() ? (isRow(number) ? number : -1) : byId.getOrDefault(number, -1);
    }

    private boolean isRow(int number) {
        return nodes.measured()
                ? number >= 0
                        && number < nodes.places().size()
                        && number(nodes.places().get(number).name()) < 0
                : number >= 0 && number < count && number(place(number).name()) < 0;
    }

    /**
     * Returns the ids of the peers that a name or number means, ascending. Among nodes whose names differ only in
     * spelling, such as {@code a} and {@code A}, the one that is spelt exactly so is meant.
     */
    public int[] peers(String given, NumberMeaning numbers) {
        String name = usual(given);
        int[] alike = alike(name, numbers);
        return (numbers == NumberMeaning.PEERS && number(name) >= 0)
                        || !index().spellings.contains(name)
                ? alike
                : IntStream.of(alike)
                        .filter(peer -> place(peer).name().equals(name))
                        .toArray();
    }

    private int[] alike(String name, NumberMeaning numbers) {
        int number = number(name);
        if (numbers == NumberMeaning.PEERS && number >= 0) {
            return number < count ? new int[] {number} : NOBODY;
        }
        if (isName(name)) {
            return ids(index().byName.get(key(name)));
        }
        int row = rowOf(number);
        return row < 0 ? NOBODY : nodes.measured() ? ids(index().byRow.get(row)) : new int[] {row};
    }

    private static int[] ids(@Nullable List<Integer> peers) {
        return peers == null
                ? NOBODY
                : peers.stream().mapToInt(Integer::intValue).toArray();
    }

    /** Returns the region of each peer, or an empty text if its location is unknown. */
    public List<String> regions() {
        // Many peers share a place, and finding its region takes a search through all cities.
        Map<Place, String> known = new HashMap<>();
        return IntStream.range(0, count)
                .mapToObj(peer -> known.computeIfAbsent(place(peer).atSite(), Place::region))
                .toList();
    }

    /** Says how many of the peers are in no region and names some of their nodes; empty if all are in one. */
    public Optional<String> unlocated(String plural) {
        List<String> regions = regions();
        List<String> names = IntStream.range(0, count)
                .filter(peer -> regions.get(peer).isEmpty())
                .mapToObj(peer -> place(peer).name())
                .toList();
        List<String> known = names.stream()
                .filter(name -> !name.isEmpty())
                .distinct()
                .sorted()
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(names.size() + " of " + count + " " + plural + " have no known location"
                        + (known.isEmpty() ? "" : " " + some(known)));
    }

    /** Returns the first few names for a message, in parentheses. */
    public static String some(List<String> names) {
        return names.stream()
                .limit(MAX_LISTED)
                .map(name -> "'" + name + "'")
                .collect(Collectors.joining(", ", "(", names.size() > MAX_LISTED ? ", ...)" : ")"));
    }

    /** Returns whether a name is that of a region. */
    public static boolean isRegion(String name) {
        return Place.REGIONS.contains(key(name));
    }

    /**
     * Returns for each peer the index of the name that stands for its node, or -1. A number takes precedence over a
     * name, and a name over a region.
     *
     * @param regions whether the name of a region stands for the nodes in it
     */
    public int[] entries(List<String> names, NumberMeaning meaning, boolean regions) {
        int[] entries = new int[count];
        Arrays.fill(entries, -1);
        List<String> keys = names.stream().map(PeerResolver::key).toList();
        if (regions && keys.stream().anyMatch(Place.REGIONS::contains)) {
            Map<String, Integer> ofRegion = new HashMap<>();
            Place.REGIONS.forEach(region -> ofRegion.put(region, keys.indexOf(region)));
            List<String> own = regions();
            Arrays.setAll(entries, peer -> ofRegion.getOrDefault(own.get(peer), -1));
        }
        for (boolean numbers : new boolean[] {false, true}) {
            for (int entry = 0; entry < keys.size(); entry++) {
                if (numbers == (number(keys.get(entry)) >= 0)) {
                    for (int peer : peers(names.get(entry), meaning)) {
                        entries[peer] = entry;
                    }
                }
            }
        }
        return entries;
    }

    /**
     * Decides what the numbers in a list of peers stand for. The result is the same for every seed.
     *
     * @param each whether each number must stand for exactly one peer
     */
    public NumberMeaning meaning(Collection<String> names, boolean each) {
        List<String> numbers = numbers(names);
        boolean placed =
                isOneToOne() && numbers.stream().allMatch(number -> peers(number, NumberMeaning.NODES).length == 1);
        if (numbers.isEmpty() || placed) {
            return NumberMeaning.NODES;
        }
        if (!numbers.stream().allMatch(this::isName)) {
            return areIds(numbers) || !(isOneToOne() || index().numbered) ? NumberMeaning.PEERS : NumberMeaning.NODES;
        }
        return each && areIds(numbers) ? NumberMeaning.PEERS : NumberMeaning.NODES;
    }

    private static List<String> numbers(Collection<String> names) {
        return names.stream().filter(name -> number(name) >= 0).toList();
    }

    private boolean areIds(List<String> numbers) {
        return numbers.stream().allMatch(number -> number(number) < count);
    }

    /**
     * Says what the numbers in a list were taken for, if they could also stand for other peers. The text continues the
     * words "the numbers in the list".
     */
    public Optional<String> ambiguity(Collection<String> names, NumberMeaning meaning) {
        List<String> numbers = numbers(names);
        if (!areIds(numbers)
                || numbers.stream()
                        .allMatch(number -> Arrays.equals(
                                peers(number, NumberMeaning.NODES), peers(number, NumberMeaning.PEERS)))) {
            return Optional.empty();
        }
        String nodes = index().numbered
                ? "the names of nodes"
                : !index().rowsById.isEmpty() ? "the ids of nodes" : "rows of the network's data (from 0)";
        return Optional.of(
                meaning == NumberMeaning.PEERS
                        ? "are read as peer ids, not as " + nodes + "; peers.csv shows where each seed places an id"
                        : "are read as " + nodes + ", not as peer ids");
    }

    /** Returns what a file calls a peer's node, for messages. */
    public String describe(int peer) {
        String name = place(peer).name();
        return name.isEmpty() ? "number " + row(peer) : "'" + name + "'";
    }

    /** Returns the part of an error message that says which names and numbers exist, for a name that was not found. */
    public String allowed(String wrong) {
        List<String> names = IntStream.range(
                        0, nodes.measured() ? nodes.places().size() : count)
                .mapToObj(at -> (nodes.measured() ? nodes.places().get(at) : place(at)).name())
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        if (index().numbered) {
            IntSummaryStatistics range =
                    names.stream().mapToInt(PeerResolver::number).summaryStatistics();
            return "the nodes have numbers from " + range.getMin() + " to " + range.getMax() + " as names";
        }
        return (hasNames()
                        ? "the network has " + nodes.places().size() + " nodes"
                        : "peers have numbers from 0 to " + (count - 1))
                + Nearest.of(wrong, names)
                        .map(near -> "; did you mean '" + near + "'?")
                        .orElse(names.isEmpty() ? "" : " and names like '" + names.get(0) + "'");
    }
}
