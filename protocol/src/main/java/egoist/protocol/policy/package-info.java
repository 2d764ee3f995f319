/**
 * Wiring policies: pure functions from a peer's view of the overlay to the neighbours it should link to. Start at
 * {@link egoist.protocol.policy.WiringPolicy}. {@link egoist.protocol.policy.WiringPolicies} lists all policies by
 * name.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>The contract: {@code WiringPolicy}, its input {@code WiringProblem}, {@code Memory}, {@code WiringCost} and
 *       {@code TieOrder}. {@code Reads} declares further inputs, which {@code Observed} and {@code Deliveries} (with
 *       {@code BlockPaths}) provide. An {@code InLinkRule} answers requests for links.
 *   <li>Baselines: {@code KRandom}, {@code KClosest}, {@code KRegular}, {@code FullMesh}. {@code RingDonation} keeps
 *       the first two connected.
 *   <li>Policies built on the swap search: {@code BestResponse}, {@code OneSwapBestResponse},
 *       {@code HybridBestResponse}, {@code SampledBestResponse}, {@code InDegreeCap}. {@code OptimalWiring} computes
 *       the exact optimum for comparison.
 *   <li>Other objectives: {@code MinMaxBestResponse} and {@code VariableDegree} (on {@code HopTable}), and
 *       {@code SocialBestResponse} (on {@code SocialTable}).
 *   <li>Restrictions and wrappers: {@code CandidateFilter}, {@code CountedHops}, {@code LimitedLinks},
 *       {@code LinkRules}, {@code TwoWayLinks}.
 *   <li>Target weights: {@code Preference}, {@code Preferences}, {@code ZipfPreference}, {@code TablePreference}.
 *   <li>The swap search, explained in {@code protocol/docs/design/swap-search.md}. {@code SwapSearch} is its interface, with
 *       {@code SearchRule} and {@code SwapOrder} as settings. {@code PlainSwapSearch} (with {@code LinkChoice}) is the
 *       reference, and {@code SwapEngine} the fast implementation. Its state is in {@code ResidualGraph},
 *       {@code LinkSlots}, {@code LinkLabels}, {@code TargetLengths} and {@code BestSwap}. It evaluates candidates
 *       with {@code CandidateSearch}, {@code ForestWalk}, {@code PathForest}, {@code FoundPaths}, {@code SwapGains}
 *       and {@code LinkGrowth}, and runs restarts with {@code RowSearch} and {@code HopRows}. {@code FirstHops} and
 *       {@code CandidateScan} prune the candidates, the latter with {@code SwapBounds}, {@code PastWalks},
 *       {@code HubBounds}, {@code HubRows}, {@code WalkBatch} and {@code DetourGraph}.
 * </ul>
 *
 * <h2>Threads</h2>
 *
 * <p>Policies are thread-safe. The search classes are mutable workspaces, so a policy keeps one per thread.
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>The same problem always yields the same wiring. Randomness comes only from the problem's seed.
 *   <li>A policy never modifies its problem.
 *   <li>{@code SwapEngine} returns exactly the wiring that {@code PlainSwapSearch} returns, including on ties.
 * </ul>
 */
@NullMarked
package egoist.protocol.policy;

import org.jspecify.annotations.NullMarked;
