package egoist.sim.engine;

import org.jspecify.annotations.Nullable;

/** Where each peer sends news on to, and how long that takes. It is kept here so that news pass a peer without touching it. */
final class Fanouts {
    /** Instead of the longest delay: delays are not known beforehand. */
    static final int UNKNOWN = Integer.MAX_VALUE;

    private final Population population;
    private final Network network;
    /** Null where it must be looked up. */
    private final int[] @Nullable [] fanouts;

    Fanouts(Population population, Network network) {
        this.population = population;
        this.network = network;
        this.fanouts = new int[population.size()][];
    }

    /** The longest delay or {@link #UNKNOWN}, then each target and its delay while no fault is in force. */
    int[] of(int id) {
        int[] fanout = fanouts[id];
        return fanout == null ? lookUp(id) : fanout;
    }

    private int[] lookUp(int id) {
        int[] targets = population.asItIs(id).floodTargets();
        int[] fanout = new int[1 + 2 * targets.length];
        for (int i = 0; i < targets.length; i++) {
            int delay = network.steady() ? network.calmDelayMicros(id, targets[i]) : UNKNOWN;
            fanout[0] = Math.max(fanout[0], delay == Network.LOST ? UNKNOWN : delay);
            fanout[1 + 2 * i] = targets[i];
            fanout[2 + 2 * i] = delay;
        }
        fanouts[id] = fanout;
        return fanout;
    }

    /** That peer has other targets, or another life. */
    void forget(int id) {
        fanouts[id] = null;
    }
}
