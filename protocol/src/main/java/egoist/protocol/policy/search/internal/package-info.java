/**
 * The local search behind best response, which {@code protocol/docs/design/swap-search.md} explains. Policies use only
 * {@link egoist.protocol.policy.search.internal.SwapSearch}, and pass it their settings as a {@code SearchRule}.
 *
 * <p>Read {@code PlainSwapSearch} first, which is the reference. {@code SwapEngine} is the fast implementation, and
 * returns exactly the same wiring, including on ties. The other classes are its parts:
 *
 * <ul>
 *   <li>The state of a decision: {@code ResidualGraph}, {@code LinkSlots}, {@code LinkLabels}, {@code TargetLengths}
 *       and {@code BestSwap}.
 *   <li>Evaluating a candidate: {@code CandidateSearch}, {@code ForestWalk}, {@code PathForest}, {@code TargetGroups},
 *       {@code GroupRows}, {@code FoundPaths} and {@code SwapGains}.
 *   <li>Ruling out candidates: {@code FirstHops} and {@code CandidateScan}, the latter with {@code SwapBounds},
 *       {@code PastWalks}, {@code HubBounds}, {@code HubRows}, {@code WalkBatch} and {@code DetourGraph}.
 *   <li>Adding missing links: {@code LinkGrowth}.
 *   <li>Restarts from random links: {@code RowSearch} and {@code HopRows}.
 * </ul>
 *
 * <p>The searches and their parts are not thread-safe.
 */
@NullMarked
package egoist.protocol.policy.search.internal;

import org.jspecify.annotations.NullMarked;
