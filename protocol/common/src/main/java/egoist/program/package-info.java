/**
 * Loads and runs the code that users supply to the simulator and the node, such as neighbour selection policies and
 * forwarding rules. Java code runs inside Egoist's JVM. A script, for example in Python, runs in a child process, and
 * exchanges lines of JSON with Egoist over its standard input and output. Start reading at {@link JavaProgram} and
 * {@link ScriptProgram}, which load the two kinds.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Trust: {@code AllowList} holds the folders that the user has trusted, for example with {@code egoist sim
 *       allow}. {@code NodePrograms} checks that list for a node, and {@code UnstartedProgram} describes a program
 *       without running it.
 *   <li>Java: {@code SourceCompiler} compiles a source file in memory, {@code ClassChoice} finds the class to use, and
 *       {@code RecordEntry} turns the components of a Java record into configurable parameters.
 *       {@code ProgramContext} lets its libraries find their service providers.
 *   <li>Scripts: {@code ScriptPolicy} makes a script a neighbour selection policy, {@code ScriptRule} makes it a
 *       forwarding rule, and {@code MeasureScript} lets it compute results. {@code ScriptPool} holds the script's
 *       {@code ScriptProcess} instances, and {@code ScriptOutput} collects what they print.
 *   <li>The JSON protocol: {@code ProblemLine} and {@code LineBuffer} encode a policy's input, {@code EngineAnswers}
 *       replies to the script's queries, and {@code PythonDriver} starts the Python side of the protocol.
 *   <li>Validation: {@code CheckedPolicy} and {@code CheckedRule} check every result of a user's code. An exception in
 *       that code is reported as an {@link egoist.config.InvalidProgramException} that names the user's file.
 * </ul>
 *
 * <h2>Threads</h2>
 *
 * <p>A loaded program may be used from several threads. Each thread that calls a script borrows its own process from
 * the pool. A simulation keeps its borrowed processes in {@code HeldProcesses} until it ends. Each pool has one
 * watchdog thread, and each process has one thread that reads its standard error. Any process may serve any peer, so
 * Egoist, not the process, stores a policy's state between calls.
 */
@NullMarked
package egoist.program;

import org.jspecify.annotations.NullMarked;
