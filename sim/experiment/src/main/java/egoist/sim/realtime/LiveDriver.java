package egoist.sim.realtime;

import egoist.protocol.overlay.OverlayEvent;
import egoist.sim.engine.ObservedPeers;
import java.io.IOException;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs one simulation of a scenario in real time, with peers that communicate over real sockets (mode {@code live}).
 * The implementation needs the code of the real node, on which the simulator does not depend. The separate module
 * {@code egoist-live} therefore provides it through Java's {@code ServiceLoader}.
 */
public interface LiveDriver {
    /** Follows a run. It is called on the thread that called {@link #run}. */
    interface Watcher {
        /** Reports the progress several times a second, and returns whether the run should continue. */
        boolean advanced(long nowMicros);

        /** Receives the state of the peers at each multiple of the sample interval. */
        void sample(long atMicros, ObservedPeers peers);

        /** Receives the state of the peers at each time of the scenario's {@code PathChecks}. */
        default void check(long atMicros, ObservedPeers peers) {}

        /** Receives the events of the overlay in order. */
        default void happened(OverlayEvent event) {}

        /** Receives what the policies record, in order with the events. */
        default void recorded(int peer, long atMicros, String name, double value) {}

        /** Receives the changes in the two-way links over which a peer can send, if the driver knows them. */
        default void happenedBack(OverlayEvent event) {}
    }

    /** Returns a class from each module of the node and of this driver, by which their code can be located. */
    List<Class<?>> parts();

    /** Waits for the other hosts of a run, and returns the connections to them. */
    Hosts meet(Hosts.Setup setup) throws IOException;

    /** Makes the node's code run at full speed from the start of a simulation. Only the first call takes time. */
    void rehearse(BooleanSupplier stopped) throws IOException;

    /**
     * Runs the simulation in real time, and stops all its nodes and threads.
     *
     * @return the state at the end, or null if the watcher stopped the run
     * @throws IOException if a journal cannot be written
     * @throws RuntimeException if a node cannot start or a policy fails
     */
    @Nullable
    ObservedPeers run(LiveSimulation simulation, Watcher watcher) throws IOException;
}
