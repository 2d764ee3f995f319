/**
 * The event loop that runs the peer. {@link egoist.node.driver.PeerDriver} has one thread that makes every call to
 * the peer, which therefore needs no locks. A second runs the wiring policy, a third detects stalls for {@code PeerClock}, and a
 * fourth runs the rule for in-links if the policy has one. Other threads only queue inputs.
 */
@NullMarked
package egoist.node.driver;

import org.jspecify.annotations.NullMarked;
