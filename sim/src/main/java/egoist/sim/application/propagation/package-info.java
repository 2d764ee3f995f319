/**
 * Measures how long a message takes to reach the peers when each forwards it to its neighbours. Start at {@link
 * egoist.sim.application.propagation.Propagation}.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Model: {@code Relaying}, {@code Uplinks}, {@code SendingOrder}.
 *   <li>Simulation: {@code FirstArrivals} on a fixed overlay, {@code EveryCopy} on a changing one. Both return a
 *       {@code Spread}.
 *   <li>Statistics: {@code WeightedTimes}.
 * </ul>
 *
 * <p>Times are in integer microseconds. On a fixed overlay the two simulations give equal results. They are not
 * thread-safe.
 */
@NullMarked
package egoist.sim.application.propagation;

import org.jspecify.annotations.NullMarked;
