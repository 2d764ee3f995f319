/**
 * Support classes of the benchmarks, which are public only because JMH requires it. Start reading at
 * {@code LauncherForks}, the superclass that sets the number of JVMs and their options for all benchmarks.
 * {@code TurnCounts} counts how often peers chose and changed their links during an iteration.
 */
@NullMarked
package egoist.benchmarks.internal;

import org.jspecify.annotations.NullMarked;
