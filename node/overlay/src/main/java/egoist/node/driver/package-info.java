/**
 * The event loop that runs the protocol code (the <em>peer</em>) of a real node. Start reading at
 * {@link PeerDriver}.
 *
 * <p>One thread makes every call to the peer, which therefore needs no locks. All other threads only queue inputs for
 * that thread. A second thread runs the neighbour selection policy ({@code PolicyRunner}), and a third detects pauses
 * of the whole process ({@code PeerClock}). If the policy has a rule for accepting incoming links, a fourth thread runs
 * that rule ({@code LinkScreen}).
 */
@NullMarked
package egoist.node.driver;

import org.jspecify.annotations.NullMarked;
