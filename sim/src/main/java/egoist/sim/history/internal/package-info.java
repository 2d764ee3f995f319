/**
 * Records and reads the history of a cell.
 *
 * <p>A game knows the cause of each event, and passes it straight to a {@code HistoryWriter}. Peers that exchange messages
 * know less, so a {@code HistoryLog} completes their reports first. {@code StoredHistory} replays the file for a measure,
 * and {@code ScriptedMeasure} hands it to a script. {@code RewiringCounter} counts the changed links from the same events,
 * also if no history is kept.
 *
 * <p>No class keeps past events in memory. Recording changes no other result.
 */
@NullMarked
package egoist.sim.history.internal;

import org.jspecify.annotations.NullMarked;
