package egoist.sim.report.compare;

import egoist.io.DurationText;
import egoist.sim.report.Treatment;
import egoist.sim.report.figure.Period;
import egoist.sim.report.results.MeasureColumn;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.results.RunPeriod;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * What the HTML report adds to a ranking's columns on timed faults: their intervals, and the fault from which the time to
 * recover counts.
 */
public final class RecoveryText {
    private static final List<ExtraColumns> COLUMNS = List.of(ExtraColumns.WORST, ExtraColumns.RECOVERY);

    private static final int MAX_STARTS = 3;

    /** The files round their times. */
    private static final double TOLERANCE_SECONDS = 0.002;

    private final JsonNode manifest;
    private final Map<Treatment, Map<Integer, NavigableMap<Double, Double>>> outages;

    public RecoveryText(ResultFolder folder) {
        this.manifest = folder.manifest();
        this.outages = MeasureColumn.outages(folder);
    }

    /** Returns the cell of an entry in a column, with its interval if the column is one of a fault. A lower bound has none. */
    public static String cell(ComparisonResult.Entry entry, String heading, String cell) {
        return COLUMNS.stream()
                .filter(column -> column.heading.equals(heading) && half(entry, column) >= 0)
                .map(column -> cell + " +-" + column.text(half(entry, column)))
                .findFirst()
                .orElse(cell);
    }

    /** Returns the half widths of those intervals by their names in CSV; NaN where there is none. */
    public static Map<String, Double> halves(ComparisonResult.Entry entry, List<String> headings) {
        Map<String, Double> halves = new LinkedHashMap<>();
        COLUMNS.stream()
                .filter(column -> headings.contains(column.heading))
                .forEach(column -> halves.put(column.field + "_ci95", half(entry, column)));
        return halves;
    }

    private static double half(ComparisonResult.Entry entry, ExtraColumns column) {
        return column == ExtraColumns.RECOVERY && entry.candidate().staysSplit()
                ? Double.NaN
                : entry.candidate().of(column).mean().halfWidth();
    }

    /** Explains the columns of some entries; empty if they have no fault. */
    public String key(List<ComparisonResult.Entry> entries) {
        List<Optional<String>> starts = new ArrayList<>();
        for (ComparisonResult.Entry entry : entries) {
            entry.candidate().of(ExtraColumns.RECOVERY).bySeed().forEach((seed, seconds) -> {
                if (seconds > 0) {
                    starts.add(start(entry.treatment(), seed, seconds));
                }
            });
        }
        if (entries.stream().noneMatch(entry -> entry.shows(ExtraColumns.WORST))) {
            return "";
        }
        Map<String, Long> counts = starts.stream()
                .map(start -> start.orElse("another time at which a fault cut paths"))
                .collect(Collectors.groupingBy(start -> start, TreeMap::new, Collectors.counting()));
        String from = starts.stream().noneMatch(Optional::isPresent) || counts.size() > MAX_STARTS
                ? "the last start or end of a fault that cut paths"
                : counts.entrySet().stream()
                        .map(start -> start.getKey()
                                + (counts.size() > 1
                                        ? " (in " + start.getValue() + " of " + starts.size() + " simulations)"
                                        : ""))
                        .collect(Collectors.joining(", or from "));
        return "Peak and recovery are means of each seed's worst outage. Recovery counts from " + from + ".";
    }

    /**
     * The files do not name the fault that took longest to recover from. It is the one whose start or end lies that long
     * before a fall of the missing paths, or before the end of the run. Nothing is returned if several times fit.
     */
    private Optional<String> start(Treatment treatment, int seed, double seconds) {
        NavigableMap<Double, Double> shares =
                outages.getOrDefault(treatment, Map.of()).get(seed);
        if (shares == null) {
            return Optional.empty();
        }
        Map<Double, List<String>> events = new TreeMap<>();
        for (Period fault : Period.ofFaults(manifest, treatment.point(), 1, shares.lastKey())) {
            events.computeIfAbsent(fault.from(), time -> new ArrayList<>()).add("the start of the " + fault.name());
            events.computeIfAbsent(fault.until(), time -> new ArrayList<>()).add("the end of the " + fault.name());
        }
        // The last check precedes the end of the run.
        double end = manifest.path(RunPeriod.FIELD)
                .path(treatment.point().toString())
                .path(RunPeriod.DURATION)
                .asDouble(shares.lastKey());
        events.keySet()
                .removeIf(time ->
                        Math.abs(time + seconds - end) >= TOLERANCE_SECONDS && !endsOutage(shares, time + seconds));
        return events.entrySet().stream()
                .filter(event -> events.size() == 1)
                .map(event -> event.getValue().stream().distinct().collect(Collectors.joining(" and ")) + " at "
                        + DurationText.exact(event.getKey()))
                .findFirst();
    }

    private static boolean endsOutage(NavigableMap<Double, Double> shares, double time) {
        Map.Entry<Double, Double> before = shares.floorEntry(time - TOLERANCE_SECONDS);
        Map.Entry<Double, Double> after = shares.floorEntry(time + TOLERANCE_SECONDS);
        return before != null && after != null && after.getValue() < before.getValue();
    }
}
