package egoist.sim.policy.file;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.parameter.Registry;
import egoist.protocol.policy.PolicyHints;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringPolicy.Connectivity;
import egoist.protocol.policy.WiringPolicy.LinkUse;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.FixedLinks;
import egoist.sim.data.FileSummary;
import egoist.sim.data.NamePair;
import egoist.sim.data.NeededSettings;
import egoist.sim.data.Selection;
import egoist.sim.data.format.LinkFile;
import egoist.sim.data.format.LinkFile.Ends;
import egoist.sim.data.format.TableSettings;
import egoist.sim.input.DataException;
import egoist.sim.input.NumberMeaning;
import egoist.sim.input.ReadSummary;
import egoist.sim.network.NameMatch;
import egoist.sim.network.PeerResolver;
import egoist.sim.policy.LinkRequest;
import egoist.sim.policy.LinksFromFile;
import egoist.sim.random.SeedStreams;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Implements the policy {@code wirings}, under which each peer keeps the links that a file lists for it. This lets
 * users compare an overlay that was built by other means with those that Egoist's policies build. Before a simulation,
 * {@link #in} translates the host names in the file into the ids of that simulation's peers.
 */
public final class FixedWirings implements PolicyHooks, PolicyHints, LinksFromFile, FixedLinks {
    private static final String STREAM = "wirings";
    private static final List<Parameter> PARAMETERS = TableSettings.after(
            List.of(
                    Parameter.file(
                            "file",
                            null,
                            "the links: wirings.csv of a run, any table with columns from,to, or GraphML"),
                    Parameter.text("of", "", "the policy whose links to use, if the file has several"),
                    Parameter.choice(
                            "links",
                            "auto",
                            List.of("auto", "one-way", "both-ways"),
                            "the direction in which links carry traffic; auto: as the file states, or else one way"),
                    Parameter.choice(
                            "opener",
                            "from",
                            List.of("fewer-links", "from"),
                            "which end opens a link with 'links: both-ways', unless Egoist wrote the file: that with"
                                    + " fewer links, or that in the column 'from'"),
                    NameMatch.ASSIGN,
                    Parameter.choice(
                            "numbers",
                            "auto",
                            List.of("auto", "nodes", "peers"),
                            "whether numbers are nodes of the network's data or ids of peers; auto: the names or ids"
                                    + " of nodes, rows if the nodes have none, and ids of peers in a file that Egoist wrote"),
                    Parameter.flag("any-degree", false, "accept peers with more than k links, or with none"),
                    RelayLimit.PARAMETER,
                    TableSettings.column("from", "the peers that own the links"),
                    TableSettings.column("to", "their neighbours"),
                    TableSettings.HEADER),
            "graphml",
            "gml",
            "adjacency");

    /** The file and the settings that say how to use it. */
    private record Source(
            LinkFile links,
            String of,
            String direction,
            boolean choosesOpeners,
            String assign,
            NumberMeaning numbers,
            RelayLimit relays,
            boolean anyDegree) {
        /** Returns whether a run wrote the file, which then has the links that its peers really had. */
        boolean isOfRun() {
            return links.numbers() == NumberMeaning.PEERS && links.columns().contains("seed");
        }

        /**
         * Returns whether a link from a node to itself is ignored. Crawls and graphs often list such links. They are an
         * error only in a table that names the nodes of the simulated network.
         */
        boolean isIgnoredLoop(Ends link, boolean random) {
            return (random || !links.declared().isEmpty()) && link.from().equals(link.to());
        }

        boolean isBothWays() {
            return direction.equals("auto")
                    ? links.links().entrySet().stream()
                            .filter(entry ->
                                    of.isEmpty() || entry.getKey().get(0).equalsIgnoreCase(of))
                            .anyMatch(entry -> entry.getValue().stream().anyMatch(Ends::bothWays))
                    : direction.equals("both-ways");
        }
    }

    private final Source source;
    private final boolean bothWays;
    private final Wiring @Nullable [] wirings;
    /** The most links of a peer if that is more than k allows, as with groups or a full mesh; otherwise 0. */
    private final int mostOpened;
    /** The peers whose links carry traffic in one direction although those of other peers carry it in both. */
    private final BitSet oneWay;

    private final FixedWirings asOneWay;

    private FixedWirings(Source source, boolean bothWays, Wiring @Nullable [] wirings, int mostOpened, BitSet oneWay) {
        this.source = source;
        this.bothWays = bothWays;
        this.wirings = wirings;
        this.mostOpened = mostOpened;
        this.oneWay = oneWay;
        this.asOneWay = oneWay.isEmpty() ? this : new FixedWirings(source, false, wirings, mostOpened, new BitSet());
    }

    /** Returns a new registry with the given policies and this one. */
    public static Registry<WiringPolicy> besides(Registry<WiringPolicy> policies) {
        Registry<WiringPolicy> all = new Registry<>(policies.kind());
        policies.entries()
                .forEach(entry -> all.add(entry.name(), entry.description(), entry.parameters(), entry.factory()));
        return all.add("wirings", "fixed links from a file", PARAMETERS, parameters -> read(parameters, policies));
    }

    private static FixedWirings read(Parameters parameters, Registry<WiringPolicy> policies) {
        String file = parameters.file("file");
        if (file == null) {
            throw new RefusalException("'file' must be given: the links, such as wirings.csv of a run");
        }
        boolean twoWay = parameters.choice("links").equals("both-ways");
        LinkFile links = NeededSettings.read(Path.of(file), more -> {
            Selection selection = TableSettings.ofLinks(parameters.withDefaults(more));
            return twoWay ? LinkFile.readTwoWay(Path.of(file), selection) : LinkFile.read(Path.of(file), selection);
        });
        if (!links.doubt().isEmpty() && parameters.choice("links").equals("auto") && !links.isSymmetric()) {
            throw DataException.in(
                            links.file(),
                            links.doubt()
                                    + "; set 'links: both-ways' or 'links: one-way' if that holds for all links; otherwise state the direction of each")
                    .proposing("links", "one-way");
        }
        NumberMeaning numbers =
                NumberMeaning.valueOf(parameters.choice("numbers").toUpperCase(Locale.ROOT));
        Source source = new Source(
                links,
                parameters.text("of"),
                parameters.choice("links"),
                twoWay
                        && links.numbers() == NumberMeaning.AUTO
                        && parameters.choice("opener").equals("fewer-links"),
                parameters.choice("assign"),
                numbers == NumberMeaning.AUTO ? links.numbers() : numbers,
                RelayLimit.of(parameters.choice("relays"), links, parameters.text("of"), policies),
                parameters.flag("any-degree"));
        return new FixedWirings(source, source.isBothWays(), null, 0, new BitSet());
    }

    @Override
    public FileSummary summary() {
        long loops = source.links.links().values().stream()
                .flatMap(List::stream)
                .filter(link -> source.isIgnoredLoop(link, source.assign.equals(NameMatch.RANDOM)))
                .count();
        ReadSummary read = source.relays.explanation().apply(source.links.summary());
        return new FileSummary(
                source.links.file(),
                loops == 0 ? read : read.noted(loops + " from a node to itself are left out"),
                // Half of what a link needs while it is read stays.
                LinkFile.BYTES_PER_LINK
                        / 2
                        * source.links.links().values().stream()
                                .mapToLong(List::size)
                                .sum());
    }

    @Override
    public List<Integer> meanDegrees() {
        int column = LinkFile.SETTING.indexOf("k");
        List<Integer> stated = source.links.links().keySet().stream()
                .map(key -> PeerResolver.number(key.get(column)))
                .filter(k -> k > 0)
                .distinct()
                .sorted()
                .toList();
        if (!stated.isEmpty()) {
            return stated;
        }
        Set<NamePair> directed = source.links.links().values().iterator().next().stream()
                .map(link -> new NamePair(link.from(), link.to()))
                .flatMap(link -> bothWays ? Stream.of(link, link.reverse()) : Stream.of(link))
                .collect(Collectors.toSet());
        long nodes = directed.stream()
                .flatMap(link -> Stream.of(link.from(), link.to()))
                .distinct()
                .count();
        return List.of((int) Math.max(1, Math.min(nodes - 1, Math.round((double) directed.size() / nodes))));
    }

    @Override
    public List<String> preview() {
        return source.links.preview();
    }

    @Override
    public FixedWirings in(LinkRequest request) {
        List<Ends> links = LinkChoice.of(source.links, source.of, request.columns());
        LinkEnds ends = ends(links, request.peers(), request.members());
        boolean random = !ends.match().isByName();
        if (random) {
            links = LinkChoice.of(source.links.spelledAlike(), source.of, request.columns());
            ends = ends(links, request.peers(), request.members());
            ends.shuffle(request.seeds().random(STREAM), source.anyDegree);
        }
        RemainingLinks remaining = new RemainingLinks(links, ends, bothWays);
        if (!source.assign.equals(NameMatch.BY_NAME)) {
            remaining.requireNoneCut();
        }
        int peers = request.peers().count();
        PlacedLinks placed = new PlacedLinks(peers, request.members());
        Map<Integer, Ends> lastLinks = new TreeMap<>();
        for (Ends link : remaining.links()) {
            if (!source.isIgnoredLoop(link, random)) {
                lastLinks.put(placed.add(link, ends), link);
            }
        }
        if (source.choosesOpeners && request.members().cardinality() == peers) {
            placed.chooseOpeners();
        }
        if (bothWays && source.anyDegree) {
            placed.avoidClosedPeers(request.accepting());
        }
        boolean surplus = false;
        for (int owner = 0; owner < peers; owner++) {
            if (placed.size(owner) > 0 && placed.size(owner) > degree(request.degree(), peers, owner)) {
                requireAnyDegree(lastLinks.get(owner), request.degree());
                surplus = true;
            }
        }
        int unlinked = placed.unlinked();
        // In a file that a simulation wrote, a peer may have been offline or isolated at the end.
        if (unlinked >= 0
                && !random
                && !source.anyDegree
                && !(source.isOfRun() && source.links.columns().contains("n"))) {
            String name = request.peers().place(unlinked).name();
            int row = request.peers().row(unlinked);
            throw DataException.in(
                    source.links.file(),
                    "has no link of peer " + unlinked
                            + (!name.isEmpty() ? " (" + name + ")" : row == unlinked ? "" : " (row " + row + ")")
                            + ", of " + peers + " peers");
        }
        Wiring[] all = placed.wirings();
        int mostOpened =
                !surplus ? 0 : Arrays.stream(all).mapToInt(Wiring::size).max().orElse(0);
        boolean recorded = bothWays && source.isOfRun() && source.direction.equals("auto");
        BitSet single = recorded ? placed.oneWay() : new BitSet();
        return single.isEmpty() || placed.hasTwoWay()
                ? new FixedWirings(source, bothWays, all, mostOpened, single)
                : new FixedWirings(source, false, all, mostOpened, new BitSet());
    }

    /** @param link the last link that the peer has in the column {@code from} */
    private void requireAnyDegree(@Nullable Ends link, int degree) {
        boolean recordsDegree = source.links.columns().contains("k");
        if (!source.anyDegree && !(source.isOfRun() && recordsDegree)) {
            throw new DataException(
                    (link == null ? source.links.file() + ": a peer" : link.place() + ": peer " + link.from())
                            + " has more than k = " + degree + " links"
                            + (bothWays ? ", each of which counts twice because it is used in both directions" : "")
                            + (recordsDegree ? "" : "; increase k"));
        }
    }

    @Override
    public boolean lacksDirection() {
        return source.direction.equals("auto") && !source.links.statesDirection() && !source.links.isSymmetric();
    }

    @Override
    public PeerResolver withMachines(PeerResolver peers, SeedStreams seeds) {
        BitSet all = new BitSet();
        all.set(0, peers.count());
        if (source.links.links().size() > 1
                || anyEnds(source.links, peers, all).match().mayBeByName()) {
            return peers;
        }
        return peers.withMachines(
                anyEnds(source.links.spelledAlike(), peers, all).machines(seeds.random(STREAM)));
    }

    @Override
    public Optional<NameMatch> match(PeerResolver peers, BitSet members) {
        LinkEnds ends = anyEnds(source.links, peers, members);
        if (source.links.links().size() > 1 || !ends.match().mayBeByName()) {
            // Of several overlays, the first shows only whether the file is about other machines.
            return Optional.of(ends.match())
                    .filter(match -> source.links.links().size() == 1 || match.isRandomByDefault());
        }
        List<Ends> links = source.links.links().values().iterator().next();
        return Optional.of(ends.match().noting(new RemainingLinks(links, ends, bothWays).notes()));
    }

    @Override
    public Optional<String> ambiguity(LinkRequest request) {
        LinkEnds ends = anyEnds(source.links, request.peers(), request.members());
        return source.numbers != NumberMeaning.AUTO || !ends.match().mayBeByName()
                ? Optional.empty()
                : ends.ambiguity().map(text -> text + "; set 'numbers' to nodes or peers to choose");
    }

    @Override
    public boolean hasSameIds(LinkRequest request) {
        LinkEnds ends = anyEnds(source.links, request.peers(), request.members());
        return ends.match().mayBeByName() && sameNumbersForAllSeeds() && ends.areIds();
    }

    private LinkEnds anyEnds(LinkFile file, PeerResolver peers, BitSet members) {
        return ends(file.links().values().iterator().next(), peers, members);
    }

    private LinkEnds ends(List<Ends> links, PeerResolver peers, BitSet members) {
        boolean ofGroup = members.cardinality() < peers.count();
        return new LinkEnds(source.links, links, source.assign, source.numbers, peers, ofGroup);
    }

    /**
     * Returns whether the file identifies peers by number and has no seed column, so that the same numbered links
     * apply to the network of every seed.
     */
    boolean sameNumbersForAllSeeds() {
        return !source.links.columns().contains("seed")
                && source.links.links().values().stream()
                        .flatMap(List::stream)
                        .allMatch(link -> link.from().matches("[0-9]+"));
    }

    @Override
    public WiringPolicy forPeer(int peer) {
        return oneWay.get(peer) ? asOneWay : this;
    }

    @Override
    public int degree(int configured, int members) {
        return Math.max(mostOpened, PolicyHooks.super.degree(configured, members));
    }

    @Override
    public Wiring linksOf(int peer) {
        Wiring[] all = wirings;
        if (all == null) {
            throw new IllegalStateException("links from a file need a network, but none was given");
        }
        return peer < all.length ? all[peer] : Wiring.EMPTY;
    }

    @Override
    public Wiring choose(WiringProblem problem) {
        boolean[] may = problem.mayLink();
        Wiring own = linksOf(problem.self());
        for (int neighbour : own.toArray()) {
            // A peer's problem lacks the ids that it has not heard of yet.
            if (neighbour >= may.length || !may[neighbour]) {
                own = own.without(neighbour);
            }
        }
        return own;
    }

    @Override
    public Connectivity connectivity() {
        return Connectivity.SELFISH;
    }

    @Override
    public int mostRelays() {
        return source.relays.most();
    }

    @Override
    public LinkUse linkUse() {
        return bothWays ? LinkUse.BOTH_WAYS : LinkUse.ONE_WAY;
    }

    @Override
    public boolean followsMembershipAlone() {
        return true;
    }
}
