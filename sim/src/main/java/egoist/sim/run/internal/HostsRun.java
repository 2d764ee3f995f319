package egoist.sim.run.internal;

import egoist.cli.UserError;
import egoist.sim.experiment.Cell;
import egoist.sim.experiment.Experiment;
import egoist.sim.experiment.Grid;
import egoist.sim.network.internal.HostDelays;
import egoist.sim.program.OwnPrograms;
import egoist.sim.realtime.internal.Host;
import egoist.sim.realtime.internal.Hosts;
import egoist.sim.run.RunSpec;
import egoist.sim.scenario.Scenario;
import egoist.sim.scenario.ScenarioReader;
import egoist.sim.scenario.ScenarioRegistries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A run whose live cells span several hosts, and what each of them does. */
public final class HostsRun {
    /** The delays that the folder's results use. A resumed run keeps them, because other delays would make other cells. */
    private static final String DELAYS = "host-delays.txt";

    private static final String SCENARIO = "simulation.yaml";

    /** A delay counts as unchanged within this time plus {@link #TOLERANCE}. */
    private static final int TOLERANCE_MICROS = 2000;

    private static final double TOLERANCE = 0.1;

    private HostsRun() {}

    /** Returns the peers of the largest live cell, and refuses cells that cannot span hosts. */
    public static int peers(Grid grid, List<Cell> cells, int hosts) {
        List<Cell> live =
                cells.stream().filter(cell -> LivePlan.isLive(grid, cell)).toList();
        if (live.isEmpty()
                || !live.stream().allMatch(cell -> grid.scenario(cell).partialViews())) {
            throw new UserError(
                    "--hosts needs live cells, all with partial views: set 'mode: live' and 'protocol.view: partial'");
        }
        IntSummaryStatistics peers = live.stream().mapToInt(Cell::peers).summaryStatistics();
        if (peers.getMin() < hosts) {
            throw new UserError(hosts + " hosts need at least " + hosts + " peers, not " + peers.getMin());
        }
        return peers.getMax();
    }

    /** Returns the delays of an earlier run in the folder if they still hold, and the measured ones if there was none. */
    public static HostDelays resumed(Path directory, HostDelays measured, List<Host> hosts) throws IOException {
        Path file = directory.resolve(DELAYS);
        if (!Files.exists(file)) {
            return measured;
        }
        String remedy = "; choose another --out, or run all cells again with --force";
        HostDelays kept;
        try {
            kept = HostDelays.parse(Files.readString(file));
        } catch (IllegalArgumentException e) {
            throw new UserError(file + " is damaged: " + e.getMessage() + remedy, e);
        }
        if (kept.hosts() != measured.hosts()) {
            throw new UserError("the cells in " + directory + " ran on " + kept.hosts() + " hosts, not "
                    + measured.hosts() + remedy);
        }
        for (int from = 0; from < kept.hosts(); from++) {
            for (int to = 0; to < from; to++) {
                int before = kept.micros(from, to);
                int now = measured.micros(from, to);
                if (Math.abs(now - before) > TOLERANCE_MICROS + TOLERANCE * before) {
                    throw new UserError("the delay between " + hosts.get(to) + " and " + hosts.get(from) + " is "
                            + HostDelays.millis(now) + " ms, but was " + HostDelays.millis(before)
                            + " ms for the cells in " + directory + remedy);
                }
            }
        }
        return kept;
    }

    /** Stores the delays, and a scenario that simulates the run with them. Returns that scenario's file. */
    public static Path write(Path directory, RunSpec spec, Scenario scenario, OwnPrograms programs) throws IOException {
        Path temporary = Files.writeString(
                directory.resolve(DELAYS + ".tmp"),
                scenario.setting(HostDelays.KEY).replace("; ", "\n") + "\n");
        Files.move(temporary, directory.resolve(DELAYS), StandardCopyOption.ATOMIC_MOVE);
        List<String> overrides = new ArrayList<>(spec.overrides());
        // With the run's own name, its results would replace these. Assertions may refer to mode live.
        overrides.addAll(List.of("mode=protocol", "name=simulation", "assert=''"));
        String text =
                new ScenarioReader(ScenarioRegistries.standard(), programs).merged(spec.file(), spec.text(), overrides);
        return Files.writeString(
                directory.resolve(SCENARIO),
                "# Simulates the run in this folder, with the measured delays between its hosts.\n" + text);
    }

    /** Runs the cells that the first host names, until it ends the run. */
    public static void serve(Hosts.Further host, Grid grid, Consumer<String> progress) {
        for (Optional<Hosts.CellName> next = host.next(); next.isPresent(); next = host.next()) {
            Hosts.CellName name = next.get();
            // With --until-ci, the seed may be beyond those of the scenario.
            Cell cell = grid.cells().stream()
                    .map(each -> new Cell(
                            0,
                            each.point(),
                            each.peers(),
                            each.metric(),
                            each.degree(),
                            each.policy(),
                            each.label(),
                            name.seed()))
                    .filter(each -> each.condition().equals(name.condition()))
                    .findFirst()
                    .orElseThrow();
            progress.accept("running " + cell);
            new Experiment(grid, List.of(cell)).runPart(cell, host);
        }
    }
}
