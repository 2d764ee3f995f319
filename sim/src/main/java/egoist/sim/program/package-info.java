/**
 * Loads the programs (policies, metrics and models) that users write, and decides which of them may be started. Start
 * at {@link egoist.sim.program.OwnPrograms}.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Loading and trust: {@code OwnPrograms}, {@code AllowedFolders}, {@code KeptProgram} (a run's record of a
 *       program) and {@code Unstarted} (a placeholder).
 *   <li>Scripts: {@code ScriptProgram} loads one, {@code ScriptPolicy} adapts it to a policy, {@code ScriptPool} holds
 *       its {@code ScriptProcess} instances, and {@code ScriptOutput} collects what they print.
 *   <li>Program protocol: {@code ProblemLine} and {@code LineBuffer} encode problems, {@code EngineAnswers} answers the
 *       script's queries, and the resource {@code driver.py} is the Python side.
 *   <li>Examples for users: {@code PolicyTemplate}.
 * </ul>
 *
 * <h2>Threads</h2>
 *
 * <p>Several simulation threads may call one script; each borrows its own process from the pool. A pool has one
 * watchdog thread, and each process has one thread that reads its standard error.
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>A program runs only if the user named it on the command line or allowed it.
 *   <li>Any process may serve any peer, so Egoist stores a script's memory between decisions.
 * </ul>
 */
@NullMarked
package egoist.sim.program;

import org.jspecify.annotations.NullMarked;
