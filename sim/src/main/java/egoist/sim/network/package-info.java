/**
 * Models the physical network under the overlay: the locations of peers, delays, loads and bandwidths. Start at
 * {@link egoist.sim.network.Network}, a scenario's {@code network} block, which creates a
 * {@link egoist.sim.network.World} for each replication.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Model interfaces, each with a registry in the plural: {@code LatencyModel} (creates a {@code Placement}),
 *       {@code JitterModel}, {@code LoadModel}, {@code BandwidthModel}.
 *   <li>Generated models: {@code GeographicLatency} (with {@code Cities}, {@code CityMix}, {@code RegionRoutes}),
 *       {@code RouterLatency} (with {@code RouterTopologies}, {@code RouterGraph}), {@code EuclideanLatency},
 *       {@code HeavyTailedJitter} (with {@code LightLimit}), {@code SyntheticLoad}, {@code SyntheticBandwidth}.
 *   <li>Measured models: {@code MatrixLatency} (with {@code RowChoice}), {@code CoordinatesLatency},
 *       {@code MatrixBandwidth}, {@code MeasuredLoad}. They read files through {@code DataSettings},
 *       {@code MatrixFiles}, {@code SnapshotFiles} and {@code Matrix}.
 *   <li>Link costs: {@code LinkCosts}, {@code TrueCosts}, {@code VivaldiCosts}.
 *   <li>Random values: {@code PairHash}, {@code Quantiles}, {@code Shuffle}.
 * </ul>
 *
 * <h2>Threads</h2>
 *
 * <p>Models and worlds are immutable, so any number of threads may share them.
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>Every value is a pure function of seed, peers and virtual time, so every policy and degree of a replication
 *       sees the same world.
 *   <li>Values are integers: one-way delays in microseconds, loads in thousandths, bandwidths in kbit/s.
 *   <li>Floating-point steps use only {@link java.lang.StrictMath} or operations that IEEE 754 rounds correctly, so
 *       values are the same on every machine.
 * </ul>
 */
@NullMarked
package egoist.sim.network;

import org.jspecify.annotations.NullMarked;
