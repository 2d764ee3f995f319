/**
 * The peer with a partial view; {@code protocol/docs/design/partial-views.md} describes its protocol. Nothing that it holds or
 * sends grows with the overlay. Start at {@link egoist.protocol.partial.internal.PartialPeer}.
 *
 * <p>Each class uses only those listed before it:
 *
 * <ol>
 *   <li>{@code MemberSample} and {@code Shuffler}: the view, and the exchanges that keep it random.
 *   <li>{@code PartnerTable} and {@code Linker}: the links, their handshakes and their keep-alives. {@code LocalFacts}
 *       keeps their ages for a policy that reads them.
 *   <li>{@code Budget}: the account of a peer that limits its traffic.
 *   <li>{@code Roots}: detects that the overlay has split.
 *   <li>{@code DistanceVector}: the distances to the landmarks, for bounded best response. {@code PackedVectors} shortens them.
 *   <li>{@code NearestPeers}: the nearest peers found so far, for the policies that link to such peers.
 *   <li>{@code Inquiry}: the surveys of one decision and their replies.
 *   <li>{@code Talker} runs a policy that sends letters.
 *   <li>{@code LocalProblems} and {@code PolicySearch} run any policy; {@code LandmarkSearch} runs bounded best response,
 *       and {@code FrugalSearch}, {@code LinkPlan} and {@code BestOffers} do so within a budget.
 *   <li>{@code Decisions}: when a decision starts, and how long it waits for replies.
 * </ol>
 *
 * <p>With {@code upkeep: none}, {@code BarePeer} and its {@code Contacts} replace all of these.
 *
 * <p>A simulation holds up to a million of these peers, so state is kept in few objects and in arrays of primitives.
 */
@NullMarked
package egoist.protocol.partial.internal;

import org.jspecify.annotations.NullMarked;
