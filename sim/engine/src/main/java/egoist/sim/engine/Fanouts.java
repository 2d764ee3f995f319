package egoist.sim.engine;

import org.jspecify.annotations.Nullable;

/**
 * Caches the <em>fanout</em> of each simulated peer: the neighbours to which the peer forwards link-state
 * announcements, and the network delay to each neighbour. With this cache, the simulator can forward an announcement on
 * a peer's behalf without reading the peer's own objects, which would cause CPU cache misses (see
 * {@link FastPathFlooding}).
 *
 * <p>A fanout is a {@code long[]}. It starts with a header, and each further element packs the id of one neighbour and
 * the delay to that neighbour.
 */
final class Fanouts {
    /** Stands for a delay that cannot be predicted. */
    private static final int UNKNOWN = Integer.MAX_VALUE;

    /**
     * Positions in the array that describes the neighbours to which a peer floods announcements (its fanout). They
     * hold the longest delay to a neighbour, the shortest delay, a time before which no neighbour joins or leaves, and
     * the first link.
     */
    static final int LONGEST = 0;

    static final int SHORTEST = 1;
    private static final int UNTIL = 2;
    static final int FIRST = 3;
    /** A packed link holds the target id in this many low bits, and the delay in the bits above. */
    static final int TARGET_BITS = 16;

    private final Population population;
    private final SimulatedNetwork network;
    /** Whether peers also forward an announcement to the neighbour that sent it. */
    private final boolean forwardsToSender;
    /**
     * For each peer, the neighbours to which it floods announcements and the delays to them; null if they are not
     * cached.
     */
    private final long[] @Nullable [] fanouts;

    Fanouts(Population population, SimulatedNetwork network, boolean forwardsToSender) {
        this.population = population;
        this.network = network;
        this.forwardsToSender = forwardsToSender;
        this.fanouts = new long[population.size()][];
    }

    static int target(long link) {
        return (char) link;
    }

    static int delayMicros(long link) {
        return (int) (link >>> TARGET_BITS);
    }

    /**
     * Returns the longest delay from a peer to the neighbours to which it floods announcements, ignoring the neighbour
     * {@code except}.
     */
    static int longestMicros(long[] fanout, int except) {
        int longest = 0;
        for (int at = FIRST; at < fanout.length; at++) {
            longest = Math.max(longest, target(fanout[at]) == except ? 0 : delayMicros(fanout[at]));
        }
        return longest;
    }

    /**
     * Returns whether none of the neighbours to which a peer floods announcements joins or leaves up to the given
     * time.
     */
    static boolean targetsStable(long[] fanout, long upToMicros, ChurnSchedule schedule) {
        return upToMicros < fanout[UNTIL] || upToMicros < lookAhead(fanout, schedule);
    }

    private static long lookAhead(long[] fanout, ChurnSchedule schedule) {
        long until = Long.MAX_VALUE;
        for (int at = FIRST; at < fanout.length; at++) {
            until = Math.min(until, schedule.untilMicros(target(fanout[at])));
        }
        fanout[UNTIL] = until;
        return until;
    }

    /**
     * Returns the neighbours to which a peer floods announcements and the delays to them, computing them if they are
     * not cached. The delays are valid only while no fault is active.
     */
    long[] of(int id) {
        long[] fanout = fanouts[id];
        return fanout == null ? lookUp(id) : fanout;
    }

    /**
     * Returns the cached neighbours to which a peer floods announcements and the delays to them, or null if they are
     * not cached. A non-null result implies that the peer is online.
     */
    long @Nullable [] known(int id) {
        return fanouts[id];
    }

    /**
     * Returns the neighbour to leave out when a peer forwards an announcement that it received from {@code from}. If
     * announcements are also sent back to their sender, returns an id that no peer has.
     */
    int except(int from) {
        return forwardsToSender ? MessageDelivery.ROSTER : from;
    }

    private long[] lookUp(int id) {
        int[] targets = population.withoutFlush(id).floodTargets();
        long[] fanout = new long[FIRST + targets.length];
        fanout[SHORTEST] = UNKNOWN;
        for (int i = 0; i < targets.length; i++) {
            int baseDelay = network.steady() ? network.faultFreeDelayMicros(id, targets[i]) : UNKNOWN;
            long delay = baseDelay == SimulatedNetwork.LOST ? UNKNOWN : baseDelay;
            fanout[LONGEST] = Math.max(fanout[LONGEST], delay);
            fanout[SHORTEST] = Math.min(fanout[SHORTEST], delay);
            fanout[FIRST + i] = delay << TARGET_BITS | targets[i];
        }
        fanouts[id] = fanout;
        return fanout;
    }

    /**
     * Discards a peer's cached neighbours and delays. Called when the neighbours to which it floods announcements have
     * changed, or when it has joined or left.
     */
    void forget(int id) {
        fanouts[id] = null;
    }
}
