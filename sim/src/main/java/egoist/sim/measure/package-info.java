/**
 * Measures the quality of an overlay from its true link costs. Start at {@link egoist.sim.measure.OverlayCosts}.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Costs: {@code OverlayCosts}, using {@code CompleteGraphPaths} for a full mesh and {@code RoutedPaths} for
 *       peers with wrong views. {@code CostTable} caches link costs.
 *   <li>Other measures: {@code OverlayShape}, {@code PathQuantiles}, {@code CoordinateError}. {@code Measured} is one
 *       named value.
 *   <li>Control traffic by formula: {@code PaperOverhead}, {@code MeshOverhead}.
 * </ul>
 *
 * <h2>Threads</h2>
 *
 * <p>Threads may share a {@code CostTable}. A {@code RoutedPaths} belongs to one thread.
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>Costs are in thousandths of the metric's unit.
 *   <li>Sums are taken in a fixed order, so they are the same on every machine.
 * </ul>
 */
@NullMarked
package egoist.sim.measure;

import org.jspecify.annotations.NullMarked;
