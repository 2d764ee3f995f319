package egoist.sim.experiment;

import egoist.sim.engine.ObservedPeers;
import egoist.sim.realtime.LiveDriver;
import egoist.sim.realtime.LiveModule;
import egoist.sim.realtime.LiveSimulation;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Runs the peers of a simulation in mode {@code live}, on this machine or on several. */
public interface LiveRunner {
    LiveRunner ON_THIS_MACHINE =
            (simulation, peers, watcher) -> LiveModule.driver().run(peers, watcher);

    /** Returns the peers at the end, or null if the watcher stopped the run. */
    @Nullable
    ObservedPeers run(Simulation simulation, LiveSimulation peers, LiveDriver.Watcher watcher) throws IOException;
}
