/**
 * Reads and validates scenario files, which describe an experiment. Start at
 * {@link egoist.sim.scenario.ScenarioReader}, which turns a YAML file and {@code --set} overrides into a
 * {@link egoist.sim.scenario.Scenario}.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Results of reading: {@code Scenario}, {@code Sweep}.
 *   <li>Description of the keys: {@code ScenarioFormat}, {@code ScenarioRegistries}; {@code ScenarioSchema} generates
 *       documents from them.
 *   <li>Errors: {@code ScenarioChecks} with {@code FaultChecks}, {@code FloodChecks}, {@code NetworkChecks} and
 *       {@code SweepChecks}, then {@code WorldChecks}; {@code ScenarioCodes} explains them.
 *   <li>Notes on valid but surprising settings: {@code Unused} with {@code UnusedRules}, {@code Repeats},
 *       {@code OtherWorlds} with {@code PeerNotes}, {@code Engines}.
 *   <li>Inputs that depend on data files: {@code MeasuredPeers}, {@code TodaysRivals}, {@code NumberRows}.
 * </ul>
 *
 * <h2>Threads</h2>
 *
 * <p>One thread reads a scenario. The threads that run its cells then share it.
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>Every key is described once, in {@code ScenarioFormat} or in a registry.
 *   <li>A key either affects the results or has a rule in {@code UnusedRules}.
 * </ul>
 */
@NullMarked
package egoist.sim.scenario;

import org.jspecify.annotations.NullMarked;
