/**
 * Runs the cells of an experiment in parallel and reproducibly. A <em>cell</em> is one policy, k, n, metric and seed;
 * its <em>world</em> is the network that the seed generates. Start at {@link egoist.sim.experiment.ExperimentRunner}.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Planning: {@code Grid}, {@code Cell}, {@code TimeEstimate}, {@code MemoryEstimate}, and their models
 *       {@code LargeGameModel} and {@code PartialViewModel}.
 *   <li>Scheduling: {@code ExperimentRunner}, {@code CellRun}, {@code CellWatch}.
 *   <li>One cell: {@code Experiment} prepares it with {@code Worlds}, {@code WorldWirings} and {@code CellPrograms},
 *       then uses {@code GameRun}, {@code SimulationRun} or {@code FloodRun}.
 *   <li>Measurement: {@code Observations} (state in {@code ObservationState}, background work in {@code BackgroundValue}),
 *       {@code SampledPaths}, {@code RoutingViews}, {@code MisbehaviourCosts}, {@code RingLinks}.
 *   <li>Results: {@code Replication}, {@code KindTraffic}.
 * </ul>
 *
 * <h2>Threads</h2>
 *
 * <p>Each cell runs on one pool thread and may use spare threads for decisions and samples. Cells share
 * {@code Worlds}. Results are delivered on the thread that started the run.
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>Cells with the same point, n and seed use the same world, so comparisons are paired.
 *   <li>Results and their order do not depend on the number of threads.
 * </ul>
 */
@NullMarked
package egoist.sim.experiment;

import org.jspecify.annotations.NullMarked;
