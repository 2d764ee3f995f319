/**
 * A peer for very large overlays, which knows only a fixed-size random sample of the other peers (a
 * <em>partial view</em>) and has no link-state database. Neither its state nor its messages grow with the size of the
 * overlay. Start reading at {@link PartialPeer}. {@code protocol/docs/design/partial-views.md} describes the protocol.
 *
 * <p>The peer's components, from the lowest layer up:
 *
 * <ol>
 *   <li>{@code PartialPeerContext} holds what all components share. {@code MemberSample} holds the sample of peers, and
 *       {@code Shuffler} keeps it random by exchanging entries with other peers.
 *   <li>{@code NeighbourLinks} holds the links, and {@code Linker} runs their handshakes and keep-alives.
 *       {@code LocalFacts} keeps the ages of the links for policies that read them.
 *   <li>{@code Budget} counts the peer's control traffic, if that traffic is limited. {@code Backoff} spaces out
 *       searches that find nothing.
 *   <li>{@code Roots} detects that the overlay is partitioned.
 *   <li>{@code DistanceVector} finds the distances to a few reference peers (<em>landmarks</em>), for the policy
 *       {@code bounded-best-response}. {@code PackedVectors} compresses those distances, and {@code LandmarkChoice}
 *       picks the landmarks of a search.
 *   <li>{@code SurveyedVectors} gives those distances to other policies that read them, and {@code Leads} finds their
 *       further candidates.
 *   <li>{@code NearestPeers} holds the nearest peers found so far, for policies that link to nearby peers.
 *   <li>{@code Inquiry} tracks the requests that the peer sends to possible neighbours before it chooses its links, and
 *       their replies.
 *   <li>{@code PendingScreens} holds requests for links while a real node runs the policy's rule for in-links.
 *   <li>{@code Talker} runs a policy that exchanges its own messages with other peers.
 *   <li>{@code LocalProblems} and {@code PolicySearch} can run any policy, with the help of {@code LocalIds} and
 *       {@code GlobalIds}. {@code FrugalSearch}, {@code LinkPlan} and {@code BestOffers} run
 *       {@code bounded-best-response}.
 *   <li>{@code Decisions} determines when the peer chooses its links. {@code RoundTimer} limits how long it waits for
 *       replies, and {@code GivenLinks} postpones the first choice.
 *   <li>{@code SurveyAnswers} replies to the peers that consider this one, and {@code Donations} gives up a link to keep
 *       the overlay connected.
 * </ol>
 *
 * <p>With the setting {@code upkeep: none}, a policy runs without this protocol underneath it. {@code BarePeer} and
 * {@code Contacts} then replace all the classes above. The simulator creates either kind of peer through
 * {@code PartialViews}, and runs {@code Roster} as their bootstrap server. It turns a peer into a liar with
 * {@code FalseDistances}.
 *
 * <p>A simulation holds up to a million of these peers, so each keeps its state in few objects and in arrays of
 * primitives.
 *
 * <h2>Terms in the code</h2>
 *
 * <ul>
 *   <li>A <em>decision</em> is one choice of a peer's links. A <em>survey</em> is a request that measures the
 *       round-trip time to a possible neighbour, and may ask that peer for information.
 *   <li>A <em>vector</em> lists a peer's distances to the landmarks. The peers recompute their vectors periodically,
 *       and each recomputation is a <em>generation</em>.
 *   <li>A peer's <em>height</em> is its distance to the first landmark, the <em>root</em>. A <em>lower</em> peer has a
 *       smaller height. The roots in the class {@code Roots} are elected separately.
 * </ul>
 */
@NullMarked
package egoist.protocol.partialview;

import org.jspecify.annotations.NullMarked;
