/**
 * The basic services that the parts of a node share: threads, time, rate limits, counters and the reporting of events.
 * Start reading at {@link NodeThreads}, which creates the node's threads, and {@link WallClock}, which supplies its
 * time.
 *
 * <p>{@link Deadlines} enforces timeouts, {@link TokenBucket} limits rates, and {@link Backoff} spaces out retries.
 * {@link EventSink} and {@link PeerInput} let the network code report to the rest of the node without depending on it.
 */
@NullMarked
package egoist.node.runtime;

import org.jspecify.annotations.NullMarked;
