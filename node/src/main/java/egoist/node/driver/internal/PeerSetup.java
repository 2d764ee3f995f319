package egoist.node.driver.internal;

import egoist.protocol.Environment;
import egoist.protocol.StateMachine;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;

/**
 * The peer that a driver runs.
 *
 * @param machines creates the peer for the driver's environment
 * @param policy solves the peer's wiring problems
 * @param deliveries adds the arrivals of real messages to a problem, on the peer's thread
 * @param names returns the name of the member with a local id, for the errors of letters
 * @param epochMicros the time between rewirings; the warning about a letter lasts a few epochs
 */
public record PeerSetup(
        Function<Environment, StateMachine> machines,
        WiringPolicy policy,
        UnaryOperator<WiringProblem> deliveries,
        IntFunction<String> names,
        long epochMicros) {
    /** Describes a peer that has no published messages, no names for members, and epochs of a minute. */
    public PeerSetup(Function<Environment, StateMachine> machines, WiringPolicy policy) {
        this(machines, policy, UnaryOperator.identity(), id -> "peer " + id, TimeUnit.MINUTES.toMicros(1));
    }
}
