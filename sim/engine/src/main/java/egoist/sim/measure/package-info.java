/**
 * Measures the quality of an overlay from its true link costs, which may differ from the costs that the peers believe.
 * Start reading at {@link OverlayCosts}, which computes the main result: the mean cost of each peer's best paths to all
 * other peers.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Path costs: {@code OverlayCosts} uses {@code CompleteGraphPaths} for a full mesh, and {@code RoutedPaths} for
 *       peers that route by outdated or false information. {@code CostTable} caches link costs.
 *   <li>Large overlays: {@code SampledCosts} estimates the path costs from a sample of peers ({@code Sources}), which
 *       {@code Remoteness} draws.
 *   <li>Pairs of peers without a path: {@code UnreachablePairs} finds them, {@code TargetWeights} weights them, and
 *       {@code MissingPaths} sums them up.
 *   <li>Broadcast times: {@code WeightedTimes} computes quantiles, and {@code WeightedSample} draws the senders.
 *   <li>Other measurements: {@code OverlayShape}, {@code PathQuantiles}, {@code LandmarkRoutes} and {@code
 *       CoordinateError}. {@code Measured} holds one named result.
 *   <li>Control traffic that is predicted by a formula instead of counted: {@code PaperOverhead} and {@code
 *       MeshOverhead}.
 * </ul>
 *
 * <h2>Threads</h2>
 *
 * <p>Threads may share a {@code CostTable}. Only one thread may use a {@code RoutedPaths}.
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>Costs are in thousandths of the metric's unit, such as microseconds for delays.
 *   <li>Floating-point sums are taken in a fixed order, so they are the same on every machine.
 * </ul>
 */
@NullMarked
package egoist.sim.measure;

import org.jspecify.annotations.NullMarked;
