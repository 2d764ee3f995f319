/**
 * Runs users' scripts, and decides which programs may be started. The simulator and the node share this code.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Trust: {@code AllowList} holds the folders that the user has allowed. {@code NodePrograms} applies it for a
 *       node, and {@code UnstartedProgram} describes a program without running it.
 *   <li>Scripts: {@code ScriptProgram} loads one, {@code ScriptPolicy} or {@code ScriptRule} adapts it, {@code ScriptPool}
 *       holds its {@code ScriptProcess} instances, and {@code ScriptOutput} collects what they print.
 *   <li>{@code CheckedRule} validates every decision of a user's forwarding rule.
 *   <li>Program protocol: {@code ProblemLine} and {@code LineBuffer} encode problems, {@code EngineAnswers} answers the
 *       script's queries, and {@code PythonDriver} starts the Python side.
 * </ul>
 *
 * <h2>Threads</h2>
 *
 * <p>Several threads may call one script; each borrows its own process from the pool, which a cell keeps in
 * {@code HeldProcesses}. A pool has one watchdog thread, and each process has one thread that reads its standard
 * error. Any process may serve any peer, so Egoist stores a script's memory between decisions.
 */
@NullMarked
package egoist.program.internal;

import org.jspecify.annotations.NullMarked;
