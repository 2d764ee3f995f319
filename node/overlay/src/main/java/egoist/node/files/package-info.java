/**
 * Writes files safely, for nodes and for the commands that set them up. Start reading at {@link DurableFiles}, which
 * replaces a file in such a way that a crash or a power cut leaves either the old or the new version complete.
 *
 * <ul>
 *   <li>{@link FileChanges} lets a command undo its changes to files if it fails. {@link SetupLock} tells a node that
 *       the command which started it may still fail.
 *   <li>{@link WriteQueue} writes on a background thread, so that a stalled disk or pipe blocks no other thread.
 *   <li>{@code FileAccess} and {@code SymbolicLinks} keep root from being tricked into changing other files.
 * </ul>
 */
@NullMarked
package egoist.node.files;

import org.jspecify.annotations.NullMarked;
