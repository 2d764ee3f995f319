package egoist.protocol.policy.internal;

import egoist.protocol.policy.Memory;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;

/**
 * The times at which real messages arrived through each partner. A peer passes them to a policy whose {@link Discovery}
 * asks for them, as the memory of a problem. The policy then does not compute such times from link state.
 *
 * @param own the memory that the policy returned last
 * @param peers the partners, in any order
 * @param lateness for each message, oldest first, and each partner: the microseconds since the first copy, or
 *     {@link #NEVER}
 */
public record ObservedDeliveries(Memory own, int[] peers, int[][] lateness) implements Memory {
    /** The lateness of a message that a partner did not deliver. */
    public static final int NEVER = -1;

    /** Returns a peer's lateness for each message, with {@code never} for those that it did not deliver. */
    public long[] times(int peer, long never) {
        int column = 0;
        while (column < peers.length && peers[column] != peer) {
            column++;
        }
        long[] times = new long[lateness.length];
        for (int message = 0; message < times.length; message++) {
            int time = column < peers.length ? lateness[message][column] : NEVER;
            times[message] = time == NEVER ? never : time;
        }
        return times;
    }

    /** Returns a problem with these deliveries. Without any, a peer has nothing to score and may only keep its links. */
    public static WiringProblem addTo(WiringProblem problem, int[] peers, int[][] lateness) {
        WiringProblem scored =
                problem.after(problem.current(), new ObservedDeliveries(problem.memory(), peers, lateness));
        boolean complete = problem.current().size() >= problem.degree();
        return complete && lateness.length == 0
                ? scored.withCandidates(problem.current().toArray())
                : scored;
    }

    /** Returns whether a peer's policy scores real deliveries if it gets them. */
    public static boolean areScoredBy(WiringPolicy policy, int peer, int degree) {
        Discovering needs = policy.observesDeliveries() ? Discovering.in(policy.forPeer(peer)) : null;
        return needs != null && needs.discovery(degree).deliveries();
    }

    /** Returns the memory that the policy returned last, whether or not the problem has observed deliveries. */
    public static Memory ownMemory(WiringProblem problem) {
        return problem.memory() instanceof ObservedDeliveries observed ? observed.own : problem.memory();
    }
}
