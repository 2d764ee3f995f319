package egoist.sim.report.results;

import egoist.sim.measure.MeasureLabels;
import egoist.sim.report.SeedValues;
import egoist.sim.report.Treatment;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.GroupColumns;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import egoist.sim.result.Outcome;
import egoist.sim.result.Outcomes;
import egoist.sim.result.OwnOutcome;
import egoist.sim.result.RecordNames;
import egoist.sim.result.ResultColumn;
import egoist.sim.result.StoredNotes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * All results of an experiment as one table in memory, for the statistical analysis. The table has a value for each
 * neighbour selection policy, combination of parameters, measured quantity and random seed. It merges {@code runs.csv},
 * {@code measures.csv} and {@code groups.csv}. A quantity of one group of peers has the suffix {@code :group-NAME}.
 */
public final class ObservationTable {
    /** The manifest's field for the treatments of which simulations failed. */
    public static final String FAILED = "failed";

    /** The manifest's field for the longest deadline of the messages at each point of the sweep. */
    public static final String DEADLINES = "deadline_ms";

    /** What follows the name of an outcome and precedes that of a group. */
    public static final String OF_GROUP = ":group-";

    private final Map<Treatment, Map<String, Map<Integer, Double>>> table = new LinkedHashMap<>();
    private final Map<Treatment, Set<Integer>> finished = new HashMap<>();
    private final Set<Treatment> withFailures = new HashSet<>();
    private final Set<String> names = new TreeSet<>();
    private final Set<String> groups = new LinkedHashSet<>();
    private final Map<String, Outcome> described = new HashMap<>();
    private final Map<Treatment.Setting, Boolean> smallPenalty = new HashMap<>();
    private final Set<Treatment> withoutPenalty = new HashSet<>();
    private Trends trends;
    private final JsonNode manifest;
    private final Map<String, OwnOutcome> own;
    private final ComparisonSettings comparison;
    private final List<Note> limits = new ArrayList<>();

    /** The seeds that the run should have. {@code --until-ci} gives each setting its own. */
    private final Map<Optional<Treatment.Setting>, Set<Integer>> planned = new HashMap<>();

    private ObservationTable(JsonNode manifest) {
        this.manifest = manifest;
        this.trends = new Trends(manifest, List.of(), List.of());
        this.own = OwnOutcome.in(manifest);
        this.comparison = ComparisonSettings.in(manifest).orElse(ComparisonSettings.DEFAULT);
    }

    /** @param whole whether to read the measures and groups too, besides the results of all peers */
    public static ObservationTable of(ResultFolder folder, boolean whole) {
        ObservationTable read = new ObservationTable(folder.manifest());
        List<ResultRows.Run> runs = folder.runs();
        runs.forEach(run -> read.addRun(run.treatment(), run.seed(), run.figures()));
        if (!FolderModes.isRecording(folder)) {
            read.trends = new Trends(read.manifest, runs, folder.samples());
        }
        read.addManifest();
        if (whole) {
            MeasureColumn.forEachWithInfinite(folder, read::add);
            folder.groupRuns().forEach(read::addGroup);
            read.addCountsOfZero();
        }
        return read;
    }

    /** Returns a table with only the given cost of each seed. */
    public static ObservationTable ofCosts(Map<Treatment, Map<Integer, Double>> costs) {
        ObservationTable read = new ObservationTable(JsonNodeFactory.instance.objectNode());
        costs.forEach((treatment, seeds) ->
                seeds.forEach((seed, cost) -> read.addRun(treatment, seed, Map.of(ResultColumn.COST, cost))));
        return read;
    }

    private void addRun(Treatment treatment, int seed, Map<ResultColumn, Double> figures) {
        finished.computeIfAbsent(treatment, key -> new LinkedHashSet<>()).add(seed);
        plannedFor(treatment).add(seed);
        if (ResultColumn.lacksPenalty(column -> figures.getOrDefault(column, Double.NaN))) {
            withoutPenalty.add(treatment);
        }
        figures.forEach((column, value) -> {
            if (!value.isNaN()) {
                add(treatment, seed, column.name(), value);
            }
        });
    }

    private void add(Treatment treatment, int seed, String name, double value) {
        names.add(name);
        table.computeIfAbsent(treatment, key -> new LinkedHashMap<>())
                .computeIfAbsent(name, key -> new HashMap<>())
                .put(seed, value);
    }

    private void addCountsOfZero() {
        List<String> counts = own.values().stream()
                .filter(outcome -> outcome.absence() == Outcome.Absence.NO_EVENT)
                .map(OwnOutcome::name)
                .toList();
        Set<String> recorders = new HashSet<>();
        manifest.path(OwnOutcome.RECORDERS).forEach(label -> recorders.add(label.asString("")));
        // Older results do not list the policies that can record numbers, so any policy with a recorded number counts.
        treatments().stream()
                .filter(treatment -> !Collections.disjoint(names(treatment), counts))
                .forEach(treatment -> recorders.add(treatment.policy()));
        for (Treatment treatment : finished.keySet()) {
            if (recorders.contains(treatment.policy())) {
                for (String name : counts) {
                    values(treatment, name)
                            .bySeed()
                            .forEach((seed, count) -> add(treatment, seed, name, count.isNaN() ? 0 : count));
                }
            }
        }
    }

    private void addGroup(ResultRows.GroupRun row) {
        ResultRows.Run run = row.run();
        groups.add(row.group());
        if (GroupColumns.hadPeers(run::value)) {
            String label = labelOfGroupTimes(run.treatment());
            run.figures()
                    .forEach((column, value) -> add(
                            run.treatment(),
                            run.seed(),
                            MeasureLabels.labelled(column.unit().equals("ms") ? label : "", column.name())
                                    + OF_GROUP
                                    + row.group(),
                            value));
        }
    }

    private void addManifest() {
        for (JsonNode failed : manifest.path(FAILED)) {
            Treatment treatment = JsonMapper.shared().treeToValue(failed, Treatment.class);
            withFailures.add(treatment);
            table.putIfAbsent(treatment, new LinkedHashMap<>());
        }
        String status = manifest.path("status").asString("complete");
        boolean onlyMeasures = manifest.has(FAILED) && manifest.path(FAILED).isEmpty();
        String shard = manifest.path("shard").asString("");
        if (!status.equals("complete")) {
            String fact = !status.equals("partial")
                    ? "the run did not finish, so results are missing"
                    : onlyMeasures ? "a measure failed" : "some simulations of the run failed";
            limits.add(NoteKind.MISSING_RESULTS.note(fact + StoredFailures.explain(manifest)));
        } else if (!shard.isEmpty()) {
            limits.add(NoteKind.MISSING_RESULTS.note(
                    "this is only part " + shard + " of a run; 'merge' combines the parts"));
        }
        boolean hasOwnSeeds = manifest.path("only").asString("").matches("(?s).*\\bseed\\b.*")
                || manifest.path(FolderModes.FIELD).asString("").equals(FolderModes.RECORDED);
        if (!limits.isEmpty() && !hasOwnSeeds) {
            List<Integer> seeds =
                    IntStream.range(0, manifest.path("seeds").asInt(0)).boxed().toList();
            table.keySet().forEach(treatment -> plannedFor(treatment).addAll(seeds));
        }
        limits.addAll(StoredNotes.in(
                manifest,
                table.keySet().stream().map(Treatment::policy).distinct().toList()));
    }

    private Set<Integer> plannedFor(Treatment treatment) {
        return planned.computeIfAbsent(
                Optional.of(treatment.setting())
                        .filter(setting -> manifest.path("until_ci").asDouble(0) > 0),
                key -> new HashSet<>());
    }

    /**
     * Returns the seeds that a treatment would have if no simulation had failed or been left out. Seeds that a stopped
     * run has not reached say nothing about a treatment, and so do not count.
     */
    public Set<Integer> planned(Treatment treatment) {
        boolean stopped = manifest.path("status").asString("").matches("interrupted|running");
        return Collections.unmodifiableSet(
                stopped && !withFailures.contains(treatment)
                        ? finished.getOrDefault(treatment, Set.of())
                        : plannedFor(treatment));
    }

    /** Returns the label of the first application propagation, whose times are in {@code groups.csv}. */
    public String labelOfGroupTimes(Treatment treatment) {
        return names(treatment).stream()
                .filter(name -> name.endsWith("propagation-reached"))
                .map(MeasureLabels::label)
                .findFirst()
                .orElse("");
    }

    /** Returns whether a treatment's cost covers only the paths that exist. */
    public boolean lacksPenalty(Treatment treatment) {
        return withoutPenalty.contains(treatment);
    }

    /** Returns whether the cost of every treatment that has results covers only the paths that exist. */
    public boolean lacksPenalty() {
        return !finished.isEmpty() && withoutPenalty.containsAll(finished.keySet());
    }

    /** Returns whether the files have the definitions of {@link EarlierResults}. */
    public boolean isEarlier() {
        return EarlierResults.areDescribedBy(manifest);
    }

    /**
     * Returns whether the penalty for a missing path is below the cost of some existing path in a treatment's setting.
     * Losing a path can then lower the cost.
     */
    public boolean rewardsMissingPaths(Treatment treatment) {
        if (smallPenalty.isEmpty()) {
            table.keySet().stream()
                    .collect(Collectors.groupingBy(Treatment::setting))
                    .forEach((setting, all) -> smallPenalty.put(setting, hasSmallPenalty(all)));
        }
        return !treatment.widerIsBetter() && smallPenalty.getOrDefault(treatment.setting(), false);
    }

    private boolean hasSmallPenalty(List<Treatment> setting) {
        double longest = setting.stream()
                .mapToDouble(each -> values(each, "path-cost:max").average())
                .filter(Double::isFinite)
                .max()
                .orElse(0);
        return setting.stream()
                .anyMatch(each ->
                        values(each, ResultColumn.UNREACHABLE_SHARE.name()).average() > 0
                                && values(each, ResultColumn.PENALTY.name()).average() < longest);
    }

    /** Returns the longest deadline of a treatment's messages; NaN if the run has not recorded it. */
    public double deadlineMillis(Treatment treatment) {
        return manifest.path(DEADLINES).path(treatment.point().toString()).asDouble(Double.NaN);
    }

    public MessageAdvice messageAdvice(Treatment treatment, String className) {
        return MessageAdvice.of(manifest, treatment.point().toString(), className);
    }

    /** Returns the trend of an outcome, or that of the cost if the outcome has no samples. */
    public Trend trend(Treatment treatment, String name) {
        return switch (outcome(name).samples()) {
            case OVERLAY -> trends.of(treatment, name);
            case RECORDED -> trends.ofRecord(treatment, column(name, false), series(treatment, name));
            case NONE -> Trend.NONE;
        };
    }

    /** Returns the values of a record by their time in seconds. */
    private SortedMap<Double, SeedValues> series(Treatment treatment, String name) {
        SortedMap<Double, SeedValues> series = new TreeMap<>();
        for (String sample : names(treatment)) {
            if (sample.startsWith(name + ":")) {
                RecordNames.time(sample).ifPresent(time -> series.put(time, values(treatment, sample)));
            }
        }
        return series;
    }

    public Set<Treatment> treatments() {
        return table.keySet();
    }

    /** Returns the names of the swept settings. */
    public List<String> axes() {
        return manifest.path("axes")
                .valueStream()
                .map(axis -> axis.asString(""))
                .toList();
    }

    public List<String> groups() {
        return List.copyOf(groups);
    }

    public List<Note> limits() {
        return limits;
    }

    /** Returns the outcomes that any treatment has, in alphabetical order. */
    public Set<String> names() {
        return names;
    }

    /** Returns the outcomes of a treatment, in the order of the files; none if all its simulations failed. */
    public Set<String> names(Treatment treatment) {
        return table.getOrDefault(treatment, Map.of()).keySet();
    }

    /** Returns the values of an outcome for all finished seeds of a treatment. An infinite one counts as missing. */
    public SeedValues values(Treatment treatment, String name) {
        return stored(treatment, name).map(value -> Double.isFinite(value) ? value : Double.NaN);
    }

    /** Like {@link #values}, but with the infinite values. The time of an event that never happened is infinite too. */
    public SeedValues withInfinite(Treatment treatment, String name) {
        String plain = MeasureLabels.plain(name);
        SeedValues values = stored(treatment, name);
        if (plain.equals(ResultColumn.REST_EPOCH.name())) {
            return neverBelowOne(values, values(treatment, ResultColumn.UNCONVERGED.name()));
        }
        if (!names(treatment).contains(name) || own(name).isPresent()) {
            return values;
        }
        if (plain.matches("(propagation|reception)-.*-ms(:.*)?")) {
            String reached = MeasureLabels.labelled(MeasureLabels.label(name), "propagation-reached");
            return neverBelowOne(values, values(treatment, reached));
        }
        return plain.startsWith("broadcast-finish-s") ? neverBelowOne(values, values.map(any -> 0)) : values;
    }

    /** The files leave a time empty if the share that it waits for was not reached. */
    private static SeedValues neverBelowOne(SeedValues times, SeedValues shares) {
        return times.with(shares, (time, share) -> Double.isNaN(time) && share < 1 ? Double.POSITIVE_INFINITY : time);
    }

    private SeedValues stored(Treatment treatment, String name) {
        Map<Integer, Double> values = table.getOrDefault(treatment, Map.of()).getOrDefault(name, Map.of());
        double absent = isZeroIfAbsent(name) ? 0 : Double.NaN;
        return SeedValues.of(
                finished.getOrDefault(treatment, Set.of()),
                Integer::intValue,
                seed -> values.getOrDefault(seed, absent));
    }

    /**
     * Describes an outcome of this run. A user's result takes precedence, and has the direction that the run's
     * comparison gives it.
     */
    public Outcome outcome(String name) {
        return described.computeIfAbsent(
                name,
                key -> own(key).map(outcome -> outcome.describe(key, comparison.prefersMore(key)))
                        .orElseGet(() -> ResultColumn.COST.isCalled(key) && lacksPenalty()
                                ? Outcomes.describe(ResultColumn.PATH_COST.name())
                                        .called(ResultColumn.COST.name())
                                : Outcomes.describe(Outcomes.declaredName(key))));
    }

    /** Returns an outcome as a column; see {@link Outcome#column}. */
    public ResultColumn column(String name, boolean moreIsBetter) {
        return outcome(name).column(moreIsBetter);
    }

    /** A name without a label stands for all labels, unless Egoist has measured something of that name. */
    private Optional<OwnOutcome> own(String name) {
        String base = name.split(":", 2)[0];
        return Optional.ofNullable(own.get(base))
                .or(() -> own.values().stream()
                        .filter(outcome -> !names.contains(name)
                                && MeasureLabels.plain(outcome.name()).equals(base))
                        .findFirst());
    }

    /** Returns whether a run leaves an outcome out if it is 0. */
    public boolean isZeroIfAbsent(String name) {
        return outcome(name).absence() == Outcome.Absence.ZERO;
    }
}
