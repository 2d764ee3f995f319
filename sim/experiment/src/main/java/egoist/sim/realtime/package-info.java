/**
 * The interface between the simulator and mode {@code live}, which runs a scenario on real sockets in real time. The
 * module {@code egoist-live} implements the interface, so that the simulator itself does not depend on the node's code.
 *
 * <p>Start reading at {@link LiveDriver}, which runs one simulation. {@link LiveModule} finds its implementation, and
 * {@link Distortion} reports how much an overloaded machine has falsified the timing.
 *
 * <p>{@code Journals} stores and replays the nodes' inputs. {@code Hosts}, {@code Host} and {@code HostInput} serve
 * experiments that span several machines.
 */
@NullMarked
package egoist.sim.realtime;

import org.jspecify.annotations.NullMarked;
