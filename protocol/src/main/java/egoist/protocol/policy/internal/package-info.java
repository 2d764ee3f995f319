/**
 * What drivers need from policies beyond {@link egoist.protocol.policy.WiringPolicy}.
 *
 * <p>A driver assembles a problem with {@code ProblemBuilder}, and gets a {@code Decision}. {@code Observations} carries the inputs,
 * which {@code InputTraits} describes. For a policy that talks, it also carries a {@code Call}, which a peer's {@code Mailbox} adds.
 * An {@code Outbox} collects what a call emits.
 *
 * <p>{@code ForwardingPolicy} is the base of all wrappers. {@code DeclaredPolicy} hides the undeclared inputs and adds the
 * {@code RunFacts}, and {@code EntryLimits} applies the limits of a comparison. The other interfaces mark work that a driver can share
 * between peers.
 */
@NullMarked
package egoist.protocol.policy.internal;

import org.jspecify.annotations.NullMarked;
