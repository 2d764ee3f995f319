package egoist.sim.engine;

import egoist.protocol.annotation.Internal;

/**
 * Exposes a running simulation's overlay to an application. Each query first advances the simulation to its time.
 *
 * @hidden
 */
@Internal
public final class LiveOverlay implements Carriage {
    private final Simulator simulator;

    public LiveOverlay(Simulator simulator) {
        this.simulator = simulator;
    }

    @Override
    public int peers() {
        return simulator.peers();
    }

    @Override
    public long nowMicros() {
        return simulator.nowMicros();
    }

    @Override
    public int[] partners(int peer, long atMicros) {
        simulator.run(atMicros);
        return simulator.carrying(peer).toArray();
    }

    @Override
    public long delayMicros(int from, int to, long atMicros) {
        simulator.run(atMicros);
        return simulator.present(to) ? simulator.network().delayMicros(from, to, atMicros) : LOST;
    }
}
