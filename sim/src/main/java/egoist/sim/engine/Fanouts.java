package egoist.sim.engine;

import org.jspecify.annotations.Nullable;

/** Where each peer sends news on to, and how long that takes. It is kept here so that news pass a peer without touching it. */
final class Fanouts {
    /** Instead of a delay that is not known beforehand. */
    private static final int UNKNOWN = Integer.MAX_VALUE;

    /** Places in a fanout: the longest and the shortest delay, when a target may first come or go, the first link. */
    static final int LONGEST = 0;

    static final int SHORTEST = 1;
    private static final int UNTIL = 2;
    static final int FIRST = 3;
    /** A link has its target in so many bits, and above them its delay. */
    static final int TARGET_BITS = 16;

    private final Population population;
    private final Network network;
    /** Whether peers also send back what they send on. */
    private final boolean sentBack;
    /** Null where it must be looked up. */
    private final long[] @Nullable [] fanouts;

    Fanouts(Population population, Network network, boolean sentBack) {
        this.population = population;
        this.network = network;
        this.sentBack = sentBack;
        this.fanouts = new long[population.size()][];
    }

    static int target(long link) {
        return (char) link;
    }

    static int delayMicros(long link) {
        return (int) (link >>> TARGET_BITS);
    }

    /** The longest delay to a target but one. */
    static int longestMicros(long[] fanout, int except) {
        int longest = 0;
        for (int at = FIRST; at < fanout.length; at++) {
            longest = Math.max(longest, target(fanout[at]) == except ? 0 : delayMicros(fanout[at]));
        }
        return longest;
    }

    /** Whether no target of a fanout comes or goes up to that moment. */
    static boolean stay(long[] fanout, long upToMicros, Stays stays) {
        return upToMicros < fanout[UNTIL] || upToMicros < lookAhead(fanout, stays);
    }

    private static long lookAhead(long[] fanout, Stays stays) {
        long until = Long.MAX_VALUE;
        for (int at = FIRST; at < fanout.length; at++) {
            until = Math.min(until, stays.untilMicros(target(fanout[at])));
        }
        fanout[UNTIL] = until;
        return until;
    }

    /** From {@link #FIRST} on the peer's links, with their delays while no fault is in force. */
    long[] of(int id) {
        long[] fanout = fanouts[id];
        return fanout == null ? lookUp(id) : fanout;
    }

    /** The same if it needs no look at the peer, which then is present; or null. */
    long @Nullable [] known(int id) {
        return fanouts[id];
    }

    /** The target that gets no copy of what came from that peer. */
    int except(int from) {
        return sentBack ? Post.ROSTER : from;
    }

    private long[] lookUp(int id) {
        int[] targets = population.asItIs(id).floodTargets();
        long[] fanout = new long[FIRST + targets.length];
        fanout[SHORTEST] = UNKNOWN;
        for (int i = 0; i < targets.length; i++) {
            int calm = network.steady() ? network.calmDelayMicros(id, targets[i]) : UNKNOWN;
            long delay = calm == Network.LOST ? UNKNOWN : calm;
            fanout[LONGEST] = Math.max(fanout[LONGEST], delay);
            fanout[SHORTEST] = Math.min(fanout[SHORTEST], delay);
            fanout[FIRST + i] = delay << TARGET_BITS | targets[i];
        }
        fanouts[id] = fanout;
        return fanout;
    }

    /** That peer has other targets, or another life. */
    void forget(int id) {
        fanouts[id] = null;
    }
}
