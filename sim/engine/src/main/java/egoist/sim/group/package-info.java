/**
 * Lets a scenario divide its peers into groups with different settings, for example to run two neighbour selection
 * policies in one overlay, or to add attackers.
 *
 * <p>Start reading at {@link Groups}, which holds the groups that a scenario declares. {@link Membership} assigns each
 * peer to a group, and {@link MixedPolicy} lets each peer choose its links by the policy of its group.
 *
 * <p>{@code Misbehaviour} holds a scenario's settings for cheating peers, and {@code Claims} applies them to one
 * simulation in any mode. Both are immutable, and all their random choices follow from the seed. {@code
 * EclipseAttacker} is a policy for attackers. {@code LinkRoom} and {@code FarEndLimits} deal with groups whose limits
 * on links differ.
 */
@NullMarked
package egoist.sim.group;

import org.jspecify.annotations.NullMarked;
