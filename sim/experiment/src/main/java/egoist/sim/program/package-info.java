/**
 * Loads the user's own code that a scenario names, such as a policy, a metric or a network model. Start reading at
 * {@link OwnPrograms}.
 *
 * <p>A scenario may come from someone else, so its code runs only if the user has named the code on the command line,
 * or has trusted its folder with {@code egoist sim allow} ({@code AllowedFolders}). If the code may not run, the
 * placeholder {@code Unstarted} lets the rest of the scenario be validated.
 *
 * <p>{@code KeptProgram} records which code a run used, and {@code PolicyTemplate} provides examples for users to edit.
 * The package {@code egoist.program} runs scripts.
 */
@NullMarked
package egoist.sim.program;

import org.jspecify.annotations.NullMarked;
