/**
 * Runs all simulations of a scenario, shows their progress, and writes the result folder. A simulation is one policy
 * with one random seed and one combination of settings. Start reading at {@link SweepRun}. To run a scenario from Java
 * code without writing files, use {@link PolicyComparison}.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>What to run: {@code RunJob}, {@code RunSpec}, {@code Shard}, {@code SeedsUntil} and {@code ShippedScenarios}.
 *       {@code DryRun} estimates the time and memory, and {@code Shortcuts} suggests settings that shorten the run.
 *       {@code RunOutline} names its mode, peers and length.
 *   <li>Execution: {@code SweepRun} passes the simulations to an {@code Engine}, by default a {@code ThreadPoolEngine}.
 *       {@code Interruption} handles Ctrl-C, and {@code RunWatch} schedules checkpoints.
 *   <li>Output: {@code RunFolder}, {@code Manifest}, {@code ProgramCopies}, {@code SimulationNotes} and
 *       {@code MeasureNotes}. {@code RunOutput} prints the ranking at the end of a run.
 *   <li>Earlier runs: {@code EarlierRun} reads one again, for {@code verify} and {@code merge}.
 *       {@code EarlierReadings} and {@code LenientReadings} let {@code merge} read the data files of older parts.
 *       {@code RunSnapshot}
 *       provides the results of an unfinished one.
 *   <li>Progress display: {@code Progress}, {@code ProvisionalValues}, {@code TimeLeft},
 *       {@code Speed} and {@code Stopwatch}.
 *   <li>Subpackages: {@code check} tests a user's policy, {@code live} schedules simulations on real sockets,
 *       {@code hosts} spreads their peers over several machines, and {@code verify} compares a run with its
 *       repetition.
 * </ul>
 *
 * <h2>Threads</h2>
 *
 * <p>The engine's threads run the simulations and call the classes of the progress display, which are synchronized.
 * Signal handlers only clear the display and stop the engine. The thread of {@code AwakeClock} updates the display
 * while no simulation reports progress.
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>Results are written in the order in which the simulations are listed, whatever the engine and the number of
 *       threads.
 *   <li>Real time affects the progress display, the checkpoints and {@code manifest.json}, but never a result.
 * </ul>
 */
@NullMarked
package egoist.sim.run;

import org.jspecify.annotations.NullMarked;
