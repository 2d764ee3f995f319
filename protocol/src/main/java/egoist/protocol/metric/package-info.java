/**
 * The cost of a link, and how costs combine along a path. Start at {@link egoist.protocol.metric.PathAlgebra}.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Metrics: {@code Metric} converts a {@code LinkSample} to a cost. {@code Metrics} registers
 *       {@code DelayMetric}, {@code LoadMetric} and {@code BandwidthMetric}.
 *   <li>Moving averages: {@code Smoothing}, {@code SmoothedCosts}.
 *   <li>Network coordinates: {@code VivaldiPoint} learns a position, and {@code Coordinate} is its announced form.
 * </ul>
 *
 * <p>{@code SmoothedCosts} and {@code VivaldiPoint} are mutable and belong to one peer. The other classes are
 * immutable.
 *
 * <p>Every cost is an integer, so that sums, ties and therefore decisions are the same on every machine. Delays are in
 * microseconds, node load in thousandths, and available bandwidth in kbit/s.
 */
@NullMarked
package egoist.protocol.metric;

import org.jspecify.annotations.NullMarked;
