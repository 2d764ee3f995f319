/**
 * What drivers need from policies beyond {@link egoist.protocol.policy.WiringPolicy}. {@code ForwardingPolicy} is the
 * base of all wrappers. {@code Observations} carries a policy's inputs from a driver, and {@code DeclaredPolicy} hides the
 * undeclared ones and adds the {@code RunFacts}. {@code EntryLimits} applies the limits of a comparison. The other interfaces mark work that a driver
 * can share between peers.
 */
@NullMarked
package egoist.protocol.policy.internal;

import org.jspecify.annotations.NullMarked;
