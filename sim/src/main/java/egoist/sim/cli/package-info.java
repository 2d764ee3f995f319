/**
 * The {@code egoist sim} command line, built with picocli. Start at {@link egoist.sim.cli.SimCli}.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Each {@code ...Command} is one subcommand. It parses options and prints; other packages do the work.
 *   <li>Each {@code ...Arguments} class, and {@code FormatArgument}, is a group of options that commands share.
 *   <li>Output: {@code RunMessages} prints the messages of a run, and {@code Listing} formats tables.
 *   <li>{@code SparkLaunch} repeats a command on Apache Spark in a child process.
 * </ul>
 *
 * <h2>Threads</h2>
 *
 * <p>A command runs on the main thread. Cells run on the threads of an {@link egoist.sim.run.Engine}.
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>Results go to standard output; progress, notes and errors go to standard error.
 *   <li>A user error is a message with exit code 2. Only a bug prints a stack trace, with exit code 1.
 * </ul>
 */
@NullMarked
package egoist.sim.cli;

import org.jspecify.annotations.NullMarked;
