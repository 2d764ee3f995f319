package egoist.node.driver;

import egoist.protocol.Environment;
import egoist.protocol.StateMachine;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;

/**
 * Describes what a node's event loop ({@link PeerDriver}) runs: a factory for the protocol state
 * machine, and the neighbour selection policy that chooses the node's links. The record also holds a function that adds
 * measurements to the policy's input, and a function that looks up the names of members for error messages.
 *
 * @param machines creates the peer for the driver's environment
 * @param policy chooses the peer's links
 * @param deliveries adds the arrival times of published messages to the policy's input, on the peer's thread
 * @param names returns the name of the member with a local id, for errors about messages from that member's policy
 * @param epochMicros the time between two choices of links; a warning about such an error lasts a few of these periods
 */
public record PeerSetup(
        Function<Environment, StateMachine> machines,
        WiringPolicy policy,
        UnaryOperator<WiringProblem> deliveries,
        IntFunction<String> names,
        long epochMicros) {}
