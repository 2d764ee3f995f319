/**
 * Runs the peer with a partial view on a real node. The simulator's own {@code PartialPeer} chooses the links. Beside
 * it, the node keeps a list of all members, which names, admission and durable messages need. Start reading at
 * {@link PartialNodePeer}. {@code protocol/docs/design/partial-views.md} describes the protocol.
 *
 * <p>The components, from the lowest layer up:
 *
 * <ol>
 *   <li>{@code MemberContext} holds what all components share.
 *   <li>{@code MemberList} holds each member's entry, and whether that member counts as alive.
 *   <li>{@code Downloads} requests the entries that others have offered, and {@code Rumours} passes news on to the
 *       neighbours. {@code ListExchange} uses both to keep the list equal to the neighbours' lists.
 *   <li>{@code FailureDetector} finds the members that have failed or returned, and {@code RingWatch} makes sure that
 *       each member is checked.
 *   <li>{@code LinkDialler} opens the peer's links over connections, and measures them without the handshakes.
 *   <li>{@code HostedPartialPeer} runs the {@code PartialPeer}, and replaces it when the policy changes.
 *   <li>{@code Introductions} finds the first members, and answers newcomers.
 *   <li>{@code LinkMap} fetches the other members' links while somebody looks at them.
 * </ol>
 */
@NullMarked
package egoist.protocol.members;

import org.jspecify.annotations.NullMarked;
