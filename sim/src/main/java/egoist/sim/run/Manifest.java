package egoist.sim.run;

import egoist.cli.UserError;
import egoist.cli.Version;
import egoist.io.AtomicFiles;
import egoist.io.Sha256;
import egoist.program.ScriptProgram;
import egoist.sim.data.FileSummary;
import egoist.sim.deploy.DeployFacts;
import egoist.sim.experiment.Simulation;
import egoist.sim.group.Group;
import egoist.sim.input.ReadSummary;
import egoist.sim.program.KeptProgram;
import egoist.sim.report.Treatment;
import egoist.sim.report.compare.OverlayRows;
import egoist.sim.report.compare.StudyFacts;
import egoist.sim.report.results.FolderModes;
import egoist.sim.report.results.GroupSummary;
import egoist.sim.report.results.ManifestPaths;
import egoist.sim.report.results.MessageAdvice;
import egoist.sim.report.results.ObservationTable;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.results.RunPeriod;
import egoist.sim.report.results.ShareBasis;
import egoist.sim.report.results.StoredFailures;
import egoist.sim.report.text.PolicyNotes;
import egoist.sim.report.whatif.NoVerdict;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import egoist.sim.result.OwnOutcome;
import egoist.sim.result.StoredNotes;
import egoist.sim.scenario.FaultNotes;
import egoist.sim.scenario.RecordingPolicies;
import egoist.sim.scenario.Scenario;
import egoist.sim.scenario.ScenarioChurn;
import egoist.sim.scenario.Sweep;
import egoist.sim.scenario.Unused;
import egoist.sim.store.SimulationKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads and writes {@code manifest.json}, the file in a result folder that records the experiment's status, its
 * warnings and everything needed to repeat it. Paths are stored in a form that allows the folder to be moved; see
 * {@link ManifestPaths}.
 */
public final class Manifest {
    public static final String FILE = "manifest.json";

    /** The field that says how many of the first warnings about the ranking follow from the scenario alone. */
    private static final String SCENARIO_LIMITS = "scenario_limits";

    private final Path directory;
    private final ManifestPaths paths;
    private final List<Note> faultEffects;
    private final Map<String, List<Double>> massFailures = new LinkedHashMap<>();
    private final Optional<Map<String, Object>> deployFacts;
    private final List<String> unusedNetwork;
    private final RunSpec spec;
    private final Sweep sweep;
    private final SimulationKeys keys;
    private final Set<Note> notes = new LinkedHashSet<>();
    private final Map<String, String> digests = new LinkedHashMap<>();
    private List<Map<String, Object>> programs = List.of();
    private final Set<Note> limits = new LinkedHashSet<>();
    private final Set<Treatment> failed = new LinkedHashSet<>();
    private final List<Map<String, Object>> failures = new ArrayList<>();
    private List<OwnOutcome> measures = List.of();

    /** The description of the data files by the run that made the simulations; null if that is this run. */
    private @Nullable List<Map<String, Object>> takenData;

    private String engine = "";
    private boolean recorded;
    private int scenarioLimits;
    private List<String> policyNotes;
    private String version = Version.text();
    private String commit = Version.commit();
    private String defaultFigure = ComparisonSettings.DEFAULT.by();

    Manifest(Path directory, RunSpec spec, Sweep sweep, SimulationKeys keys) {
        this.directory = directory;
        this.spec = spec;
        this.sweep = sweep;
        this.keys = keys;
        this.paths = new ManifestPaths(directory);
        this.deployFacts = DeployFacts.of(sweep);
        this.faultEffects = sweep.faultEffects();
        this.unusedNetwork = Unused.networkKeys(sweep, spec.selected(sweep));
        sweep.scenarios().forEach((point, scenario) -> {
            if (ScenarioChurn.hasTrace(scenario)) {
                massFailures.put(
                        point.toString(),
                        FaultNotes.massFailures(scenario).stream()
                                .map(micros -> micros / 1e6)
                                .toList());
            }
        });
        limits.addAll(sweep.notes());
        limits.addAll(Unused.stored(sweep, spec.selected(sweep)));
        sweep.scenarios()
                .values()
                .forEach(scenario -> PolicyNotes.relayLimits(scenario).forEach(this::limit));
        spec.selected(sweep).forEach(each -> PolicyNotes.unequalTerms(each).forEach(this::limit));
        spec.selected(sweep).forEach(each -> PolicyNotes.warnings(each).forEach(this::limit));
        scenarioLimits = limits.size();
        policyNotes = spec.policyNotes(sweep);
        keys.data().forEach((file, digest) -> digests.put(paths.record(Path.of(file)), digest));
    }

    /** Adds notes for readers of the results. */
    void note(Collection<String> sentences) {
        sentences.forEach(sentence -> note(NoteKind.BACKGROUND.note(sentence)));
    }

    /** Adds a note that is not shown with the ranking. */
    void note(Note note) {
        notes.add(note);
    }

    /** Adds a warning that is shown with every ranking. */
    void limit(Note note) {
        limits.add(note);
    }

    /** Adds a warning that is shown with every ranking, and also lists it among the manifest's notes for scripts. */
    void limitAndNote(Note note) {
        limits.add(note);
        notes.add(note);
    }

    /**
     * Records a failed simulation, so that its policy and settings have a row in every ranking even without any result.
     */
    void failed(Simulation simulation) {
        failed.add(new Treatment(
                simulation.label(), simulation.degree(), simulation.peers(), simulation.metric(), simulation.point()));
    }

    /** Records why a simulation or one of its measures failed. */
    void explain(RunFolder.Failure failure, boolean live) {
        failures.add(StoredFailures.entry(failure.simulation(), failure.cause(), live));
    }

    /** Copies the user's programs into the result folder and records them. */
    void programs(List<KeptProgram> opened) throws IOException {
        programs = ProgramCopies.keep(directory, opened);
        ScriptProgram.warnings(opened.stream().map(KeptProgram::facts))
                .map(NoteKind.OTHER::note)
                .forEach(this::limit);
    }

    /** Records what the user's measures have declared. */
    void measures(List<OwnOutcome> declared) {
        measures = declared;
    }

    boolean isShard() {
        return spec.shard() != null;
    }

    /** Records where the run is executed, for example on local threads or on a cluster. */
    void engine(String place) {
        engine = place;
    }

    /** Marks the results as those of a real overlay. */
    void recorded() {
        recorded = true;
    }

    /**
     * Copies from the manifest of another run which version of Egoist ran the simulations, and with which input files.
     */
    void ranBy(ResultFolder run) {
        JsonNode other = run.manifest();
        ManifestPaths otherPaths = new ManifestPaths(run.directory());
        digests.clear();
        for (Map.Entry<String, JsonNode> file : other.path("data_sha256").properties()) {
            digests.put(
                    paths.record(otherPaths.resolve(file.getKey())),
                    file.getValue().asString(""));
        }
        takenData = other.path("data")
                .valueStream()
                .map(file -> moved(file, otherPaths))
                .toList();
        version = other.path("egoist").asString("");
        commit = other.path("commit").asString("");
        defaultFigure = ComparisonSettings.defaultIn(other).by();
        takeScenarioNotes(other);
    }

    private Map<String, Object> moved(JsonNode file, ManifestPaths from) {
        Map<String, Object> entry = new LinkedHashMap<>();
        file.properties().forEach(field -> entry.put(field.getKey(), field.getValue()));
        entry.put("file", paths.record(from.resolve(file.path("file").asString(""))));
        return entry;
    }

    /** Takes the notes on the scenario from a run that has started the user's programs, and so knew their properties. */
    void takeScenarioNotes(JsonNode other) {
        if (other.has(SCENARIO_LIMITS)) {
            List<Note> later = limits.stream().skip(scenarioLimits).toList();
            limits.clear();
            StoredNotes.in(other, List.of()).stream()
                    .limit(Math.max(0, other.path(SCENARIO_LIMITS).asInt(0)))
                    .forEach(limits::add);
            scenarioLimits = limits.size();
            limits.addAll(later);
            policyNotes = other.path("policy_notes")
                    .valueStream()
                    .map(note -> note.asString(""))
                    .toList();
        }
    }

    List<String> policyNotes() {
        return policyNotes;
    }

    /** Returns the notes, without duplicates. */
    List<Note> notes() {
        return List.copyOf(notes);
    }

    /** Writes the manifest atomically. */
    void write(String status, int simulations, double seconds) throws IOException {
        Scenario scenario = sweep.base();
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("version", 1);
        document.put("egoist", version);
        document.put("commit", commit);
        document.put("build", keys.build());
        document.put("name", scenario.name());
        document.put("description", scenario.description());
        document.put("scenario", spec.text());
        document.put("scenario_file", paths.record(spec.file()));
        document.put("set", spec.overrides());
        document.put("directory", paths.record(spec.directory()));
        document.put("scenario_sha256", Sha256.of(spec.text() + "\n" + String.join("\n", spec.overrides())));
        document.put("data_sha256", digests);
        document.put("programs", programs);
        document.put("network", network(scenario));
        document.put("network_unused", unusedNetwork);
        document.put("churn", recorded ? "" : ChurnText.of(sweep.scenarios().values()));
        document.put("axes", sweep.axes());
        document.put(StudyFacts.CHOICES, sweep.choices());
        sweep.comparison().ifPresent(comparison -> document.put(ComparisonSettings.KEY, comparison.values()));
        document.put(ComparisonSettings.DEFAULT_FIGURE, defaultFigure);
        if (sweep.scenarios().values().stream().allMatch(point -> point.mode() == scenario.mode())) {
            document.put(
                    FolderModes.FIELD,
                    recorded ? FolderModes.RECORDED : scenario.mode().toString());
        }
        document.put("speed_up", scenario.speedUp().factor());
        document.put("protocol_defaults", scenario.setting("protocol.defaults"));
        SweepTimes times = new SweepTimes(sweep);
        document.put("warmup_seconds", times.warmups());
        document.put(RunPeriod.FIELD, times.timings());
        document.put(ObservationTable.DEADLINES, times.deadlines());
        document.put(MessageAdvice.FIELD, times.messageLoads());
        document.put("fault_seconds", times.faults());
        document.put(
                StoredNotes.FAULTS,
                faultEffects.stream().map(StoredNotes::entry).toList());
        document.put(RunPeriod.MASS_FAILURES, massFailures);
        document.put("own_policies", ownPolicies());
        document.put(GroupSummary.POLICIES, groupPolicies());
        if (recorded || sweep.scenarios().values().stream().anyMatch(Scenario::keepsHistory)) {
            document.put("history", recorded ? "samples" : "events");
        }
        if (document.containsKey("history") || !measures.isEmpty()) {
            document.put(
                    OwnOutcome.FIELD, measures.stream().map(OwnOutcome::entry).toList());
            document.put(
                    OwnOutcome.RECORDERS,
                    RecordingPolicies.labels(sweep.scenarios().values()));
        }
        deployFacts.ifPresentOrElse(
                facts -> document.put(OverlayRows.FACTS, facts),
                () -> DeployFacts.whyNone(sweep).ifPresent(reason -> document.put(NoVerdict.FIELD, reason)));
        document.put("only", spec.only());
        document.put("shard", spec.shard() == null ? "" : spec.shard().toString());
        document.put("until_ci", spec.untilCi());
        document.put("max_seeds", spec.mostSeeds());
        document.put("seed", scenario.seed());
        document.put("seeds", scenario.seeds());
        document.put("java", Runtime.version().toString());
        document.put("os", System.getProperty("os.name") + " " + System.getProperty("os.arch"));
        document.put("processor", processor());
        document.put("processors", Runtime.getRuntime().availableProcessors());
        document.put("engine", engine);
        document.put("status", status);
        document.put("cells", simulations);
        document.put("wall_seconds", Math.round(seconds * 100) / 100.0);
        document.put("data", takenData == null ? data(sweep) : takenData);
        document.put("notes", Note.texts(notes));
        document.put(StoredNotes.FIELD, limits.stream().map(StoredNotes::entry).toList());
        // Records become maps, because Jackson cannot inspect a class beside the older annotations that Spark loads.
        document.put(
                ObservationTable.FAILED,
                failed.stream()
                        .map(one -> new TreeMap<>(Map.of(
                                "policy",
                                one.policy(),
                                "degree",
                                one.degree(),
                                "peers",
                                one.peers(),
                                "metric",
                                one.metric(),
                                "point",
                                Map.of("values", one.point().values()))))
                        .toList());
        document.put(StoredFailures.FIELD, failures);
        document.put("policy_notes", recorded ? List.of() : List.copyOf(policyNotes));
        document.put(SCENARIO_LIMITS, scenarioLimits);
        if (sweep.scenarios().values().stream().anyMatch(PolicyNotes::weighted)) {
            document.put("weighted_peers", true);
        }
        ShareBasis.record(sweep.scenarios().values(), document);
        String json = JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(document) + "\n";
        Path temporary = directory.resolve(FILE + ".tmp");
        AtomicFiles.replace(directory.resolve(FILE), temporary, () -> Files.writeString(temporary, json));
    }

    /** Returns the labels of the policies that are the user's own programs. */
    private List<String> ownPolicies() {
        return sweep.scenarios().values().stream()
                .flatMap(scenario -> scenario.policies().stream())
                .filter(policy -> policy.selection().program() != null)
                .map(Scenario.Chosen::label)
                .distinct()
                .toList();
    }

    /** Returns the policies of the groups that have their own. A sweep can give one group several. */
    private Map<String, Set<String>> groupPolicies() {
        Map<String, Set<String>> labels = new LinkedHashMap<>();
        for (Scenario scenario : sweep.scenarios().values()) {
            for (Group group : scenario.groups().all()) {
                Group.Policy own = group.policy();
                if (own != null) {
                    labels.computeIfAbsent(group.name(), name -> new LinkedHashSet<>())
                            .add(own.selection().label());
                }
            }
        }
        return labels;
    }

    /** Describes how each data file was read. */
    private List<Map<String, Object>> data(Sweep sweep) {
        List<Map<String, Object>> files = new ArrayList<>();
        for (FileSummary file : sweep.data()) {
            ReadSummary read = file.understood();
            Map<String, Object> entry = new LinkedHashMap<>();
            entry.put("file", paths.record(file.file()));
            entry.put("form", read.format());
            entry.put("nodes", read.nodes());
            entry.put("names", read.names());
            entry.put("unit", read.unit());
            entry.put("unit_origin", read.choices().unitOrigin());
            entry.put("format", read.choices().format());
            entry.put("from", read.choices().from());
            entry.put("to", read.choices().to());
            entry.put("value", read.choices().value());
            entry.put("rows_left_out", read.choices().rowsLeftOut());
            entry.put("columns_left_out", read.choices().columnsLeftOut());
            entry.put("spread_unit", read.range().unit());
            entry.put("minimum", read.range().minimum());
            entry.put("median", read.range().median());
            entry.put("maximum", read.range().maximum());
            entry.put("not_measured", read.missing());
            entry.put("notes", read.notes());
            entry.put("warnings", read.warnings());
            entry.put("line", file.line());
            files.add(entry);
        }
        return files;
    }

    /** Returns the settings that identify the network. Data files are identified separately, by their hashes. */
    private static Map<String, String> network(Scenario scenario) {
        Map<String, String> settings = new LinkedHashMap<>();
        scenario.settings().stream()
                .filter(setting -> setting.path().startsWith("network."))
                .forEach(setting -> settings.put(setting.path(), setting.value()));
        for (String key : List.copyOf(settings.keySet())) {
            if (key.endsWith(".file")) {
                settings.remove(key);
                // A data file overrides any data set named beside it, so that data set must not count as part of the
                // network.
                settings.replace(key.replaceFirst("file$", "data"), "none");
            }
        }
        return settings;
    }

    /** Returns the processor's model name, or an empty string if the operating system does not report one. */
    private static String processor() {
        try (Stream<String> lines = Files.lines(Path.of("/proc/cpuinfo"), StandardCharsets.UTF_8)) {
            return lines.filter(line -> line.startsWith("model name"))
                    .map(line -> line.substring(line.indexOf(':') + 1).strip())
                    .findFirst()
                    .orElse("");
        } catch (IOException | UncheckedIOException e) {
            return "";
        }
    }

    /**
     * Reads the specification of the run in a folder.
     *
     * @throws UserError if the manifest does not contain one
     */
    public static RunSpec spec(Path directory) {
        JsonNode manifest = new ResultFolder(directory).manifest();
        String text = manifest.path("scenario").asString("");
        if (text.isEmpty()) {
            throw new UserError(directory + " has no " + FILE + ", which describes the run");
        }
        List<String> overrides = new ArrayList<>();
        manifest.path("set").forEach(override -> overrides.add(override.asString("")));
        String shard = manifest.path("shard").asString("");
        ManifestPaths paths = new ManifestPaths(directory);
        return new RunSpec(
                paths.resolve(manifest.path("scenario_file").asString("scenario.yaml")),
                text,
                overrides,
                paths.resolve(manifest.path("directory").asString(".")),
                manifest.path("only").asString(""),
                shard.isEmpty() ? null : Shard.parse(shard),
                manifest.path("until_ci").asDouble(0),
                manifest.path("max_seeds").asInt(0));
    }
}
