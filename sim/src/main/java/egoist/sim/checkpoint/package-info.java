/**
 * Saves the state of a long simulation to a file and restores it. The saved classes need no serialization code.
 *
 * <p>{@link egoist.sim.checkpoint.GraphTypes} finds the classes of an object graph,
 * {@link egoist.sim.checkpoint.GraphCodec} converts the graph to and from bytes, and
 * {@link egoist.sim.checkpoint.CheckpointFile} stores the bytes atomically with a checksum.
 *
 * <p>The classes are not thread-safe. The format depends on the fields of the saved classes, so a checkpoint is read
 * only if it is stored with the caller's key, a string that identifies the build and the simulation.
 */
@NullMarked
package egoist.sim.checkpoint;

import org.jspecify.annotations.NullMarked;
