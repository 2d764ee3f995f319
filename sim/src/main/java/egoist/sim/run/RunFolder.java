package egoist.sim.run;

import egoist.cli.UserError;
import egoist.io.FileTrouble;
import egoist.sim.experiment.ExperimentRunner;
import egoist.sim.experiment.Grid;
import egoist.sim.experiment.Simulation;
import egoist.sim.experiment.SimulationResult;
import egoist.sim.messages.DeliveryRows;
import egoist.sim.program.KeptProgram;
import egoist.sim.report.MeasureSummary;
import egoist.sim.report.Summary;
import egoist.sim.report.compare.FolderComparisons;
import egoist.sim.report.compare.ModeSummary;
import egoist.sim.report.compare.ResultNotes;
import egoist.sim.report.csv.GroupFiles;
import egoist.sim.report.csv.ResultFiles;
import egoist.sim.report.results.FolderModes;
import egoist.sim.report.results.GroupSummary;
import egoist.sim.report.results.InvalidResultsException;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.text.ModeTables;
import egoist.sim.report.text.RankingFile;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.EstimatedShares;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import egoist.sim.result.Outcomes;
import egoist.sim.result.Remedy;
import egoist.sim.result.ResultColumn;
import egoist.sim.run.live.LiveNotes;
import egoist.sim.run.live.LivePlan;
import egoist.sim.scenario.RecordingPolicies;
import egoist.sim.scenario.Sweep;
import egoist.sim.store.SimulationKeys;
import egoist.sim.store.SimulationMeasures;
import egoist.sim.store.SimulationRecord;
import egoist.sim.store.SimulationStore;
import egoist.sim.sweep.Point;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/**
 * Writes the result folder of one experiment: its CSV files, {@code manifest.json} and the HTML report. The folder is
 * opened and locked before the first simulation starts. Each simulation's result is stored there as soon as it is
 * finished, so that an interrupted experiment can be resumed.
 */
public final class RunFolder implements AutoCloseable {

    private static final Set<String> OURS = Set.of(SimulationStore.FOLDER, Manifest.FILE + ".tmp");

    private final Path directory;
    private final List<String> axes;
    private final boolean grouped;
    private final Sweep sweep;
    private final Grid grid;
    private final RawFiles raw;
    private final SimulationKeys keys;
    private final SimulationStore store;
    private final Manifest manifest;
    private final List<SimulationResult> finished = new ArrayList<>();
    private final List<Failure> failures = new ArrayList<>();
    private final List<Simulation> unlistedMeshes = new ArrayList<>();
    private final SimulationNotes simulationNotes = new SimulationNotes();
    private OwnResults own = new OwnResults();
    private ResultFiles files;
    private Optional<FolderLock> lock = Optional.empty();
    private Optional<EarlierFiles> earlier = Optional.empty();

    /** A simulation that could not be run. */
    public record Failure(Simulation simulation, RuntimeException cause) {}

    private record NetworkKey(Point point, int peers, int seed) {}

    private RunFolder(Path directory, Sweep sweep, SimulationKeys keys, Manifest manifest, SimulationStore store)
            throws IOException {
        this.directory = directory;
        this.axes = sweep.axes();
        this.grouped = sweep.hasGroups();
        this.sweep = sweep;
        this.grid = Grid.of(sweep);
        this.raw = new RawFiles(directory, axes);
        this.keys = keys;
        this.manifest = manifest;
        this.store = store;
        this.files = new ResultFiles(
                directory, axes, ResultColumn.ALL, grouped, EstimatedShares.in(sweep.notes()), sweep.pulling());
    }

    /**
     * Creates the folder, or reuses that of an earlier run. Rejects a folder that has unrelated visible files, or that
     * another run is using.
     */
    public static RunFolder open(Path directory, RunSpec spec, Sweep sweep, SimulationKeys keys) throws IOException {
        if (directory.toString().isBlank()) {
            throw new UserError("--out is empty; give a folder");
        }
        if (Files.exists(directory) && !Files.isDirectory(directory)) {
            throw new UserError("--out " + directory + " is a file; give a folder");
        }
        if (Files.isDirectory(directory) && !Files.exists(directory.resolve(Manifest.FILE))) {
            try (Stream<Path> content = Files.list(directory)) {
                if (content.map(path -> String.valueOf(path.getFileName()))
                        .anyMatch(name -> !OURS.contains(name) && !name.startsWith("."))) {
                    throw new UserError("--out " + directory
                            + " contains other files; give a new or empty folder, or that of an earlier run");
                }
            }
        }
        if (holdsRecording(directory)) {
            throw new UserError("--out " + directory
                    + " holds the recording of a real overlay, which a run would overwrite; give another folder");
        }
        Files.createDirectories(directory);
        SimulationStore store = SimulationStore.in(directory);
        FolderLock lock = FolderLock.take(directory, FileChannel::tryLock);
        try {
            EarlierFiles earlier = EarlierFiles.remove(directory, spec);
            Manifest manifest = new Manifest(directory, spec, sweep, keys);
            manifest.write("running", 0, 0);
            store.sweepUp();
            RunFolder folder = new RunFolder(directory, sweep, keys, manifest, store);
            folder.lock = Optional.of(lock);
            folder.earlier = Optional.of(earlier);
            return folder;
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /**
     * Writes the result files for the simulations that a run has stored so far into an empty folder. The run's folder
     * is only read.
     */
    static void writeSnapshot(ResultFolder run, RunSpec spec, Sweep sweep, Path directory) throws IOException {
        Grid grid = Grid.of(sweep);
        SimulationKeys keys = SimulationKeys.of(sweep, grid);
        Map<Grid.Setting, Integer> seeds = new HashMap<>();
        if (spec.untilCi() > 0) {
            grid.simulations()
                    .forEach(simulation ->
                            seeds.put(Grid.Setting.of(simulation), Math.max(spec.mostSeeds(), simulation.seed() + 1)));
        }
        Manifest manifest = new Manifest(directory, spec, sweep, keys);
        manifest.takeScenarioNotes(run.manifest());
        manifest.programs(ProgramCopies.of(run.directory()));
        manifest.write("running", 0, 0);
        try (RunFolder folder =
                new RunFolder(directory, sweep, keys, manifest, SimulationStore.existing(run.directory()))) {
            Set<NetworkKey> placed = new HashSet<>();
            for (Simulation simulation : spec.simulations(grid, seeds)) {
                Optional<SimulationRecord> stored = folder.store.read(keys.key(simulation), simulation);
                if (stored.isPresent()) {
                    folder.writeRows(simulation, stored.get(), placed);
                }
            }
            String reference = grid.scenarios().values().iterator().next().reference();
            folder.summarize(reference, folder.summary(reference), 0, "running");
        }
    }

    private static boolean holdsRecording(Path directory) {
        try {
            return FolderModes.isRecording(new ResultFolder(directory));
        } catch (InvalidResultsException e) {
            return false; // A damaged manifest will be overwritten.
        }
    }

    /**
     * Describes the simulations and checkpoints that another build of Egoist left in a folder; empty if there are none.
     */
    public static String keptByAnotherBuild(Path directory, SimulationKeys keys) throws IOException {
        return EarlierFiles.ofAnotherBuild(directory, keys);
    }

    /** Returns the cause of an I/O failure as a phrase for an error message. */
    public static String reason(Exception exception) {
        Throwable cause = exception instanceof UncheckedIOException && exception.getCause() != null
                ? exception.getCause()
                : exception;
        if (cause instanceof FileAlreadyExistsException || cause instanceof NotDirectoryException) {
            return "a file of that name exists";
        }
        if (cause instanceof NoSuchFileException) {
            return "the parent folder does not exist or cannot be created";
        }
        return FileTrouble.reason(cause);
    }

    /** Returns a warning if the file system could not lock the folder. */
    public Optional<String> lockWarning() {
        return lock.flatMap(FolderLock::warning);
    }

    /** Returns the notes for the user on this run and its simulations. */
    public List<Note> typedNotes() {
        return manifest.notes();
    }

    /** Returns the notes on the run's policies. */
    public List<String> policyNotes() {
        return manifest.policyNotes();
    }

    /** Copies the user's programs into the folder, and removes the logs that no longer describe its simulations. */
    public void keep(List<KeptProgram> programs) throws IOException {
        if (earlier.isPresent()) {
            boolean keepsWork = !programs.isEmpty()
                    && grid.simulations().stream()
                            .map(keys::key)
                            .anyMatch(key -> store.has(key) || Files.exists(store.checkpoint(key)));
            earlier.get().removeLogs(programs, keepsWork);
        }
        manifest.programs(programs);
        // A report on the running folder needs to know the programs.
        manifest.write("running", 0, 0);
    }

    /** Records in the manifest where the run is executed, for example on local threads or on a cluster. */
    public void ranOn(String place) {
        manifest.engine(place);
    }

    /** Records in the manifest that the results were computed by another run, and not by this one. */
    public void takenFrom(ResultFolder other) {
        manifest.ranBy(other);
    }

    /** Adds a note to the {@link #typedNotes} and to every ranking. */
    void note(Note note) {
        manifest.limitAndNote(note);
    }

    ComparisonSettings comparison() {
        return sweep.comparison().orElse(ComparisonSettings.DEFAULT);
    }

    public Path directory() {
        return directory;
    }

    /** Summarizes the additional measures (those of {@code measures.csv}) of the simulations finished so far. */
    List<MeasureSummary.Row> measures(String reference) {
        List<String> recorders = RecordingPolicies.labels(sweep.scenarios().values());
        return MeasureSummary.of(
                finished.stream()
                        .map(run -> own.completed(
                                run, recorders.contains(run.simulation().label())))
                        .toList(),
                reference);
    }

    /** Summarizes the groups of the simulations finished so far; empty if the scenario has no groups. */
    List<GroupSummary> groups() {
        return GroupSummary.of(new ResultFolder(directory));
    }

    /** Compares the modes of the simulations finished so far; without rows if there is one mode. */
    ModeSummary modes() {
        return ModeSummary.of(new ResultFolder(directory));
    }

    public SimulationStore store() {
        return store;
    }

    /** Returns the number of simulations with a result. */
    public int finished() {
        return finished.size();
    }

    public List<Failure> failures() {
        return failures;
    }

    /** Returns the failures of the user's measures. The other results of these simulations are written. */
    public List<Failure> failedMeasures() {
        return own.failures();
    }

    /**
     * Stores the descriptions of the results that the user's measures and policies add. Readers need them to understand
     * the rows written so far.
     */
    void declareOutcomes() throws IOException {
        own.addAskedEvents(sweep, manifest.isShard());
        if (!own.outcomes().isEmpty()) {
            manifest.measures(own.outcomes());
            manifest.write("running", 0, 0);
        }
    }

    /**
     * Returns whether {@code compare.by} names a result that the user's measures and policies have not given. That is
     * unknown before the run, and in a shard.
     */
    public boolean lacksAskedMeasure() {
        boolean mayBeRecorded = sweep.comparison()
                .filter(asked -> Outcomes.find(asked.by()).isEmpty())
                .isPresent();
        return sweep.comparison().isPresent()
                && !manifest.isShard()
                && sweep.scenarios().values().stream()
                        .anyMatch(scenario -> !scenario.measures().isEmpty() || mayBeRecorded)
                && FolderComparisons.stored(new ResultFolder(directory), note -> {})
                        .isEmpty();
    }

    /** Returns how many of the given simulations an earlier run has finished. */
    public int known(List<Simulation> simulations) {
        return (int) simulations.stream()
                .filter(simulation -> store.has(keys.key(simulation)))
                .count();
    }

    /**
     * Starts the result files afresh, and returns a listener that appends each result to them. The locations of the
     * peers in a seed's network are written before the first result for that network.
     */
    public ExperimentRunner.Listener begin(IntConsumer done, Runnable onFailure) throws IOException {
        return begin(done, run -> {}, onFailure);
    }

    /** @param onFinish receives each result as soon as its simulation has finished */
    ExperimentRunner.Listener begin(IntConsumer done, Consumer<SimulationResult> onFinish, Runnable onFailure)
            throws IOException {
        files.close();
        files = new ResultFiles(
                directory, axes, ResultColumn.ALL, grouped, EstimatedShares.in(sweep.notes()), sweep.pulling());
        raw.delete();
        Files.deleteIfExists(directory.resolve(RankingFile.NAME));
        own = new OwnResults();
        finished.clear();
        failures.clear();
        simulationNotes.clear();
        unlistedMeshes.clear();
        Set<NetworkKey> placed = new HashSet<>();
        return new ExperimentRunner.Listener() {
            @Override
            public void done(int simulations, int total) {
                done.accept(simulations);
            }

            @Override
            public void finished(SimulationResult result) {
                onFinish.accept(result);
            }

            @Override
            public void result(SimulationResult result) {
                try {
                    write(result.simulation(), placed);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }

            @Override
            public void failed(Simulation simulation, RuntimeException cause) {
                if (cause instanceof UncheckedIOException) {
                    throw cause;
                }
                failures.add(new Failure(simulation, cause));
                failures.sort(
                        Comparator.comparingInt(failure -> failure.simulation().index()));
                onFailure.run();
            }
        };
    }

    private void write(Simulation simulation, Set<NetworkKey> placed) throws IOException {
        String key = keys.key(simulation);
        SimulationRecord stored = store.read(key, simulation)
                .orElseThrow(() -> new IOException("a finished simulation is missing from " + directory));
        writeRows(simulation, stored, placed);
        if (RawFiles.hasDeliveries(grid.scenario(simulation))) {
            raw.append(simulation, store.deliveries(key), DeliveryRows.FILES);
        }
        if (grid.scenario(simulation).writesHistory()) {
            raw.append(simulation, store.history(key), stored.historyFiles());
        }
    }

    private void writeRows(Simulation simulation, SimulationRecord stored, Set<NetworkKey> placed) throws IOException {
        SimulationRecord record = grid.scenario(simulation).measures().isEmpty()
                ? stored
                : own.addTo(stored, new SimulationMeasures(grid, simulation, store.history(keys.key(simulation))));
        own.addRecords(stored);
        if (store.hasOtherDelays(keys.key(simulation))) {
            note(
                    NoteKind.DIFFERENT_RUNS.note(
                            "each merged part has measured its own delays between the hosts; compare their host-delays.txt before you trust a small lead"));
        }
        finished.add(record.figures());
        Point point = simulation.point();
        if (placed.add(new NetworkKey(point, simulation.peers(), simulation.seed()))) {
            files.writePeers(point, simulation.seed(), record.places());
        }
        simulationNotes.add(simulation, record.notes());
        if (!simulation.listsFullMesh()
                && grid.links(simulation) >= simulation.peers() - 1
                && record.rows().rows().getOrDefault("wirings.csv", List.of()).isEmpty()) {
            unlistedMeshes.add(simulation);
        }
        files.write(simulation, record.rows());
    }

    /** Summarizes the finished simulations. */
    public List<Summary.Row> summary(String reference) {
        return Summary.of(finished, reference);
    }

    /** Writes the summary, the final manifest and the report. */
    public void finish(String reference, List<Summary.Row> rows, double seconds, boolean interrupted)
            throws IOException {
        String ending = failures.isEmpty() && failedMeasures().isEmpty() ? "complete" : "partial";
        summarize(reference, rows, seconds, interrupted ? "interrupted" : ending);
        if (earlier.isPresent()) {
            earlier.get().moveStalePlots();
        }
        if (!rows.isEmpty()) {
            earlier.map(EarlierFiles::report).orElse(EarlierReport.NONE).restoreOrBuild(directory, finished.size());
        }
    }

    private void summarize(String reference, List<Summary.Row> rows, double seconds, String status) throws IOException {
        declareOutcomes();
        files.writeSummary(rows);
        List<MeasureSummary.Row> measures = measures(reference);
        files.writeMeasures(measures);
        simulationNotes.limits().forEach(manifest::limitAndNote);
        MeasureNotes.limits(measures).forEach(this::note);
        ResultNotes.unequalTerms(rows, policy -> false).forEach(manifest::limit);
        MeasureNotes.generatedCosts(sweep).forEach(this::note);
        manifest.note(MeasureNotes.of(measures));
        MeasureNotes.overload(measures, sweep).ifPresent(manifest::limit);
        LiveNotes.of(finished, grid).forEach(manifest::note);
        LiveNotes.limits(finished).forEach(manifest::limit);
        failures.forEach(failure -> manifest.failed(failure.simulation()));
        Stream.concat(failures.stream(), failedMeasures().stream())
                .forEach(failure -> manifest.explain(failure, LivePlan.isLive(grid, failure.simulation())));
        own.describeIn(manifest);
        noteUnlistedMeshes();
        files.close();
        if (grouped) {
            GroupFiles.writeSummary(directory, axes, groups());
        }
        ModeTables.write(directory, modes());
        manifest.write(status, finished.size(), seconds);
        RankingFile.write(new ResultFolder(directory));
    }

    /**
     * A full mesh beside other policies serves only as their bound, but one that runs alone was probably run for its
     * links.
     */
    private void noteUnlistedMeshes() {
        for (int peers :
                unlistedMeshes.stream().map(Simulation::peers).distinct().toList()) {
            Note note = NoteKind.UNLISTED_MESH
                    .note("wirings.csv leaves out the full mesh of " + peers + " peers because of its size")
                    .advising(Remedy.set("k", peers - 1).followedBy(" to get its links"));
            if (unlistedMeshes.size() == finished.size()) {
                note(note);
            } else {
                manifest.note(note);
            }
        }
    }

    @Override
    public void close() throws IOException {
        try {
            files.close();
        } finally {
            if (lock.isPresent()) {
                lock.get().close();
            }
        }
    }
}
