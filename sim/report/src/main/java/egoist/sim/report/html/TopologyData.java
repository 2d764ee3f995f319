package egoist.sim.report.html;

import egoist.io.DurationText;
import egoist.sim.report.Treatment;
import egoist.sim.report.figure.Figures;
import egoist.sim.report.figure.OverlayLinks;
import egoist.sim.report.figure.PeerPositions;
import egoist.sim.report.results.ChangeStep;
import egoist.sim.report.results.FolderModes;
import egoist.sim.report.results.Link;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.results.ResultRows.RewiringRow;
import egoist.sim.report.results.ResultRows.Sample;
import egoist.sim.scenario.Mode;
import egoist.sim.sweep.Point;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The data for the view in the HTML report that draws an overlay and replays its link changes. The data hold the peers'
 * positions, and the link changes of one simulation for each policy and combination of parameters. If a simulation did
 * not log its changes, only its final links are included. Full meshes are omitted.
 *
 * @param omitted a note for the reader if links were omitted to limit the page's size; otherwise empty
 */
record TopologyData(
        List<Map<String, Object>> placements, List<Map<String, Object>> runs, String omitted, boolean needsLand) {
    /** Maximum number of links in the page, over all runs and epochs. Each takes about ten bytes. */
    private static final int MAX_LINKS = 250_000;

    static TopologyData of(ResultFolder folder) {
        List<Map<String, Object>> runs = new ArrayList<>();
        Set<PeerPositions> placements = new LinkedHashSet<>();
        int links = 0;
        boolean left = folder.runs().stream().anyMatch(run -> !OverlayLinks.isDrawable(run.treatment()));
        List<OverlayLinks> recorded = OverlayLinks.of(folder, point -> true);
        int peers = recorded.stream()
                .filter(each -> each.log().isEmpty())
                .mapToInt(each -> each.treatment().peers())
                .sum();
        // A peer has at most one row in an epoch, so this bounds the memory that a long history takes.
        List<OverlayLinks> all =
                OverlayLinks.withHistory(folder, recorded, Integer.MAX_VALUE, MAX_LINKS / Math.max(1, peers));
        int share = share(all);
        Function<Point, String> modes = FolderModes.byPoint(folder);
        Map<List<Object>, List<Sample>> samples =
                Figures.groups(folder.samples(), sample -> List.of(sample.treatment(), sample.seed()));
        Map<Treatment, NavigableMap<Integer, List<ChangeStep>>> steps = ChangeStep.read(folder);
        for (OverlayLinks whole : all) {
            OverlayLinks topology = lastEpochs(whole, share);
            left |= topology.size() < whole.size();
            if (links + topology.size() > MAX_LINKS) {
                left = true;
            } else {
                links += topology.size();
                placements.add(topology.placement());
                List<Sample> own = samples.getOrDefault(
                        List.of(topology.treatment(), topology.placement().seed()), List.of());
                Map<String, Object> run =
                        run(topology, modes.apply(topology.treatment().point()), own);
                run.put(
                        "steps",
                        steps(
                                steps.get(topology.treatment()),
                                topology.placement().seed()));
                runs.add(run);
            }
        }
        return new TopologyData(
                placements.stream().map(TopologyData::placement).toList(),
                runs,
                left
                        ? "To keep the page small some links are left out; 'egoist sim plot --format graphml' exports them."
                        : "",
                placements.stream().anyMatch(placement -> placement.kind() == PeerPositions.Kind.GEO));
    }

    /** Returns the ends of the links that {@code best-changes} has listed, for each step after the start. */
    private static List<List<Integer>> steps(@Nullable Map<Integer, List<ChangeStep>> bySeed, int seed) {
        List<ChangeStep> steps = bySeed == null ? List.of() : bySeed.getOrDefault(seed, List.of());
        return steps.stream().skip(1).map(ChangeStep::ends).toList();
    }

    /** Returns the most links that each topology may have, after the smaller ones have left their share to the others. */
    private static int share(List<OverlayLinks> topologies) {
        int[] sizes = topologies.stream().mapToInt(OverlayLinks::size).sorted().toArray();
        int room = MAX_LINKS;
        for (int i = 0; i < sizes.length; i++) {
            if (sizes[i] > room / (sizes.length - i)) {
                return room / (sizes.length - i);
            }
            room -= sizes[i];
        }
        return MAX_LINKS;
    }

    /** Halves the epochs of a topology until it has at most so many links, or only its last epoch. */
    static OverlayLinks lastEpochs(OverlayLinks topology, int links) {
        int last = topology.lastEpoch();
        if (topology.size() <= links
                || topology.log().isEmpty()
                || topology.log().get(0).epoch() == last) {
            return topology;
        }
        int first = (topology.log().get(0).epoch() + last + 1) / 2;
        Map<Integer, RewiringRow> start = new TreeMap<>();
        List<RewiringRow> log = new ArrayList<>();
        for (RewiringRow row : topology.log()) {
            if (row.epoch() <= first) {
                start.put(row.peer(), row.asStateAfter(first));
            } else {
                log.add(row);
            }
        }
        log.addAll(0, start.values());
        return lastEpochs(topology.withLog(log), links);
    }

    private static String note(OverlayLinks topology) {
        if (topology.isFromHistory()) {
            return "Only links that last until the end have a cost, which is their final one.";
        }
        return topology.log().isEmpty() ? "Earlier links were not recorded; 'history: true' keeps them." : "";
    }

    private static Map<String, Object> run(OverlayLinks topology, String mode, List<Sample> samples) {
        Treatment treatment = topology.treatment();
        List<RewiringRow> log = topology.log();
        Map<Integer, List<Link>> finals = topology.isFromHistory() ? topology.linksAtEnd() : Map.of();
        Map<String, Object> run = new LinkedHashMap<>();
        run.put("policy", treatment.policy());
        run.put("metric", treatment.metric());
        run.put("n", treatment.peers());
        run.put("k", treatment.degree());
        run.put("point", treatment.point().toString());
        run.put("seed", topology.placement().seed());
        run.put("note", note(topology));
        run.put("sampled", !mode.equals(Mode.GAME.toString()));
        run.put("times", times(log, samples));
        run.put(
                "log",
                log.isEmpty()
                        ? finalLog(topology)
                        : log.stream().map(row -> entry(row, finals)).toList());
        return run;
    }

    /** Returns the formatted virtual time of each epoch, from epoch 0 to the last one of the run; empty without a log. */
    private static List<String> times(List<RewiringRow> log, List<Sample> samples) {
        Map<Integer, String> known = new TreeMap<>();
        for (RewiringRow row : log) {
            known.put(row.epoch(), row.timeSeconds() > 0 ? DurationText.exact(row.timeSeconds()) : "");
        }
        for (Sample sample : log.isEmpty() ? List.<Sample>of() : samples) {
            known.put(sample.epoch(), sample.timeSeconds() > 0 ? DurationText.exact(sample.timeSeconds()) : "");
        }
        List<String> times = new ArrayList<>();
        for (Map.Entry<Integer, String> time : known.entrySet()) {
            while (times.size() < time.getKey()) {
                times.add("");
            }
            times.add(time.getValue());
        }
        return times;
    }

    /**
     * Encodes a rewiring as a list: epoch, peer, first character of the cause, cost before and after, unreachable
     * peers before and after, the new links, and their reverse directions if links are two-way.
     */
    private static List<@Nullable Object> entry(RewiringRow row, Map<Integer, List<Link>> finals) {
        List<@Nullable Object> entry = new ArrayList<>();
        entry.add(row.epoch());
        entry.add(row.peer());
        entry.add(row.cause().substring(0, 1));
        entry.add(ReportData.number(row.costBefore()));
        entry.add(ReportData.number(row.costAfter()));
        entry.add(row.isMeasured() ? row.unreachableBefore() : null);
        entry.add(row.isMeasured() ? row.unreachableAfter() : null);
        entry.add(text(row.after().stream()
                .map(link -> completed(link, row.peer(), link.neighbour(), finals))
                .toList()));
        if (!row.back().isEmpty()) {
            entry.add(text(row.back().stream()
                    .map(link -> completed(link, link.neighbour(), row.peer(), finals))
                    .toList()));
        }
        return entry;
    }

    /** Returns a link of the history with the cost and the donated flag that it has in the final overlay, if it is still there. */
    private static Link completed(Link link, int from, int to, Map<Integer, List<Link>> finals) {
        return finals.getOrDefault(from, List.of()).stream()
                .filter(last -> last.neighbour() == to)
                .findFirst()
                .map(last -> new Link(link.neighbour(), last.donated(), last.cost()))
                .orElse(link);
    }

    private static List<List<@Nullable Object>> finalLog(OverlayLinks topology) {
        List<List<@Nullable Object>> log = new ArrayList<>();
        topology.linksAfter(0).forEach((peer, links) -> {
            List<@Nullable Object> entry = new ArrayList<>();
            entry.add(0);
            entry.add(peer);
            entry.add("s");
            entry.add(null);
            entry.add(null);
            entry.add(0);
            entry.add(0);
            entry.add(text(links));
            log.add(entry);
        });
        return log;
    }

    private static String text(List<Link> links) {
        StringBuilder text = new StringBuilder();
        for (Link link : links) {
            BigDecimal cost = ReportData.number(link.cost());
            text.append(text.length() == 0 ? "" : " ").append(link.neighbour()).append(link.donated() ? "*" : "");
            text.append(cost == null ? "" : ":" + cost.toPlainString());
        }
        return text.toString();
    }

    private static Map<String, Object> placement(PeerPositions from) {
        Map<String, Object> network = new LinkedHashMap<>();
        network.put("n", from.peers());
        network.put("seed", from.seed());
        network.put("point", from.point().toString());
        network.put("kind", from.kind().name().toLowerCase(Locale.ROOT));
        network.put("x", from.xs().stream().map(ReportData::number).toList());
        network.put("y", from.ys().stream().map(ReportData::number).toList());
        network.put("names", from.names());
        network.put("groups", from.groups());
        return network;
    }
}
