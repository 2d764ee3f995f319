package egoist.sim.realtime;

import egoist.sim.engine.ObservedPeers;
import egoist.sim.network.HostDelays;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The control connections between the machines of an experiment that spreads real peers over several machines, as seen
 * from one of them. The first machine coordinates the experiment and measures the results, and the others only run
 * their share of the peers. Methods throw {@link LostHostException} if another machine can no longer be reached.
 */
public interface Hosts {
    /**
     * What a host needs to meet the others.
     *
     * @param place this host's index in the list
     * @param peers the number of peers in the largest simulation, on all hosts together
     * @param inputs what all hosts must have in common
     * @param progress receives lines for the user
     */
    record Setup(
            List<Host> hosts,
            int place,
            byte[] key,
            int peers,
            List<HostInput> inputs,
            Duration timeout,
            Consumer<String> progress) {}

    /**
     * Identifies a simulation on all hosts.
     *
     * @param condition has the syntax of {@code --only}
     * @param honest whether all peers are honest, as in the first of the two runs of a simulation with misbehaviour
     */
    record SimulationName(String condition, int seed, boolean honest) {}

    /** The host that starts the simulations and measures them. */
    interface First extends Hosts {
        /** Checks the hosts' ports, and measures the delays between them. */
        HostDelays measure();

        /** Tells all hosts the delays that the results will use. */
        void agree(HostDelays delays);

        /** Runs a simulation on all hosts. Returns its end, or null if the watcher stopped it. */
        @Nullable
        ObservedPeers run(SimulationName name, LiveSimulation simulation, LiveDriver.Watcher watcher);
    }

    /** Any other host. */
    interface Further extends Hosts {
        /** Takes part in the measurement, and returns the delays that the results will use. */
        HostDelays delays();

        /** Waits for the next simulation; empty if the run is complete. */
        Optional<SimulationName> next();

        /** Runs this host's peers of that simulation. If they fail, the first host reports it. */
        void run(LiveSimulation simulation);
    }

    /**
     * Ends the connections, and with them the other hosts' runs.
     *
     * @param failure why the run is not complete; empty if it is
     */
    void end(String failure);
}
