/**
 * Generates networks without any measured data. The interfaces of these models, and the invariants that they must keep,
 * are in {@code egoist.sim.network}. Start reading at {@link GeographicLatency}, the default network.
 *
 * <ul>
 *   <li>Delays: {@code GeographicLatency} (with {@code CityMix} and {@code RegionRoutes}) and {@code EuclideanLatency}
 *       (with {@code CoordinatePlacement}). {@code PeerLimit} bounds their size.
 *   <li>Their variation: {@code HeavyTailedJitter}, which {@code JitterModels} lists by name.
 *   <li>Hosts: {@code SyntheticLoad} and {@code SyntheticBandwidth}.
 *   <li>{@code QuantileFunctions} has the probability distributions.
 * </ul>
 */
@NullMarked
package egoist.sim.network.synthetic;

import org.jspecify.annotations.NullMarked;
