/**
 * Reads and validates scenarios, which are the YAML files that describe an experiment. Start reading at
 * {@link ScenarioReader}, which turns a file and the overrides from {@code --set} into a {@link Scenario}.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Results of reading: {@code Scenario}, and {@code Sweep}, which holds one scenario for each combination of the
 *       varied settings.
 *   <li>Description of the keys: {@code ScenarioFormat} and {@code ScenarioRegistries}. The {@code ...Block} and
 *       {@code ...Key} classes declare and read single parts. {@code ScenarioSchema} generates the JSON Schema and the
 *       templates.
 *   <li>Defaults that follow other settings: {@code FittedDefaults}, {@code RunLengths}, {@code ModeDefault},
 *       {@code PenaltyKey} and {@code MessageDefaults}.
 *   <li>Errors: {@code ScenarioChecks} and the other {@code ...Checks} classes find invalid combinations of settings.
 *       {@code ModeSupport} lists the settings that each mode rejects or ignores. {@code DataCoverageChecks} checks the
 *       data files against the generated networks. {@code ScenarioCodes} explains the error codes.
 *   <li>Warnings about valid but surprising settings: {@code Unused} with {@code UnusedRules},
 *       {@code ComparisonLimits}, and the {@code ...Notes} classes.
 *   <li>Settings that depend on data files: {@code MeasuredPeers} and {@code StartDegree}.
 *   <li>Comparison with a real overlay: {@code TodaysLinks}, {@code PresentOverlay} and {@code AlternativePolicies}.
 * </ul>
 *
 * <h2>Threads</h2>
 *
 * <p>One thread reads a scenario. The threads that run its simulations then share it.
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>Every key is described once, in {@code ScenarioFormat} or in the registry of the policy or model that it
 *       belongs to.
 *   <li>A key that a user sets either affects the results, or {@code UnusedRules} has a rule that warns that it has no
 *       effect.
 * </ul>
 */
@NullMarked
package egoist.sim.scenario;

import org.jspecify.annotations.NullMarked;
