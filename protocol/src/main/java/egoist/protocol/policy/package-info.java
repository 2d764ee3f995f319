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
 *       {@code BlockPaths} and {@code ReversedOverlay}) provide. An {@code InLinkRule} answers requests for links.
 *   <li>Baselines: {@code KRandom}, {@code KClosest}, {@code KRegular}, {@code FullMesh}. {@code RingDonation} keeps
 *       the first two connected.
 *   <li>Policies built on the swap search: {@code BestResponse}, {@code OneSwapBestResponse},
 *       {@code HybridBestResponse}, {@code SampledBestResponse}, {@code InDegreeCap}. {@code OptimalWiring} computes
 *       the exact optimum for comparison.
 *   <li>Other objectives: {@code MinMaxBestResponse} and {@code VariableDegree} (on {@code HopTable}), and
 *       {@code SocialBestResponse} (on {@code SocialTable}).
 *   <li>Restrictions and wrappers: {@code BalancedLinks}, {@code CandidateFilter}, {@code CountedHops}, {@code LimitedLinks},
 *       {@code LinkRules}, {@code TwoWayLinks}.
 *   <li>Target weights: {@code Preference}, {@code Preferences}, {@code ZipfPreference}, {@code TablePreference}.
 * </ul>
 *
 * <p>The swap search itself is in the package {@code search.internal}.
 *
 * <h2>Threads</h2>
 *
 * <p>Policies are thread-safe. A search is a mutable workspace, so a policy keeps one per thread.
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>The same problem always yields the same wiring. Randomness comes only from the problem's seed.
 *   <li>A policy never modifies its problem.
 * </ul>
 */
@NullMarked
package egoist.protocol.policy;

import org.jspecify.annotations.NullMarked;
