/**
 * The state machine that spreads messages, for the simulator and for real nodes. Not part of the public API.
 *
 * <p>{@link egoist.protocol.forwarding.internal.Spreader} runs beside a peer. It forwards messages as its rule
 * specifies, repairs what the rule fails to bring, and delivers each source's messages in order. Its driver supplies a
 * {@link egoist.protocol.forwarding.internal.SpreadEnvironment} and the current
 * {@link egoist.protocol.forwarding.internal.PartnerSet}, and carries
 * {@link egoist.protocol.forwarding.internal.Packet}s between peers. The design is described in
 * {@code protocol/docs/design/messages.md}.
 *
 * <p>The rule {@code tree} has two groups of classes. {@code TreePlanner},
 * {@code TreeCosts}, {@code TreeBuilder} and {@code RouteWriter} are pure, and turn a {@code TreeDemand} into a
 * {@code Route}. {@code TreeForwarder}, {@code TreeFeedback}, {@code Suspects} and {@code Conditions} keep a peer's state.
 */
@NullMarked
package egoist.protocol.forwarding.internal;

import org.jspecify.annotations.NullMarked;
