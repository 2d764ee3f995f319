package egoist.protocol;

import egoist.protocol.message.Chirp;
import egoist.protocol.message.Message;
import egoist.protocol.overlay.OverlayEvent;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.WiringProblem;
import org.jspecify.annotations.Nullable;

/**
 * The interface through which a {@code Peer} reaches the outside world: it reads the clock, sends messages, sets
 * timers, and asks for its neighbour selection policy to be run. The program that runs the peer, called its
 * <em>driver</em>, implements this interface. The simulator is one driver, and a real node is the other.
 *
 * <p>No method may block, throw an exception or call back into the peer. The driver delivers results later by calling
 * the methods of {@code Peer}, from one thread at a time. A driver must also follow these rules:
 *
 * <ul>
 *   <li>After a peer restarts, the driver never delivers a timer or a policy's result that the peer requested before
 *       the restart.
 *   <li>When the driver delivers a bandwidth probe (a {@link Chirp}), it fills in its estimate of the available
 *       bandwidth.
 *   <li>The driver may drop duplicates of link-state announcements. A duplicate has no effect on the peer, except on a
 *       counter in its statistics.
 * </ul>
 *
 * <p>Only the simulator overrides {@link #foresee}, {@link #regular}, {@link #irregular} and
 * {@link #floodTargetsChanged}. These methods let it recognize messages whose effect is predictable, such as a ping to
 * a healthy peer. The simulator saves time by computing that effect instead of delivering the message.
 */
public interface Environment {
    /**
     * Returns the time in microseconds. It never decreases, and each incarnation of a peer starts later than the
     * previous one. A simulation uses virtual time. A node reads the wall clock once at startup and advances it with a
     * monotonic clock.
     */
    long nowMicros();

    /**
     * Sends a message, which may be lost or reordered, and duplicated unless it is a letter. {@link Bootstrap#ID} addresses the bootstrap
     * server.
     */
    void send(int to, Message message);

    /**
     * Requests one call of {@code Peer.expire} after {@code delayMicros}, 0 or more. Never called while the same timer
     * is pending, except for {@link Timer#POLICY}, whose new request replaces the pending one.
     */
    void wake(Timer timer, long delayMicros);

    /**
     * Asks the simulator or node to run the policy that chooses this peer's next links. The result must be delivered
     * exactly once, through {@code Peer.adopt} or {@code Peer.decisionFailed}. Never called while an earlier request is pending.
     */
    void solve(WiringProblem problem);

    /**
     * Asks the driver to run the policy's {@link egoist.protocol.policy.InLinkRule} on a request for a link, and to call
     * {@code Peer.screened} soon. Returns false if the peer is to run the rule itself at once, as in a simulation.
     */
    default boolean screen(WiringProblem problem, int requester) {
        return false;
    }

    /**
     * Returns whether a peer with a partial view is to call {@link #solve} and {@link #screen} too, which a real node
     * requires. In a simulation, such a peer runs its policy itself.
     */
    default boolean runsEveryPolicy() {
        return false;
    }

    /**
     * Returns whether {@link #nowMicros} counts from the start of the overlay, as in a simulation. Otherwise, peers with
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
     * Lets the driver predict ("foresee") pings that would change nothing at either end except the measured delay, and
     * so need not be sent. Returns the number predicted. Only a driver that simulates both ends can predict any.
     */
    default int foresee(ForeseenPings pings) {
        return 0;
    }

    /**
     * Reports that a member is <em>regular</em>: it answered a ping within the time that {@link ForeseenPings#allows},
     * and this peer awaits nothing from it. Another pong would only update the measured delay, and a new announcement
     * would not change its membership status.
     */
    default void regular(int member) {}

    /**
     * Reports that a member is no longer {@linkplain #regular regular}, so the simulator may no longer predict its
     * replies instead of delivering them. Predicted pings and pongs in flight to or from that member must now be
     * delivered as messages.
     */
    default void irregular(int member) {}

    /**
     * Reports that {@code Peer.floodTargets}, the list of peers to which this peer forwards announcements, has
     * changed.
     */
    default void floodTargetsChanged() {}

    /**
     * Reports that one of this peer's own links has opened, has closed or was refused. A peer that leaves does not report
     * its last links. It cannot tell why a far end has dropped a link, and calls that a timeout.
     */
    default void linkChanged(OverlayEvent.Kind kind, int other, OverlayEvent.Cause cause) {}

    /**
     * Reports whether this peer's policy has refused or closed the link of another peer, which learns of it later. A request to
     * which the policy has no objection is reported too, because it outdates an earlier rejection.
     */
    default void inLinkJudged(int opener, boolean rejected) {}

    /**
     * Reports that a letter has arrived, but will not reach the policy, because that is too slow, has failed or
     * exchanges no letters.
     */
    default void letterDropped() {}

    /** Reports a number that this peer's policy has {@linkplain WiringProblem#record recorded} in a call that has succeeded. */
    default void recorded(String name, double value) {}

    /** Reports that the links over which this peer can send, {@code Peer.carrying}, may have changed. */
    default void carryingChanged() {}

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

    /** Returns the machine's current load, like the Unix load average. The peer smooths it. */
    double localLoad();
}
