/**
 * Loads the programs (policies, metrics and models) that a scenario names. Start at
 * {@link egoist.sim.program.OwnPrograms}.
 *
 * <ul>
 *   <li>Loading and trust: {@code OwnPrograms}, {@code AllowedFolders}, {@code KeptProgram} (a run's record of a
 *       program) and {@code Unstarted} (a placeholder).
 *   <li>Examples for users: {@code PolicyTemplate}.
 * </ul>
 *
 * <p>A program runs only if the user named it on the command line or allowed it. The package
 * {@code egoist.program.internal} runs scripts.
 */
@NullMarked
package egoist.sim.program;

import org.jspecify.annotations.NullMarked;
