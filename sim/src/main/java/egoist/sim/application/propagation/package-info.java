/**
 * Measures how long a message takes to reach the peers when each forwards it, to all neighbours or by a rule. Start at {@link
 * egoist.sim.application.propagation.Propagation}.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Model: {@code Relaying}, {@code Uplinks}, {@code SendingOrder}.
 *   <li>Simulation: {@code RuleRun} runs any forwarding rule through the whole model of sending. If only {@code relay}
 *       and the uplinks matter, {@code FirstArrivals} is its fast kernel, and {@code EveryCopy} follows a changing overlay.
 *       All return a {@code Spread}.
 *   <li>Statistics: {@code WeightedTimes}.
 * </ul>
 *
 * <p>Times are in integer microseconds. On a fixed overlay the simulations give equal results, except that the kernels
 * approximate the replies to requests on a shared uplink. They are not
 * thread-safe.
 */
@NullMarked
package egoist.sim.application.propagation;

import org.jspecify.annotations.NullMarked;
