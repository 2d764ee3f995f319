package egoist.sim.run.hosts;

import egoist.sim.experiment.ExperimentRunner;
import egoist.sim.experiment.Grid;
import egoist.sim.experiment.Simulation;
import egoist.sim.network.HostDelays;
import egoist.sim.realtime.Hosts;
import egoist.sim.realtime.LostHostException;
import egoist.sim.run.Engine;
import egoist.sim.run.HostFiles;
import egoist.sim.run.RunJob;
import egoist.sim.run.ThreadPoolEngine;
import egoist.sim.run.live.LivePlan;
import egoist.sim.store.SimulationStore;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the simulations of an experiment on this machine's threads, but spreads the peers of each live simulation over
 * several hosts. The live simulations run one after another.
 *
 * @param count the number of hosts, including this one
 * @param hosts null for an engine that only serves estimates
 * @param force whether finished simulations run again
 */
public record HostsEngine(ThreadPoolEngine pool, int count, Hosts.@Nullable First hosts, boolean force)
        implements Engine {
    @Override
    public String place() {
        return pool.place() + " and " + count + " hosts";
    }

    @Override
    public int atOnce() {
        return pool.atOnce();
    }

    @Override
    public LivePlan livePlan(Grid grid, List<Simulation> toRun) {
        return new LivePlan(grid, toRun, 1, count);
    }

    @Override
    public void prepare(RunJob job, SimulationStore store, Consumer<String> notes) throws IOException {
        HostFiles files = new HostFiles(job.directory());
        Optional<HostDelays> earlier = force ? files.delays(true) : Optional.empty();
        if (earlier.isPresent()) {
            job.with(earlier.get().override()).forget(store);
        }
        HostDelays delays = HostDelays.parse(job.sweep().base().setting(HostDelays.KEY));
        notes.accept("note: " + files.write(job.asked(), delays, job.programs())
                + " simulates this run, with the measured delays between the hosts");
    }

    @Override
    public boolean run(Work work, ExperimentRunner.Listener listener) {
        return pool.run(work, listener, livePlan(work.grid(), work.toRun()), (simulation, peers, watcher) -> {
            try {
                var name = new Hosts.SimulationName(
                        simulation.condition(),
                        simulation.seed(),
                        peers.setting().options().claims().honest());
                return Objects.requireNonNull(hosts).run(name, peers, watcher);
            } catch (LostHostException e) {
                stop(); // every further simulation would fail in the same way
                throw e;
            }
        });
    }

    @Override
    public void stop() {
        pool.stop();
    }
}
