package egoist.sim.engine;

import org.jspecify.annotations.Nullable;

/** Where each peer sends news on to, and how long that takes. It is kept here so that news pass a peer without touching it. */
final class Fanouts {
    /** Instead of the longest delay: delays are not known beforehand. */
    static final int UNKNOWN = Integer.MAX_VALUE;

    /** Places in a fanout: the longest delay, the second in which a target may first come or go, the first target. */
    static final int LONGEST = 0;

    private static final int UNTIL = 1;
    static final int FIRST = 2;
    /** A second, roughly. */
    private static final int SECOND_BITS = 20;

    private final Population population;
    private final Network network;
    /** Null where it must be looked up. */
    private final int[] @Nullable [] fanouts;

    Fanouts(Population population, Network network) {
        this.population = population;
        this.network = network;
        this.fanouts = new int[population.size()][];
    }

    /** Whether no target of a fanout comes or goes up to that moment. */
    static boolean stay(int[] fanout, long upToMicros, Stays stays) {
        if (upToMicros >> SECOND_BITS < fanout[UNTIL]) {
            return true;
        }
        long until = Long.MAX_VALUE;
        for (int at = FIRST; at < fanout.length; at += 2) {
            until = Math.min(until, stays.untilMicros(fanout[at]));
        }
        fanout[UNTIL] = (int) Math.min(Integer.MAX_VALUE, until >> SECOND_BITS);
        return upToMicros < until;
    }

    /** From {@link #FIRST} on each target and its delay while no fault is in force. */
    int[] of(int id) {
        int[] fanout = fanouts[id];
        return fanout == null ? lookUp(id) : fanout;
    }

    private int[] lookUp(int id) {
        int[] targets = population.asItIs(id).floodTargets();
        int[] fanout = new int[FIRST + 2 * targets.length];
        for (int i = 0; i < targets.length; i++) {
            int delay = network.steady() ? network.calmDelayMicros(id, targets[i]) : UNKNOWN;
            fanout[LONGEST] = Math.max(fanout[LONGEST], delay == Network.LOST ? UNKNOWN : delay);
            fanout[FIRST + 2 * i] = targets[i];
            fanout[FIRST + 2 * i + 1] = delay;
        }
        fanouts[id] = fanout;
        return fanout;
    }

    /** That peer has other targets, or another life. */
    void forget(int id) {
        fanouts[id] = null;
    }
}
