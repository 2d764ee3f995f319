/**
 * Implements {@code egoist node dev}, which runs a small overlay of several nodes in one process, for trying Egoist
 * out. Start reading at {@link egoist.node.demo.internal.TrialNodes}, which holds those nodes.
 * {@link egoist.node.demo.internal.PlaneDelays} emulates network delays between them, and
 * {@link egoist.node.demo.internal.DevStreams} and {@link egoist.node.demo.internal.DevMessages} generate traffic for
 * the demonstration.
 */
@NullMarked
package egoist.node.demo.internal;

import org.jspecify.annotations.NullMarked;
