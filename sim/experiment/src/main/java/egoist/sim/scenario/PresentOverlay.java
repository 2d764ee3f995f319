package egoist.sim.scenario;

import egoist.protocol.policy.runtime.HiddenMembers;
import egoist.sim.data.DataFile;
import egoist.sim.data.FileSummary;
import egoist.sim.data.NamePair;
import egoist.sim.data.Table;
import egoist.sim.data.format.LinkFile;
import egoist.sim.network.PeerResolver;
import egoist.sim.policy.StartLinks;
import egoist.sim.scenario.file.MemberFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jgrapht.Graph;
import org.jgrapht.Graphs;
import org.jgrapht.alg.connectivity.ConnectivityInspector;
import org.jgrapht.alg.connectivity.KosarajuStrongConnectivityInspector;
import org.jgrapht.graph.DefaultDirectedGraph;
import org.jgrapht.graph.DefaultEdge;

/**
 * The links and members of a real overlay, with which simulated policies are compared. They are read from the files
 * {@code NAME.links.csv} and {@code NAME.members.csv}, which lie beside the overlay's measured delays in
 * {@code NAME.csv}.
 *
 * @param size the number of members
 * @param missing the share of the pairs of members that have no measured delay
 * @param links each direction of a link once, by the names of its ends
 * @param members the members' settings; empty if there is no such file
 */
public record PresentOverlay(
        Path linkFile, int size, double missing, Set<NamePair> links, Optional<MemberFile> members) {
    /** The key that adds the present links to a study, and the label of their row. */
    public static final String TODAY = "today";

    /** The key that says in which directions the links of the file carry traffic. */
    public static final String DIRECTION_KEY = "today-links";

    /** The key with the k of a new overlay, which is studied if there is no file of links. */
    public static final String NEW_DEGREE_KEY = "today-new-k";

    static final String BOTH_WAYS = "both-ways";

    private static final String ANNOUNCED = "announced_delay_ms";

    /** Returns the file {@code NAME.KIND.csv} beside the delays {@code NAME.csv}. */
    static Path beside(FileSummary delays, String kind) {
        return DataFile.beside(delays.file(), kind);
    }

    /**
     * @param direction the value of {@link #DIRECTION_KEY}
     * @throws egoist.sim.input.DataException if the links are missing, or a file is malformed
     */
    public static PresentOverlay read(FileSummary delays, String direction) {
        Path file = beside(delays, "links");
        Set<NamePair> links = new LinkedHashSet<>();
        LinkFile.read(file).links().values().stream().flatMap(List::stream).forEach(ends -> {
            links.add(new NamePair(ends.from(), ends.to()));
            if (direction.equals(BOTH_WAYS)) {
                links.add(new NamePair(ends.to(), ends.from()));
            }
        });
        return new PresentOverlay(
                file,
                delays.understood().nodes(),
                delays.understood().missing(),
                links,
                MemberFile.read(beside(delays, "members")));
    }

    /** Returns the members of an overlay that is still to be created, or nothing if a file has its links. */
    public static Optional<PresentOverlay> planned(FileSummary delays) {
        Path file = beside(delays, "links");
        return Files.exists(file)
                ? Optional.empty()
                : Optional.of(new PresentOverlay(
                        file,
                        delays.understood().nodes(),
                        delays.understood().missing(),
                        Set.of(),
                        MemberFile.read(beside(delays, "members"))));
    }

    /** Returns the links with one spelling of each name. */
    Set<NamePair> distinct() {
        return links.stream()
                .map(link -> new NamePair(PeerResolver.key(link.from()), PeerResolver.key(link.to())))
                .collect(Collectors.toSet());
    }

    /** Returns the share of the links whose reverse is listed too. */
    private double mutualShare() {
        Set<NamePair> all = distinct();
        return all.stream().filter(link -> all.contains(link.reverse())).count() / (double) all.size();
    }

    /** Returns whether the links carry traffic in both directions. */
    boolean isBothWays() {
        return StartLinks.isMutual(mutualShare());
    }

    /** Returns whether a user has listed links without their reverse: either all, or so many that paths are missing. */
    public boolean lacksReverses() {
        return running().isEmpty() && (isSplitByDirections() || mutualShare() == 0);
    }

    /** Returns whether a user's list is probably one of two-way links: it has no reverse link, and lacks paths for that reason. */
    boolean listsEachLinkOnce() {
        return members.isEmpty() && mutualShare() == 0 && isSplitByDirections();
    }

    private boolean isSplitByDirections() {
        Graph<String, DefaultEdge> graph = new DefaultDirectedGraph<>(DefaultEdge.class);
        distinct().forEach(link -> Graphs.addEdgeWithVertices(graph, link.from(), link.to()));
        return new KosarajuStrongConnectivityInspector<>(graph)
                        .stronglyConnectedSets()
                        .size()
                > new ConnectivityInspector<>(graph).connectedSets().size();
    }

    /**
     * Returns the share of all pairs that have no delay. Pairs of two members behind NATs cannot link, and are not
     * counted.
     */
    public double unmeasured() {
        double hidden = reach().hidden();
        return missing > 0 ? Math.max(0, missing - hidden * (hidden - 1) / size / (size - 1)) : 0;
    }

    public Optional<MemberFile.Policy> running() {
        return members.flatMap(MemberFile::running);
    }

    /** Returns how many members are behind a NAT. Without a file of members, all count as reachable. */
    public HiddenMembers reach() {
        return members.map(MemberFile::reach).orElse(new HiddenMembers(0, size));
    }

    /** Returns the one-way delays in microseconds that {@code egoist node measurements} writes beside the links. */
    Map<NamePair, Integer> announcedMicros() {
        Map<NamePair, Integer> announced = new HashMap<>();
        try (Table table = new Table(DataFile.of(linkFile))) {
            Table.Row header = MemberFile.header(table, "from", "to", ANNOUNCED);
            if (header == null) {
                return announced;
            }
            int delay = header.column(ANNOUNCED);
            for (Table.Row row = table.next(); row != null; row = table.next()) {
                if (row.amount(delay).number() >= 0) {
                    announced.put(new NamePair(row.text(header.column("from")), row.text(header.column("to"))), (int)
                            Math.rint(1000 * row.amount(delay).number()));
                }
            }
        }
        return announced;
    }
}
