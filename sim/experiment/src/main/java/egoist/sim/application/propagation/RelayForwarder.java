package egoist.sim.application.propagation;

import egoist.protocol.forwarding.Forwarding;
import egoist.sim.engine.Carriage;
import egoist.sim.network.transfer.SendingSettings;
import java.util.Arrays;
import java.util.function.IntFunction;

/**
 * Floods a broadcast message through a simulated overlay. This is the default if the scenario does not select a
 * forwarding algorithm. Each peer passes the message to all its neighbours except the one from which the message came.
 * The message can thus return to its publisher by another path.
 *
 * <p>With the setting {@code relay: push}, a peer sends the whole message at once. With {@code relay: announce}, it
 * first sends a notice, and the neighbour can then request the message. Unlike the algorithms that a scenario can
 * select, this class lets the caller set the order in which a peer sends to its neighbours.
 */
record RelayForwarder(Relaying relaying, SendingOrder order, IntFunction<int[]> outbursts) implements Forwarder {

    /** Returns an engine whose uplinks take the whole microseconds that {@code relaying} gives for a copy. */
    PropagationEngine engine(Carriage links, double[] downlinkMbps, boolean slowStart, int bytes) {
        int size = Math.max(bytes, relaying.takesTime() ? 1 : 0);
        double[] uplinkMbps = new double[links.peers()];
        Arrays.setAll(uplinkMbps, peer -> Math.max(1.0, size) * Byte.SIZE / relaying.copyMicros(peer));
        SendingSettings settings = new SendingSettings(uplinkMbps, downlinkMbps, relaying.shared(), slowStart);
        return new PropagationEngine(links, this, settings, relaying, size);
    }

    @Override
    public Forwarding forward(int peer, int source, int sender, int[] neighbours) {
        int[] targets = peer == source
                ? Forwarder.withOutburst(neighbours, outbursts.apply(source), neighbours)
                : neighbours.clone();
        int count = 0;
        for (int target : targets) {
            if (target != sender) {
                targets[count++] = target;
            }
        }
        if (onlyPushes() && relaying.inOrder(peer)) {
            order.sort(source, peer, targets, count);
        }
        targets = Arrays.copyOf(targets, count);
        return onlyPushes() ? Forwarding.pushTo(targets) : new Forwarding(Forwarding.NONE.push(), targets);
    }

    @Override
    public boolean onlyPushes() {
        return !relaying.announced();
    }
}
