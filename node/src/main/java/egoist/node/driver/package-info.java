/**
 * The event loop that runs the peer. {@link egoist.node.driver.PeerDriver} owns two threads: one makes every call to
 * the peer, which therefore needs no locks, and one runs the wiring policy. Other threads only queue inputs.
 */
@NullMarked
package egoist.node.driver;

import org.jspecify.annotations.NullMarked;
