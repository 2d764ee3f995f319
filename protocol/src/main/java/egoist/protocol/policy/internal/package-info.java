/**
 * What drivers need from policies beyond {@link egoist.protocol.policy.WiringPolicy}. {@code ForwardingPolicy} is the
 * base of all wrappers. The other interfaces are abilities that a policy declares, so that no driver tests its class.
 */
@NullMarked
package egoist.protocol.policy.internal;

import org.jspecify.annotations.NullMarked;
