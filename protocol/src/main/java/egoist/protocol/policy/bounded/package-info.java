/**
 * The policy {@code bounded-best-response}, which finds short paths in overlays that are too large for a peer to know
 * all links. A peer knows only its distances to a few reference peers, called <em>landmarks</em>, and probes a fixed
 * number of possible neighbours for each choice of links.
 *
 * <p>Start reading at {@link BoundedSearch}, which has the algorithm. It gets all its information through the interface
 * {@link SearchContext}, which the simulator and a peer with a link-state database implement. A peer with a partial
 * view pays for each query, and has a search of its own. {@link BoundedBestResponse} holds the policy's parameters, and {@code LandmarkVectors}
 * computes the distances if the whole overlay is in memory. {@code protocol/docs/design/partial-views.md} describes the
 * design.
 */
@NullMarked
package egoist.protocol.policy.bounded;

import org.jspecify.annotations.NullMarked;
