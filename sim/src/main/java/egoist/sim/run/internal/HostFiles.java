package egoist.sim.run.internal;

import egoist.cli.UserError;
import egoist.sim.network.internal.HostDelays;
import egoist.sim.program.OwnPrograms;
import egoist.sim.report.results.InvalidResultsException;
import egoist.sim.run.Manifest;
import egoist.sim.run.RunSpec;
import egoist.sim.scenario.ScenarioReader;
import egoist.sim.scenario.ScenarioRegistries;
import egoist.sim.store.CellStore;
import egoist.sim.store.Hash;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The files that a run on several hosts adds to its result folder: the delays between them, and a scenario that simulates the run. */
public record HostFiles(Path directory) {

    static final String REMEDY = "; choose another --out, or run all cells again, with --force and without --only";

    private static final String DELAYS = "host-delays.txt";
    private static final String SCENARIO = "simulation.yaml";
    private static final String HEADING =
            "# Simulates the run in this folder, with the measured delays between its hosts.\n";
    private static final String EDITED = "simulation.earlier.yaml";
    private static final String FOOTER =
            "# If you edit this file, the next run into this folder keeps it as " + EDITED + ".\n# Digest: ";

    /**
     * Returns the delays of the stored cells. They are part of those cells' keys.
     *
     * @param force whether a damaged file counts as missing
     */
    public Optional<HostDelays> delays(boolean force) throws IOException {
        Path file = Files.exists(directory.resolve(DELAYS)) ? directory.resolve(DELAYS) : retiredDelays();
        try {
            return Files.exists(file) ? Optional.of(HostDelays.parse(Files.readString(file))) : Optional.empty();
        } catch (IllegalArgumentException e) {
            if (force) {
                return Optional.empty();
            }
            throw new UserError(file + " is damaged: " + e.getMessage() + REMEDY, e);
        }
    }

    /** Stores the delays, and a scenario that simulates the run with them. Returns that scenario's file. */
    public Path write(RunSpec spec, HostDelays delays, OwnPrograms programs) throws IOException {
        Path temporary = Files.writeString(
                directory.resolve(DELAYS + ".tmp"), delays.text().replace("; ", "\n") + "\n");
        Files.move(temporary, directory.resolve(DELAYS), StandardCopyOption.ATOMIC_MOVE);
        Files.deleteIfExists(retiredDelays());
        List<String> overrides = new ArrayList<>(spec.overrides());
        // With the run's own name, its results would replace these. Assertions may refer to mode live.
        overrides.addAll(List.of("mode=protocol", "name=simulation", "assert=''"));
        String text =
                new ScenarioReader(ScenarioRegistries.standard(), programs).merged(spec.file(), spec.text(), overrides);
        clearScenario();
        return Files.writeString(directory.resolve(SCENARIO), withDigest(HEADING + text));
    }

    private static String withDigest(String text) {
        return text + FOOTER + Hash.of(text) + "\n";
    }

    /** Deletes the scenario if it is as a run wrote it, and otherwise renames it. */
    private void clearScenario() throws IOException {
        Path scenario = directory.resolve(SCENARIO);
        if (!Files.exists(scenario)) {
            return;
        }
        // Unlike readString, this accepts a file that an editor has saved in another encoding.
        String text = new String(Files.readAllBytes(scenario), StandardCharsets.UTF_8);
        int footer = text.lastIndexOf(FOOTER);
        if (footer >= 0 && text.equals(withDigest(text.substring(0, footer)))) {
            Files.delete(scenario);
        } else {
            KeptFiles.move(scenario, directory.resolve(EDITED));
        }
    }

    /** Copies the files to the folder into which this one is merged. */
    public void copyTo(Path merged) throws IOException {
        new HostFiles(merged).clearScenario();
        for (String name : List.of(DELAYS, SCENARIO)) {
            if (Files.exists(directory.resolve(name))) {
                Files.copy(directory.resolve(name), merged.resolve(name), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    /** Removes the files before a run replaces the results. The delays stay beside their cells, which a later run on the hosts can reuse. */
    public void retire(RunSpec next) throws IOException {
        if (Files.exists(directory.resolve(DELAYS))) {
            Files.move(directory.resolve(DELAYS), retiredDelays(), StandardCopyOption.REPLACE_EXISTING);
            Path scenario = directory.resolve(SCENARIO);
            if (Files.exists(scenario) && !(Files.exists(next.file()) && Files.isSameFile(scenario, next.file()))) {
                clearScenario();
            }
        }
    }

    private Path retiredDelays() {
        return directory.resolve(CellStore.FOLDER).resolve(DELAYS);
    }

    /**
     * Returns where the files that a scenario names are now. A written scenario has absolute paths, so that the results can move
     * without the study. If the study has moved too, the manifest leads to its files.
     */
    public static UnaryOperator<Path> relocation(Path scenario, String text) {
        Path folder = scenario.toAbsolutePath().resolveSibling("");
        if (!text.startsWith(HEADING) || !Files.exists(folder.resolve(Manifest.FILE))) {
            return UnaryOperator.identity();
        }
        try {
            return new RecordedRun(folder)::moved;
        } catch (InvalidResultsException e) {
            return UnaryOperator.identity(); // The scenario's check reports a missing file.
        }
    }
}
