package egoist.sim.run.hosts;

import egoist.cli.UserError;
import egoist.sim.experiment.Experiment;
import egoist.sim.experiment.Grid;
import egoist.sim.experiment.Simulation;
import egoist.sim.fault.Fault;
import egoist.sim.network.HostDelays;
import egoist.sim.realtime.Host;
import egoist.sim.realtime.Hosts;
import egoist.sim.run.HostFiles;
import egoist.sim.run.RunJob;
import egoist.sim.run.live.LivePlan;
import egoist.sim.store.SimulationStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Implements parts of the option {@code --hosts}, which spreads the peers of an experiment over several machines. This
 * class checks that the scenario allows this. When an experiment is resumed, it checks that the delays between the
 * machines have not changed. One machine coordinates the experiment. On each other machine, this class waits for the
 * coordinator to request a simulation, and then runs that machine's share of the peers.
 */
public final class HostsRun {
    private HostsRun() {}

    /** Returns the peers of the largest live simulation, and refuses simulations that cannot span hosts. */
    public static int peers(Grid grid, List<Simulation> simulations, int hosts) {
        List<Simulation> live = simulations.stream()
                .filter(simulation -> LivePlan.isLive(grid, simulation))
                .toList();
        if (live.isEmpty()
                || !live.stream()
                        .allMatch(simulation -> grid.scenario(simulation).partialViews())) {
            throw new UserError(
                    "--hosts needs live simulations, all with partial views: set 'mode: live' and 'protocol.view: partial'");
        }
        if (live.stream()
                .flatMap(simulation -> grid.scenario(simulation).faults().stream())
                .anyMatch(Fault::readsLinks)) {
            throw new UserError(
                    "with --hosts, no host knows in time which peers are the busiest; crash a share like 10%, a group or a list of peers");
        }
        IntSummaryStatistics peers = live.stream().mapToInt(Simulation::peers).summaryStatistics();
        if (peers.getMin() < hosts) {
            throw new UserError(hosts + " hosts need at least " + hosts + " peers, not " + peers.getMin());
        }
        return peers.getMax();
    }

    /**
     * Returns the delays that a run uses: the earlier ones if they still hold, because other delays would change the
     * simulations' keys.
     *
     * @param force whether the job's finished simulations run again
     * @throws UserError if the delays have changed, and a finished simulation that is kept needs the earlier ones
     */
    public static HostDelays delays(RunJob job, HostDelays measured, List<Host> hosts, boolean force)
            throws IOException {
        HostDelays earlier = new HostFiles(job.directory()).delays(force).orElse(null);
        if (earlier == null) {
            return measured;
        }
        RunJob before = job.with(earlier.override());
        Set<String> repeated = force ? before.finished(before.simulations()) : Set.of();
        if (force
                && repeated.size() == SimulationStore.existing(job.directory()).size()) {
            return measured;
        }
        boolean replaceable =
                force && repeated.containsAll(before.finished(before.grid().simulations()));
        return resumed(job.directory(), earlier, measured, hosts, replaceable);
    }

    /** @param replaceable whether no finished simulation of the study needs the earlier delays */
    public static HostDelays resumed(
            Path directory, HostDelays earlier, HostDelays measured, List<Host> hosts, boolean replaceable) {
        Optional<String> change =
                measured.changeSince(earlier, host -> hosts.get(host).toString());
        if (change.isPresent() && !replaceable) {
            throw new UserError(change.get() + " for the simulations in " + directory + HostFiles.REMEDY);
        }
        return change.isPresent() ? measured : earlier;
    }

    /** Runs the simulations that the first host names, until it ends the run. */
    public static void serve(Hosts.Further host, Grid grid, Consumer<String> progress) throws IOException {
        for (Optional<Hosts.SimulationName> next = host.next(); next.isPresent(); next = host.next()) {
            Hosts.SimulationName name = next.get();
            // With --until-ci, the seed may be beyond those of the scenario.
            Simulation simulation = grid.simulations().stream()
                    .map(each -> new Simulation(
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
            progress.accept("running " + simulation);
            new Experiment(grid, List.of(simulation)).withLivePeers(simulation, name.honest(), null, peers -> {
                host.run(peers);
                return peers;
            });
        }
    }
}
