package egoist.sim.report.figure;

import egoist.sim.network.DelayMap;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.Link;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.results.ResultRows.FinalLink;
import egoist.sim.report.results.ResultRows.PeerPlace;
import egoist.sim.report.results.ResultRows.RewiringRow;
import egoist.sim.sweep.Point;
import java.awt.geom.Point2D;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The links of one simulated overlay, read from the result files for drawing or export. If the simulation logged its
 * link changes, the links are available for each point in the log. Otherwise only the final links are known.
 *
 * @param placement the positions of the peers
 * @param log the link changes in order; empty if they were not recorded
 * @param finals the links at the end of the simulation
 */
public record OverlayLinks(
        Treatment treatment, PeerPositions placement, List<RewiringRow> log, List<FinalLink> finals) {
    /**
     * Maximum number of links that are all drawn. Larger overlays show only the links of a sample of peers, about
     * {@link #SAMPLED_LINKS} in all.
     */
    private static final int MAX_LINKS = 1500;

    private static final int SAMPLED_LINKS = 300;
    private static final int MAX_MESH_PEERS = 100;

    /** Number of peers of the largest overlay that reports and plots draw. */
    public static final int MAX_PEERS = DelayMap.MAX_PEERS;

    /** Reading more links of one overlay for the report's map would take longer than simulating them. */
    private static final int MAX_LINKS_IN_REPORT = 100_000;

    private record NetworkKey(Point point, int peers, int seed) {}

    /** Identifies a simulation. */
    private record Drawn(Treatment treatment, int seed) {}

    /**
     * Returns the topology of the first simulation of each policy and setting that the report can draw.
     *
     * @param at selects the points of the sweep to include
     */
    public static List<OverlayLinks> of(ResultFolder folder, Predicate<Point> at) {
        return of(folder, at, OverlayLinks::isDrawable);
    }

    /** Returns the topology of the first simulation of each wanted policy and setting, omitting full meshes. */
    public static List<OverlayLinks> of(ResultFolder folder, Predicate<Point> at, Predicate<Treatment> wanted) {
        Map<Treatment, Integer> firstSeeds = new HashMap<>();
        folder.runs().forEach(run -> firstSeeds.putIfAbsent(run.treatment(), run.seed()));
        Map<Treatment, OverlayLinks> first = new LinkedHashMap<>();
        for (OverlayLinks topology : all(folder, at, wanted, Set.copyOf(firstSeeds.values())::contains)) {
            first.putIfAbsent(topology.treatment, topology);
        }
        return List.copyOf(first.values());
    }

    /** Returns the topology of every simulation, omitting full meshes. */
    public static List<OverlayLinks> all(ResultFolder folder, Predicate<Point> at) {
        return all(folder, at, treatment -> true, seed -> true);
    }

    /** Returns whether the report draws an overlay. Every run writes a report, so it has a lower limit than a plot. */
    public static boolean isDrawable(Treatment treatment) {
        return isPlottable(treatment) && (long) treatment.peers() * treatment.degree() <= MAX_LINKS_IN_REPORT;
    }

    /** Returns false for too many peers, and for a mesh whose links would fill the memory. */
    public static boolean isPlottable(Treatment treatment) {
        return treatment.peers() <= (treatment.degree() < treatment.peers() - 1 ? MAX_PEERS : MAX_MESH_PEERS);
    }

    private static List<OverlayLinks> all(
            ResultFolder folder, Predicate<Point> at, Predicate<Treatment> wanted, IntPredicate seeds) {
        int mostPeers = folder.runs().stream()
                .map(run -> run.treatment())
                .filter(wanted)
                .mapToInt(Treatment::peers)
                .max()
                .orElse(0);
        if (mostPeers == 0) {
            return List.of();
        }
        Map<Drawn, List<RewiringRow>> rewirings =
                Figures.groups(folder.rewirings(), row -> new Drawn(row.treatment(), row.seed()));
        Map<Drawn, List<FinalLink>> finals =
                Figures.groups(folder.finalLinks(wanted, seeds), row -> new Drawn(row.treatment(), row.seed()));
        Map<NetworkKey, List<PeerPlace>> places = new HashMap<>();
        Map<NetworkKey, List<Point2D>> positions = new HashMap<>();
        folder.forEachPlaceOnMap((place, position) -> {
            if (place.peers() <= mostPeers) {
                NetworkKey network = new NetworkKey(place.point(), place.peers(), place.seed());
                places.computeIfAbsent(network, key -> new ArrayList<>()).add(place);
                if (Double.isFinite(position.getX()) && Double.isFinite(position.getY())) {
                    positions.computeIfAbsent(network, key -> new ArrayList<>()).add(position);
                }
            }
        });
        Map<NetworkKey, PeerPositions> placements = new HashMap<>();
        List<OverlayLinks> all = new ArrayList<>();
        for (Map.Entry<Drawn, List<FinalLink>> simulation : finals.entrySet()) {
            Treatment treatment = simulation.getKey().treatment();
            int seed = simulation.getKey().seed();
            if (!at.test(treatment.point())
                    || isMesh(treatment, simulation.getValue().size())) {
                continue;
            }
            NetworkKey key = new NetworkKey(treatment.point(), treatment.peers(), seed);
            PeerPositions placement = placements.computeIfAbsent(
                    key,
                    any -> PeerPositions.of(key.point, key.peers, key.seed, places.getOrDefault(key, List.of()))
                            .at(positions.getOrDefault(key, List.of())));
            List<RewiringRow> log = rewirings.getOrDefault(simulation.getKey(), List.of());
            boolean bothWays = simulation.getValue().stream().anyMatch(row -> !Double.isNaN(row.back()));
            // If any rewiring has reverse links, those without them belong to peers whose links are one-way.
            boolean unrecorded =
                    bothWays && log.stream().allMatch(row -> row.back().isEmpty());
            all.add(new OverlayLinks(
                    treatment, placement, unrecorded ? withBack(log, peer -> true) : log, simulation.getValue()));
        }
        return all;
    }

    /**
     * Fills in the rewirings that were not recorded from the run's history, if it has one.
     *
     * @see ResultFolder#rewiringsFromHistory
     */
    public static List<OverlayLinks> withHistory(
            ResultFolder folder, List<OverlayLinks> topologies, int until, int epochs) {
        Set<Drawn> lacking = topologies.stream()
                .filter(topology -> topology.log.isEmpty())
                .map(OverlayLinks::key)
                .collect(Collectors.toSet());
        if (lacking.isEmpty()) {
            return topologies;
        }
        Map<Drawn, List<RewiringRow>> logs = Figures.groups(
                folder.rewiringsFromHistory(
                        (treatment, seed) -> lacking.contains(new Drawn(treatment, seed)), until, epochs),
                row -> new Drawn(row.treatment(), row.seed()));
        return topologies.stream()
                .map(each -> each.log.isEmpty()
                        ? each.withLog(withBack(logs.getOrDefault(each.key(), List.of()), each.twoWayPeers()))
                        : each)
                .toList();
    }

    private Drawn key() {
        return new Drawn(treatment, placement.seed());
    }

    /** Returns a copy with other rewirings. */
    public OverlayLinks withLog(List<RewiringRow> rows) {
        return new OverlayLinks(treatment, placement, rows, finals);
    }

    /** Returns whether the rewirings come from the history, and so lack costs and the marks of donated links. */
    public boolean isFromHistory() {
        return !log.isEmpty() && log.get(0).cause().equals("history");
    }

    /** A history does not say whose links are two-way. The peers of a group share a policy, so one final link shows it for all. */
    private IntPredicate twoWayPeers() {
        IntFunction<String> group =
                peer -> placement.groups().isEmpty() ? "" : placement.groups().get(peer);
        Set<String> twoWay = finals.stream()
                .filter(row -> !Double.isNaN(row.back()))
                .map(row -> group.apply(row.peer()))
                .collect(Collectors.toSet());
        return peer -> twoWay.contains(group.apply(peer));
    }

    /** Adds reverse links of unknown cost to the rewirings of a history or of older versions, which do not record them. */
    private static List<RewiringRow> withBack(List<RewiringRow> log, IntPredicate twoWay) {
        return log.stream()
                .map(row -> twoWay.test(row.peer())
                        ? row.withBack(row.after().stream()
                                .map(link -> new Link(link.neighbour(), link.donated(), Double.NaN))
                                .toList())
                        : row)
                .toList();
    }

    private static boolean isMesh(Treatment treatment, int links) {
        long peers = treatment.peers();
        return links == peers * (peers - 1) && treatment.degree() < peers - 1;
    }

    /** Returns the number of recorded links: summed over all rewirings, or the final links if there are none. */
    public int size() {
        return log.isEmpty()
                ? finals.size()
                : log.stream()
                        .mapToInt(row -> row.after().size() + row.back().size())
                        .sum();
    }

    /** Returns the last epoch in which a peer rewired, or 0 if no rewirings were recorded. */
    public int lastEpoch() {
        return log.stream().mapToInt(RewiringRow::epoch).max().orElse(0);
    }

    /**
     * Returns each peer's links at the end of an epoch, with two-way links listed at both ends. Returns the final
     * links if no rewirings were recorded.
     */
    public Map<Integer, List<Link>> linksAfter(int epoch) {
        if (log.isEmpty()) {
            return linksAtEnd();
        }
        Map<Integer, List<Link>> chosen = new LinkedHashMap<>();
        Map<Integer, List<Link>> back = new LinkedHashMap<>();
        for (RewiringRow row : log) {
            if (row.epoch() <= epoch) {
                chosen.put(row.peer(), row.after());
                back.put(row.peer(), row.back());
            }
        }
        return Link.atBothEnds(chosen, back);
    }

    /** Returns each peer's links at the end of the run, with two-way links listed at both ends. */
    public Map<Integer, List<Link>> linksAtEnd() {
        Map<Integer, List<Link>> chosen = new LinkedHashMap<>();
        Map<Integer, List<Link>> back = new LinkedHashMap<>();
        Figures.groups(finals, FinalLink::peer).forEach((peer, rows) -> {
            chosen.put(peer, rows.stream().map(FinalLink::link).toList());
            back.put(
                    peer,
                    rows.stream()
                            .filter(row -> !Double.isNaN(row.back()))
                            .map(row ->
                                    new Link(row.link().neighbour(), row.link().donated(), row.back()))
                            .toList());
        });
        return Link.atBothEnds(chosen, back);
    }

    /**
     * Returns the peers whose links are drawn: all in a small overlay, otherwise a sample chosen by a hash of the id.
     * It serves for old and new links alike, so that they appear in their true shares.
     */
    public List<Integer> drawnPeers() {
        List<Integer> drawn = new ArrayList<>();
        long links = (long) treatment.peers() * treatment.degree();
        double share = (double) SAMPLED_LINKS / links;
        for (int peer = 0; peer < treatment.peers(); peer++) {
            double place = Integer.toUnsignedLong((peer + 1) * 0x9E3779B1) / (double) (1L << 32);
            if (links <= MAX_LINKS || place < share) {
                drawn.add(peer);
            }
        }
        return drawn;
    }
}
