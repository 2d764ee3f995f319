package egoist.sim.engine;

import egoist.protocol.overlay.Wiring;
import egoist.sim.harness.RunningLinks;
import egoist.sim.messages.UnrepairedMessages;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Gives {@link UnrepairedMessages} access to a running simulation. {@code UnrepairedMessages} simulates how published
 * messages spread if peers never request the messages that they have missed (the setting
 * {@code messages.repair: false}). It runs outside the simulator's event queue. This class lets it read the current
 * links and delays, and notifies it when a peer joins or leaves.
 */
final class SimulatedLinks implements RunningLinks {
    private final EventQueue queue;
    private final Population population;
    private final SimulatedNetwork network;
    /** The links that each peer had when it left. */
    private final Wiring[] lastLinks;

    @Nullable
    UnrepairedMessages messages;

    SimulatedLinks(EventQueue queue, Population population, SimulatedNetwork network) {
        this.queue = queue;
        this.population = population;
        this.network = network;
        this.lastLinks = new Wiring[population.size()];
        Arrays.fill(lastLinks, Wiring.EMPTY);
    }

    void joined(int peer) {
        if (messages != null) {
            messages.joined(peer, queue.nowMicros());
        }
    }

    void left(int peer, Wiring links) {
        lastLinks[peer] = links;
        if (messages != null) {
            messages.left(peer, queue.nowMicros());
        }
    }

    @Override
    public int[] neighbours(int peer) {
        return (population.present(peer) ? population.carrying(peer) : lastLinks[peer]).toArray();
    }

    @Override
    public boolean isOnline(int peer) {
        return population.present(peer);
    }

    @Override
    public boolean canPublish(int peer) {
        long now = queue.nowMicros();
        return population.present(peer) && !population.leaves(peer) && network.pausedUntilMicros(peer, now) <= now;
    }

    @Override
    public long delayMicros(int from, int to, long atMicros, boolean resent) {
        long delay = resent ? network.resentDelayMicros(from, to, atMicros) : network.delayMicros(from, to, atMicros);
        long resumes = delay == SimulatedNetwork.LOST ? 0 : network.pausedUntilMicros(to, atMicros + delay);
        if (resumes == 0) {
            return delay;
        }
        return resumes == Long.MAX_VALUE ? SimulatedNetwork.LOST : resumes - atMicros;
    }
}
