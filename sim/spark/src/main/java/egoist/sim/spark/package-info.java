/**
 * Runs sweeps on Apache Spark. Start at {@link egoist.sim.spark.SparkEngine}.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>On the driver: {@code SparkMain}, {@code SparkEngine} (forms batches of cells) and {@code ClusterRun} (submits
 *       them).
 *   <li>Sent to executors: {@code SweepOrder} (the scenario), {@code CarriedProgram} (a user's program) and
 *       {@code CellTask} (runs a batch).
 * </ul>
 *
 * <p>One driver thread waits for each Spark job, and only the driver writes results. The results equal those of the
 * local thread pool byte for byte: an executor refuses a cell whose cache key differs from the driver's.
 */
@NullMarked
package egoist.sim.spark;

import org.jspecify.annotations.NullMarked;
