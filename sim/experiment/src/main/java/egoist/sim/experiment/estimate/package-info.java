/**
 * Predicts how much time, memory and disk space the simulations of an experiment will need, so that users learn of a
 * long wait or a shortage before the simulations start. Start reading at {@link TimeEstimate} and
 * {@link MemoryEstimate}. Both use {@code LargeGameModel} and {@code PartialViewModel} for very large overlays, and
 * {@code MessageModel} for the messages that peers publish. {@code HistorySize} estimates the size of the event logs.
 */
@NullMarked
package egoist.sim.experiment.estimate;

import org.jspecify.annotations.NullMarked;
