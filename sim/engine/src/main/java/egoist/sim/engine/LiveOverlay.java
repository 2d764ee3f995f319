package egoist.sim.engine;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Lets a simulated {@linkplain egoist.sim.application.Application application}, such as a broadcast, send messages over
 * an overlay whose peers keep running, and so may change their links or leave. The application queries this class for a
 * peer's links at a given time. If that time is in the future, this class first advances the {@link Simulator} to it.
 *
 * <p>From the first query on, this class also records every change of the links, so that it can answer queries about
 * past times. Such queries occur because the application simulates one message at a time, from sending to the last
 * delivery. If two messages overlap in time, the simulator has already passed the second message's sending time when
 * the application turns to that message.
 */
public final class LiveOverlay implements Carriage {
    private final Simulator simulator;
    /** The latest state of each peer; empty until the first query. */
    private State[] states = {};

    private long startMicros;

    /** The state of a peer after a given time. */
    private record State(
            long afterMicros,
            boolean present,
            int[] neighbours,
            @Nullable State earlier) {}

    public LiveOverlay(Simulator simulator) {
        this.simulator = simulator;
    }

    @Override
    public int peers() {
        return simulator.peers();
    }

    @Override
    public long nowMicros() {
        return states.length == 0 ? simulator.nowMicros() : startMicros;
    }

    @Override
    public int[] neighbours(int peer, long atMicros) {
        return state(peer, atMicros).neighbours.clone();
    }

    @Override
    public long delayMicros(int from, int to, long atMicros) {
        return state(to, atMicros).present ? simulator.network().delayMicros(from, to, atMicros) : LOST;
    }

    @Override
    public boolean isOnline(int peer, long atMicros) {
        return state(peer, atMicros).present;
    }

    private State state(int peer, long atMicros) {
        if (states.length == 0) {
            startMicros = simulator.nowMicros();
            states = new State[peers()];
            Arrays.setAll(states, id -> current(id, null));
            simulator.check((running, id) -> update(id));
        }
        if (atMicros > simulator.nowMicros()) {
            simulator.run(atMicros);
        }
        State state = states[peer];
        while (state.earlier != null && state.afterMicros >= atMicros) {
            state = state.earlier;
        }
        return state;
    }

    private State current(int peer, @Nullable State earlier) {
        return new State(
                simulator.nowMicros(),
                simulator.present(peer),
                simulator.carrying(peer).toArray(),
                earlier);
    }

    /** Records the effect of an event on its target, which is a peer or the bootstrap server. */
    private void update(int id) {
        if (id < states.length) {
            State now = current(id, states[id]);
            if (now.present != states[id].present || !Arrays.equals(now.neighbours, states[id].neighbours)) {
                states[id] = now;
            }
        }
    }
}
