package egoist.sim.live;

import egoist.node.Node;
import egoist.node.NodeSettings;
import egoist.node.pubsub.NodeTopics;
import egoist.node.stream.Streams;
import egoist.sim.engine.ObservedPeers;
import egoist.sim.live.hosts.Meeting;
import egoist.sim.live.socket.SocketSimulation;
import egoist.sim.live.timing.Moment;
import egoist.sim.realtime.Hosts;
import egoist.sim.realtime.LiveDriver;
import egoist.sim.realtime.LiveSimulation;
import egoist.sim.scenario.PathChecks;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs simulations in mode {@code live}, in which the peers use real time and real sockets. If every peer knows all
 * others, each peer runs in a complete node that listens on 127.0.0.1. If peers know only a sample of the others, each
 * runs on a plain UDP socket. Several threads may each run a simulation at the same time.
 */
public final class RealNodes implements LiveDriver {
    private static final long REPORT_MILLIS = 200;

    private final Semaphore handshakes = new HandshakeTurns(Runtime.getRuntime().availableProcessors());

    private boolean rehearsed;

    @Override
    public List<Class<?>> parts() {
        return List.of(NodeSettings.class, Streams.class, NodeTopics.class, Node.class, RealNodes.class);
    }

    @Override
    public Hosts meet(Hosts.Setup setup) throws IOException {
        HeapLimit.apply();
        return Meeting.of(setup);
    }

    @Override
    public synchronized void rehearse(BooleanSupplier stopped) throws IOException {
        try {
            if (!rehearsed) {
                CompilerLimit.apply();
                new Rehearsal(stopped).run();
                rehearsed = true;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public @Nullable ObservedPeers run(LiveSimulation simulation, Watcher watcher) throws IOException {
        try {
            if (!simulation.scenario().partialViews()) {
                return runNodes(simulation, watcher);
            }
            HeapLimit.apply();
            return SocketSimulation.run(simulation, watcher);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    private @Nullable Moment runNodes(LiveSimulation simulation, Watcher watcher)
            throws IOException, InterruptedException {
        SimulationNodes nodes = new SimulationNodes(simulation, handshakes);
        Moment end;
        try (nodes) {
            nodes.start();
            end = follow(nodes, simulation, watcher);
        }
        if (end == null) {
            return null;
        }
        nodes.throwFailure();
        return end.finished(simulation.journals().fingerprint(), nodes.measures());
    }

    /** Passes the samples and checks to the watcher, and returns the state at the end, or null if the watcher stops the run. */
    private static @Nullable Moment follow(SimulationNodes nodes, LiveSimulation simulation, Watcher watcher)
            throws InterruptedException {
        long duration = simulation.scenario().timing().durationMicros();
        PathChecks checks = PathChecks.of(simulation.scenario());
        while (watcher.advanced(Math.min(duration, nodes.nowMicros()))) {
            Moment moment = nodes.nextMoment(REPORT_MILLIS);
            nodes.throwFailure();
            if (moment != null
                    && moment.nowMicros() % simulation.scenario().timing().sampleMicros() == 0) {
                watcher.sample(moment.nowMicros(), moment);
            }
            if (moment != null && checks.isDue(moment.nowMicros())) {
                watcher.check(moment.nowMicros(), moment);
            }
            boolean ended = moment != null && moment.nowMicros() == duration;
            if (moment != null && ended) {
                nodes.history().finish(moment);
            }
            nodes.history().passTo(watcher);
            if (ended) {
                return moment;
            }
        }
        return null;
    }
}
