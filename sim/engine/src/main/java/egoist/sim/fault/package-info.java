/**
 * Injects faults into a simulation, such as packet loss, partitions and crashes. A scenario lists its faults, and each
 * fault affects some peers for a period of time.
 *
 * <p>Start reading at the interface {@link Fault}. {@link FaultModels} lists the implementations under the names that
 * scenarios use. {@link PeerSet} selects the affected peers, and {@link Transit} is a message in flight, which a fault
 * can drop, delay or duplicate. {@link Harm} tells the code that measures recovery how a fault can break paths.
 *
 * <p>Faults are immutable and can be shared between threads. Their random choices depend only on the seed and on the
 * message's sender, receiver and time.
 */
@NullMarked
package egoist.sim.fault;

import org.jspecify.annotations.NullMarked;
