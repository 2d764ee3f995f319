package egoist.sim.engine;

import egoist.protocol.policy.WiringProblem;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Stores the decisions that simulated peers are waiting for. A <em>decision</em> is one call of a peer's neighbour
 * selection policy, and takes some simulated time. This class stores the peer and the policy's input
 * ({@link WiringProblem}) under a small number, called a <em>ticket</em>. The event that ends the decision needs to
 * hold only the ticket, which is then free for reuse.
 *
 * <p>{@link DecisionExecutor} calls the policy, possibly on worker threads. The two classes are separate because a
 * checkpoint must save the pending decisions, but cannot save threads.
 */
final class DecisionTickets {
    private @Nullable WiringProblem[] problems = new @Nullable WiringProblem[16];
    private int[] peers = new int[16];
    private int[] incarnations = new int[16];
    private int end;
    private int[] free = new int[16];
    private int freeCount;

    /**
     * Stores the input of a peer's rewiring decision and returns its ticket, the number that identifies the decision.
     * A released ticket is reused if there is one; otherwise the ticket is {@link #end()}, which then grows by one.
     */
    int take(WiringProblem problem, int peer, int incarnation) {
        int ticket = freeCount > 0 ? free[--freeCount] : end++;
        if (ticket == peers.length) {
            problems = Arrays.copyOf(problems, ticket * 2);
            peers = Arrays.copyOf(peers, ticket * 2);
            incarnations = Arrays.copyOf(incarnations, ticket * 2);
        }
        problems[ticket] = problem;
        peers[ticket] = peer;
        incarnations[ticket] = incarnation;
        return ticket;
    }

    /** Releases the number (ticket) of a finished or cancelled decision, so that a later decision can use it. */
    void release(int ticket) {
        problems[ticket] = null;
        if (freeCount == free.length) {
            free = Arrays.copyOf(free, freeCount * 2);
        }
        free[freeCount++] = ticket;
    }

    /**
     * Returns the input of the pending decision with the given ticket number, or null if that number is not in use.
     */
    @Nullable
    WiringProblem problem(int ticket) {
        return problems[ticket];
    }

    int peer(int ticket) {
        return peers[ticket];
    }

    int life(int ticket) {
        return incarnations[ticket];
    }

    /** Returns one more than the highest ticket ever issued. */
    int end() {
        return end;
    }
}
