/**
 * Writes and reads the history of a simulation: a log of every join, departure and change of links, from which users
 * compute their own results. Start reading at {@link Measure}, which a user implements. After each simulation, the
 * simulator calls the implementation with that simulation's {@link History}.
 *
 * <p>{@code HistoryWriter} writes the log. In mode {@code game}, the simulator knows the cause of each event, and
 * passes the event straight to the writer. In the other modes each peer reports only what it knows itself, so a {@code
 * HistoryLog} first completes the reports. {@code StoredHistory} replays the log for a user's code, and {@code
 * ScriptedMeasure} passes it to a script. {@code RewiringCounter} counts the changed links from the same events, even
 * if no log is kept.
 *
 * <p>No class keeps past events in memory. Keeping a log does not change any other result.
 */
@NullMarked
package egoist.sim.history;

import org.jspecify.annotations.NullMarked;
