/**
 * Plans the simulations of an experiment, runs them in parallel, and measures each one. A {@link Simulation} runs one
 * policy with one random seed and one combination of settings. Start reading at {@link Experiment}, which runs one
 * simulation, and then {@link ExperimentRunner}, which schedules them. The subpackage {@code estimate} predicts the
 * time and memory that they need.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Scheduling: {@code Grid} lists the simulations. {@code ExperimentRunner} calls a {@code SimulationRunner} for
 *       each simulation, which reports its progress to a {@code SimulationWatch}.
 *   <li>Preparing one simulation: {@code NetworkCache} supplies the physical network. {@code SimulationPrograms},
 *       {@code SimulationBaselines}, {@code SimulationGroups}, {@code PlacedWirings} and {@code RingLinks} prepare the
 *       policies. {@code SimulationSettings}, {@code SimulationStart} and {@code SimulationPublishing} prepare the
 *       other inputs.
 *   <li>Running it: {@code GameRun} in mode {@code game}. Otherwise {@code TimedRun}, with a {@code ProtocolRun} or a
 *       {@code LiveRun}. {@code FloodRun} is the flooding benchmark, and {@code RecordedSimulation} measures a real
 *       overlay instead.
 *   <li>Measuring: {@code Observations} collects measurements in {@code ObservationState}, with the help of
 *       {@code PathChecker}, {@code SampledPaths}, {@code RoutingViews} and {@code MisbehaviourCosts}.
 *       {@code SimulationRecorder} receives the measurements that a user's policy records.
 *   <li>Results: {@code SimulationResult} is the result of one simulation. {@code ProtocolResults}, {@code Recovery},
 *       {@code GroupMeasures}, {@code RouteCosts} and {@code RealSizes} compute its parts.
 *   <li>Warnings about a finished simulation: {@code ExceededBudget}, {@code ExceededLimits}, {@code LinkNotes} and
 *       {@code RandomStart}.
 * </ul>
 *
 * <h2>Threads</h2>
 *
 * <p>Each simulation runs on one thread of a pool, and may use spare threads to compute choices of links and
 * measurements. The simulations share one {@code NetworkCache}. Results are delivered on the thread that started the
 * experiment.
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>Simulations that differ only in policy, metric or number of links per peer use the same network, so comparisons
 *       between them are paired.
 *   <li>The results and their order do not depend on the number of threads.
 * </ul>
 */
@NullMarked
package egoist.sim.experiment;

import org.jspecify.annotations.NullMarked;
