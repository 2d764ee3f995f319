/**
 * Fault injection. A scenario lists faults, each of which affects some peers for a period of time.
 *
 * <p>{@link egoist.sim.fault.Fault} is the interface, and {@link egoist.sim.fault.FaultModels} has the implementations
 * under their scenario names. {@link egoist.sim.fault.PeerSet} selects the affected peers, and
 * {@link egoist.sim.fault.Transit} is the message that a fault acts on.
 *
 * <p>Faults are immutable and can be shared between threads. Their randomness depends only on the seed and on the
 * message's sender, receiver and time.
 */
@NullMarked
package egoist.sim.fault;

import org.jspecify.annotations.NullMarked;
