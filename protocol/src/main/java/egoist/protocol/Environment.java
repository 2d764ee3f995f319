package egoist.protocol;

import egoist.protocol.message.Chirp;
import egoist.protocol.message.Message;
import egoist.protocol.policy.WiringProblem;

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
 * <p>A driver can extend {@link BasicEnvironment}. To intercept some calls on their way to a driver, extend
 * {@link ForwardingEnvironment}.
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
    boolean screen(WiringProblem problem, int requester);

    /** Returns the machine's current load, like the Unix load average. The peer smooths it. */
    double localLoad();

    PeerListener listener();

    DriverFacts facts();

    PingShortcuts pings();
}
