package egoist.sim.run.verify;

import egoist.cli.UserError;
import egoist.sim.experiment.Experiment;
import egoist.sim.experiment.Grid;
import egoist.sim.experiment.Simulation;
import egoist.sim.history.HistoryWriter;
import egoist.sim.realtime.Journals;
import egoist.sim.run.live.LivePlan;
import egoist.sim.store.SimulationCodec;
import egoist.sim.store.SimulationKeys;
import egoist.sim.store.SimulationRecord;
import egoist.sim.store.SimulationStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The part of {@code egoist sim verify} that handles simulations which ran on real sockets (mode {@code live}). That
 * command normally runs each simulation of a result folder again, and compares the results. A live simulation cannot be
 * repeated exactly, so this class copies its stored results instead.
 *
 * <p>During a live simulation, each node writes a journal of its inputs and outputs. This class replays the journals to
 * check that the same inputs give the same outputs. Peers that know only a sample of the overlay write no journals, so
 * their results stay unchecked.
 */
public final class LiveVerification {
    private final Path directory;
    private final Grid grid;
    private final SimulationKeys keys;
    private final SimulationStore stored;
    /** The fingerprint of each live simulation that has run. */
    private final Map<Simulation, Long> fingerprints = new LinkedHashMap<>();

    /** The number of live simulations with partial views, which write no journals. */
    private int unverified;

    private int journals;
    private long inputs;
    private long decisions;

    public LiveVerification(Path directory, Grid grid, SimulationKeys keys) {
        this.directory = directory;
        this.grid = grid;
        this.keys = keys;
        this.stored = SimulationStore.existing(directory);
    }

    /**
     * Copies the stored results of the live simulations among {@code simulations} into the store of the repetition.
     *
     * @param cause continues the error for a missing result
     * @throws UserError if a result is missing
     */
    public void supply(List<Simulation> simulations, SimulationStore repetition, String cause) throws IOException {
        int[] twins = grid.twins(simulations);
        for (Simulation simulation : simulations) {
            String key = keys.key(simulation);
            if (LivePlan.isLive(grid, simulation)
                    && twins[simulation.index()] == simulation.index()
                    && !repetition.has(key)) {
                Optional<SimulationRecord> record = stored.read(key, simulation);
                if (record.isEmpty()) {
                    throw new UserError("cannot verify the live simulation " + simulation + ": "
                            + directory.resolve(SimulationStore.FOLDER) + " has no result and journals for it" + cause);
                }
                if (grid.scenario(simulation).keepsHistory()) {
                    copyHistory(simulation, record.get(), key, repetition);
                }
                repetition.write(key, SimulationCodec.encode(record.get()));
                if (grid.scenario(simulation).partialViews()) {
                    unverified++;
                } else {
                    fingerprints.put(simulation, record.get().figures().traceHash());
                }
            }
        }
    }

    /** Leaves out the results of the user's measures, so that those run again. */
    private void copyHistory(Simulation simulation, SimulationRecord record, String key, SimulationStore repetition)
            throws IOException {
        if (!record.hasHistoryIn(stored.history(key))) {
            throw new UserError("cannot verify the live simulation " + simulation + ": " + stored.history(key)
                    + " is missing or damaged");
        }
        for (String name : HistoryWriter.FILES) {
            Path file = stored.history(key).resolve(name);
            if (Files.exists(file)) {
                Files.copy(
                        file, Files.createDirectories(repetition.history(key)).resolve(name));
            }
        }
    }

    /** Replays the journals of the supplied simulations, and returns the differences. */
    public List<String> replay(BooleanSupplier stopped) throws IOException {
        List<String> differences = new ArrayList<>();
        Experiment experiment = new Experiment(grid, List.copyOf(fingerprints.keySet()));
        for (Map.Entry<Simulation, Long> simulation : fingerprints.entrySet()) {
            Journals kept = stored.journals(keys.key(simulation.getKey()));
            if (kept.fingerprint() != simulation.getValue()) {
                differences.add(
                        simulation.getKey() + ": the journals in " + kept.folder() + " are missing or have changed");
            }
            Journals.Replayed replayed =
                    experiment.withLivePeers(simulation.getKey(), false, kept, peers -> kept.replay(peers, stopped));
            replayed.differences().forEach(difference -> differences.add(simulation.getKey() + ": " + difference));
            journals += replayed.journals();
            inputs += replayed.inputs();
            decisions += replayed.decisions();
        }
        return differences;
    }

    /** Says what was replayed; empty if the folder has no live simulations. */
    public Optional<String> summary() {
        List<String> parts = new ArrayList<>();
        if (!fingerprints.isEmpty()) {
            parts.add("replayed " + journals + " journals of " + liveSimulations(fingerprints.size()) + ", with "
                    + inputs + " inputs and " + decisions + " decisions");
        }
        if (unverified > 0) {
            parts.add("took the stored results of " + liveSimulations(unverified)
                    + " without checking them, because peers with partial views write no journals");
        }
        return parts.isEmpty()
                ? Optional.empty()
                : Optional.of(String.join("; ", parts) + "; live simulations are not run again");
    }

    private static String liveSimulations(int count) {
        return count + (count == 1 ? " live simulation" : " live simulations");
    }
}
