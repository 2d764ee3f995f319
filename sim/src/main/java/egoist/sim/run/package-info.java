/**
 * Runs the cells of a sweep and writes a result folder. A <em>cell</em> is one policy, k, n, metric and seed at one
 * point of the sweep. Start at {@link egoist.sim.run.SweepRun}, or at {@link egoist.sim.run.PolicyComparison} to run a
 * scenario without files.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>What to run: {@code RunSpec}, {@code Shard}, {@code SeedsUntil}, {@code ShippedScenarios}; {@code DryRun}
 *       estimates the cost, and {@code Shortcuts} offers faster choices.
 *   <li>Execution: {@code SweepRun}, {@code Engine}, {@code ThreadPoolEngine}, {@code Interruption}; {@code RunWatch}
 *       schedules checkpoints.
 *   <li>Output: {@code RunFolder}, {@code Manifest}, {@code ProgramCopies}, {@code CellNotes}, {@code MeasureNotes}.
 *   <li>Progress display: {@code Progress}, {@code StatusLine}, {@code ProvisionalValues}, {@code Underway},
 *       {@code TimeLeft}, {@code Speed}, {@code Stopwatch}.
 *   <li>{@code PolicyTrial} tests a user's policy for {@code egoist sim check}.
 * </ul>
 *
 * <h2>Threads</h2>
 *
 * <p>The engine's threads run cells and report to the progress classes, which synchronize. Signal handlers only clear
 * the display and stop the engine. The thread of {@code AwakeClock} updates the display while no cell reports.
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>Results are written in cell order, whatever the engine and the number of threads.
 *   <li>Real time affects progress, checkpoints and the manifest, never a result.
 * </ul>
 */
@NullMarked
package egoist.sim.run;

import org.jspecify.annotations.NullMarked;
