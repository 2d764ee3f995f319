/**
 * The code that the simulator and the node need to run a {@linkplain egoist.protocol.policy.WiringPolicy neighbour
 * selection policy}: it calls the policy, enforces limits on its links and inputs, and keeps the overlay connected.
 * Start reading at {@link Decision}, which calls a policy and holds its result, and at {@link PolicyDecorator}, the
 * base type of the wrappers around policies.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>A policy's inputs: {@code PolicyInputs} derives what must be prepared.
 *       {@code DeclaredPolicy} hides the inputs that a policy has not declared, and
 *       {@code UndeclaredPolicy} wraps a user's policy that declares none. {@code ArrivalLog} records when messages
 *       arrived, and {@code LinkGap} detects that a peer has long had too few links. {@code CountedHops} adds a
 *       validation time to each link's cost.
 *   <li>Limits: {@code EntryLimits} adds the parameters under which policies are compared, and {@code LimitedLinks} and
 *       {@code Budgeted} apply them. {@code InLinkLimit}, {@code SoftLimit} and {@code LinkAcceptance} determine which
 *       incoming links a peer accepts. {@code HiddenMembers} checks that nodes behind a NAT can get links.
 *   <li>Keeping the overlay connected: {@code RingDonation} and {@code RingSetting}.
 *   <li>Policies that exchange their own messages: each peer has a {@code Mailbox} and {@code Timers}, and
 *       {@code PolicyMessaging} sets the rate limits.
 *   <li>Only in simulations: {@code FixedLinks} and {@code SurplusLinks} handle links that come from a file, and
 *       {@code StudyPolicies} names the policies that real nodes lack.
 * </ul>
 */
@NullMarked
package egoist.protocol.policy.runtime;

import org.jspecify.annotations.NullMarked;
