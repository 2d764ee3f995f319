/**
 * Lists the models of latency, bandwidth and processor load that a scenario can select for its simulated network, and
 * implements those that rest on a matrix or a file. Their interfaces, and the invariants that they must keep, are in
 * {@code egoist.sim.network}. The other models are in {@code egoist.sim.network.synthetic}.
 *
 * <p>Start reading at {@link LatencyModels}, which lists the latency models by name. {@code LoadModels} and
 * {@code BandwidthModels} do the same for the other kinds of model.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>{@code RouterLatency} (with {@code RouterTopologies} and {@code RouterGraph}) computes a matrix from a
 *       generated network of routers.
 *   <li>Models that use measured data: {@code MatrixLatency} (with {@code RowChoice}, {@code NodeCounts} and
 *       {@code MatrixGaps}), {@code CoordinatesLatency}, {@code MatrixBandwidth} and {@code MeasuredLoad}. They read
 *       their files through {@code DataSettings}, {@code MatrixFiles}, {@code SnapshotFiles} and {@code Matrix}.
 *   <li>Weights of peers from a file: {@code Stakes}, with {@code NamedShares}.
 * </ul>
 */
@NullMarked
package egoist.sim.network.model;

import org.jspecify.annotations.NullMarked;
