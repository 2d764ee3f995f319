package egoist.protocol;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.WiringProblem;
import org.jspecify.annotations.Nullable;

/**
 * Answers a peer's questions about its driver, and about what only a driver can know, such as the true delays of a
 * simulated network. The rules of {@link Environment} apply.
 */
public interface DriverFacts {
    /**
     * Returns whether a peer with a partial view is to call {@link Environment#solve} and {@link Environment#screen} too, which a real node
     * requires. In a simulation, such a peer runs its policy itself.
     */
    default boolean runsEveryPolicy() {
        return false;
    }

    /**
     * Returns whether {@link Environment#nowMicros} counts from the start of the overlay, as in a simulation. Otherwise, peers with
     * partial views learn the overlay's age from their neighbours.
     */
    default boolean countsFromStart() {
        return true;
    }

    /**
     * Returns the problem with the link costs that determine when messages really arrive, for a policy that
     * {@linkplain egoist.protocol.policy.Reads#scoresDeliveries observes deliveries}. Only a simulator knows
     * these costs. A driver that carries messages may add their arrival times instead. The default returns the problem unchanged.
     */
    default WiringProblem withDeliveryCosts(WiringProblem problem) {
        return problem;
    }

    /**
     * Returns whether a link that another peer opened to this one also carries traffic back. That depends on the
     * policy of the other peer, which only a simulator knows; the default assumes that it equals this peer's.
     *
     * @param own whether the links that this peer opens carry traffic in both directions
     */
    default boolean carriesBack(int opener, boolean own) {
        return own;
    }

    /**
     * Returns the time since a member last started, or {@link Long#MAX_VALUE} if that is unknown. Only a peer with a partial view
     * asks, because its messages do not show a restart. It also reports its own uptime to others.
     */
    default long uptimeMicros(int member) {
        return Long.MAX_VALUE;
    }

    /**
     * Returns the links that a starting peer opens at once and keeps until its first periodic choice, or null if it
     * joins as usual. Only a simulation that starts from a file has any.
     */
    default @Nullable Wiring firstLinks() {
        return null;
    }

    /**
     * Returns whether a request is for one of another peer's {@link #firstLinks}, which this peer accepts whatever its
     * limits and its policy say.
     */
    default boolean isFirstLink(int opener) {
        return false;
    }
}
