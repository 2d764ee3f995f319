package egoist.sim.policy.file;

import egoist.protocol.overlay.RandomSample;
import egoist.protocol.random.SplitMix64;
import egoist.sim.data.format.LinkFile;
import egoist.sim.data.format.LinkFile.Ends;
import egoist.sim.input.DataException;
import egoist.sim.input.Node;
import egoist.sim.input.NumberMeaning;
import egoist.sim.network.NameMatch;
import egoist.sim.network.PeerResolver;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Translates the node names or numbers in a user's file of overlay links into the ids of simulated peers. If
 * {@link NameMatch} finds that the file is about other machines, its nodes are assigned to peers at random.
 */
final class LinkEnds {
    private final LinkFile file;
    private final PeerResolver peers;
    private final List<String> names;

    /** What the network calls those nodes of a graph that it knows by an id or attribute rather than by their names. */
    private final Map<String, String> ids;

    private final NameMatch match;
    private final boolean skipsUnknown;
    private final Map<String, int[]> found = new HashMap<>();

    /**
     * @param numbers what the file or a setting says about the numbers
     * @param ofGroup whether only some peers take their links from the file
     */
    LinkEnds(
            LinkFile file,
            List<Ends> links,
            String assign,
            NumberMeaning numbers,
            PeerResolver peers,
            boolean ofGroup) {
        this.file = file;
        this.peers = peers;
        this.names = links.stream()
                .flatMap(link -> Stream.of(link.from(), link.to()))
                .distinct()
                .toList();
        this.ids = assign.equals(NameMatch.RANDOM) ? Map.of() : ids(file.declared(), peers);
        this.skipsUnknown = assign.equals(NameMatch.BY_NAME);
        // Such a file is known to be about this network, so a name that is not found is an error.
        boolean ofNetwork = (numbers != NumberMeaning.AUTO || ofGroup) && assign.equals(NameMatch.AUTO);
        NameMatch.Rules rules = NameMatch.Rules.of(ofNetwork ? NameMatch.BY_NAME : assign, peers);
        if (numbers != NumberMeaning.AUTO) {
            rules = rules.withNumbers(numbers);
        } else if (ofGroup || !peers.hasNames()) {
            // The file of a group uses its numbers as the group's own list does.
            rules = rules.withNumbers(peers.meaning(names, names.size() >= peers.count()));
        }
        this.match = new NameMatch(file.file(), names.stream().map(this::known).toList(), peers, rules);
    }

    private static Map<String, String> ids(List<Node> declared, PeerResolver peers) {
        if (declared.isEmpty()) {
            return Map.of();
        }
        Set<String> ofNetwork = peers.nodes().places().stream()
                .map(place -> PeerResolver.key(place.name()))
                .collect(Collectors.toSet());
        boolean serialsCount = declared.stream()
                        .filter(node -> ofNetwork.contains(PeerResolver.key(node.id())))
                        .count()
                > declared.stream().filter(node -> peers.isName(node.name())).count();
        List<Node> byId = declared.stream()
                .filter(node -> peers.isName(node.id()) && (serialsCount || !isSerial(node.id())))
                .toList();
        if (byId.isEmpty()
                && declared.stream()
                        .map(Node::name)
                        .noneMatch(name -> peers.isName(name) || (!isSerial(name) && peers.isNameOrId(name)))) {
            return byAttribute(declared, peers);
        }
        return byId.stream()
                .filter(node -> !peers.isName(node.name())
                        || !Arrays.equals(
                                peers.peers(node.name(), NumberMeaning.NODES),
                                peers.peers(node.id(), NumberMeaning.NODES)))
                .collect(Collectors.toMap(Node::name, Node::id, (first, second) -> first));
    }

    /**
     * Unrelated graphs share ids such as 3, or n3 from igraph and yEd. These count only if they are the names of the
     * network's nodes.
     */
    private static boolean isSerial(String id) {
        return PeerResolver.number(id.startsWith("n") ? id.substring(1) : id) >= 0;
    }

    /**
     * Names the nodes of a graph by the attribute in which the network finds most of them. One attribute serves for all,
     * because a node that the network lacks may well share its city with one that it has.
     */
    private static Map<String, String> byAttribute(List<Node> declared, PeerResolver peers) {
        int columns = declared.stream()
                .mapToInt(node -> node.otherNames().size())
                .max()
                .orElse(0);

        return IntStream.range(0, columns)
                .mapToObj(column -> foundBy(node -> node.otherName(column), declared, peers))
                .max(Comparator.<Map<String, String>>comparingLong(found ->
                                found.values().stream().filter(peers::isName).count())
                        .thenComparingInt(Map::size))
                .orElse(Map.of());
    }

    /** Returns the attribute of each node that the network finds by it, and that does not share it with another. */
    private static Map<String, String> foundBy(
            Function<Node, String> attribute, List<Node> declared, PeerResolver peers) {
        return declared.stream()
                .filter(node -> !isSerial(attribute.apply(node)) && peers.isNameOrId(attribute.apply(node)))
                .collect(Collectors.groupingBy(attribute.andThen(PeerResolver::key)))
                .values()
                .stream()
                .filter(alike -> alike.size() == 1)
                .collect(Collectors.toMap(alike -> alike.get(0).name(), alike -> attribute.apply(alike.get(0))));
    }

    private String known(String name) {
        return ids.getOrDefault(name, name);
    }

    NameMatch match() {
        return match;
    }

    /** Gives each node of the file to a random peer, whatever its name. */
    void shuffle(SplitMix64 random, boolean mayLackPeers) {
        if (names.size() > peers.count() || (names.size() < peers.count() && !mayLackPeers)) {
            throw DataException.in(
                    file.file(),
                    "has " + names.size() + " nodes for " + peers.count() + " peers; set 'peers: " + names.size() + "'"
                            + (match.note().isPresent()
                                    ? ", or use the network's names, such as " + peers.describe(0)
                                    : ""));
        }
        drawn(random).forEach((name, peer) -> found.put(name, new int[] {peer}));
    }

    /** Nodes for which no peer is left have none. */
    private Map<String, Integer> drawn(SplitMix64 random) {
        int[] order = IntStream.range(0, peers.count()).toArray();
        RandomSample.draw(order, 0, order.length, order.length, random);
        Map<String, Integer> drawn = new HashMap<>();
        names.stream().sorted().limit(order.length).forEach(name -> drawn.put(name, order[drawn.size()]));
        return drawn;
    }

    /** Returns the node that {@link #shuffle} gives to each peer. */
    List<Node> machines(SplitMix64 random) {
        Map<String, Node> declared = new HashMap<>();
        file.declared().forEach(node -> declared.put(node.name(), node));
        List<Node> machines = new ArrayList<>(Collections.nCopies(peers.count(), Node.named("")));
        drawn(random).forEach((name, peer) -> machines.set(peer, declared.getOrDefault(name, Node.named(name))));
        return machines;
    }

    /** Returns whether the file identifies its peers only by their ids. */
    boolean areIds() {
        return match.meaning() == NumberMeaning.PEERS
                && names.stream().allMatch(name -> PeerResolver.number(name) >= 0);
    }

    Optional<String> ambiguity() {
        return peers.ambiguity(names, match.meaning());
    }

    /** Returns whether the links of a node are left out, because the network leaves it out or lacks it. */
    boolean skips(String name) {
        return !found.containsKey(name)
                && (match.isLeftOut(known(name)) || (skipsUnknown && !match.finds(known(name))));
    }

    /** Returns whether a node is skipped, but still joins its neighbours. */
    boolean isJunction(String name) {
        return skips(name) && match.isJunction(known(name));
    }

    /** Returns the peers that an end stands for, which may be none if its node has no peer. */
    int[] all(String name, Ends link) {
        return found.computeIfAbsent(name, any -> {
            if (!match.finds(known(name))) {
                throw new DataException(link.place() + ": there is no peer '" + name + "'; " + peers.allowed(name));
            }
            return peers.peers(known(name), match.meaning());
        });
    }

    /** Returns the only peer that an end stands for. */
    int one(String name, Ends link) {
        int[] all = all(name, link);
        if (all.length == 0) {
            throw new DataException(link.place() + ": with one of the seeds, no peer is placed on the node '" + name
                    + "'; place a peer on every node, as 'peers: all' does");
        }
        if (all.length > 1) {
            throw new DataException(link.place() + ": several peers are called '" + name
                    + "'; use their ids, from 0 to " + (peers.count() - 1) + ", with 'numbers: peers'");
        }
        return all[0];
    }
}
