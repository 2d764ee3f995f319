/**
 * The code that the discrete-event simulator shares with other ways of running peers, above all mode {@code live},
 * which runs them on real sockets. Sharing these classes gives all modes the same join times, crashes and measurements.
 * Start reading at {@link RunConditions}, which describes what mode {@code live} must emulate, and at {@link Underlay},
 * the model of the physical network.
 *
 * <p>{@code JoinTimes} and {@code Crashes} say when peers start and stop. {@code Traffic}, {@code PeerView} and {@code
 * FaultDelays} serve the measurements, which read the peers through {@code egoist.sim.engine.ObservedPeers}.
 */
@NullMarked
package egoist.sim.harness;

import org.jspecify.annotations.NullMarked;
