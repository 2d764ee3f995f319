/**
 * Rules that decide how messages spread over the links of an overlay.
 *
 * <p>A {@link egoist.protocol.forwarding.ForwardingRule} is a pure function from a
 * {@link egoist.protocol.forwarding.ForwardingProblem}, one message at one peer, to a
 * {@link egoist.protocol.forwarding.Forwarding}: the partners that get the message and those that get a notice. The
 * simulator and real nodes run the same rules. {@link egoist.protocol.forwarding.ForwardingRules} lists the built-in
 * ones.
 */
@NullMarked
package egoist.protocol.forwarding;

import org.jspecify.annotations.NullMarked;
