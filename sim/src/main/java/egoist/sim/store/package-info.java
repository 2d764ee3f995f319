/**
 * Stores finished cells on disk under a hash of their inputs, so that a sweep can be resumed, sharded and merged.
 * Start at {@link egoist.sim.store.CellStore}.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Storage: {@code CellStore}, {@code CellTimes}; {@code StoredRun} runs only the cells that are missing.
 *   <li>Keys: {@code CellKeys}, computed from the settings, {@code DataFiles} and {@code Build} with {@code Hash}.
 *   <li>Format: {@code CellRecord}, {@code CellCodec} (version 2), {@code FirstCellFormat} (version 1).
 *   <li>{@code FinishedCells} finds the cells of another build, whose keys are unknown.
 * </ul>
 *
 * <h2>Threads</h2>
 *
 * <p>All threads of an engine share one {@code CellStore}.
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>Cells with the same key have the same outcome.
 *   <li>A cell file is complete or absent; a damaged file counts as absent.
 * </ul>
 */
@NullMarked
package egoist.sim.store;

import org.jspecify.annotations.NullMarked;
