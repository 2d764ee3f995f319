/**
 * Saves the state of a long simulation to a file and restores it, so that an interrupted simulation can be resumed. The
 * saved classes need no serialization code of their own.
 *
 * <p>Start reading at {@link GraphCodec}, which converts a graph of Java objects to and from
 * bytes. {@link GraphTypes} finds the classes that the graph may contain, and
 * {@link CheckpointFile} stores the bytes atomically with a checksum.
 *
 * <p>The format depends on the fields of the saved classes. The caller therefore supplies a key that identifies the
 * build and the simulation, and a checkpoint is read only if it was written with the same key. The classes are not
 * thread-safe.
 */
@NullMarked
package egoist.sim.checkpoint;

import org.jspecify.annotations.NullMarked;
