/**
 * Neighbour selection policies, which decide to which other peers a peer opens its links. A policy is a pure function
 * from what one peer knows about the overlay to that peer's next set of links. Class names call such a set of links a
 * <em>wiring</em>.
 *
 * <p>Start reading at {@link WiringPolicy}, which has an example, and then read its input, {@link WiringProblem}.
 * {@link BestResponse} is Egoist's own policy, and {@link WiringPolicies} lists the built-in policies by name.
 * {@code .github/extending.md} says how to add one.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>The interface and its input: {@code WiringPolicy}, {@code WiringProblem} (made of {@code Chooser} and {@code Surroundings}),
 *       {@code Memory}, {@code WiringCost}
 *       and {@code TieOrder}. {@code WiringProblemBuilder} (with {@code TwoWayReading}) creates an input from a matrix
 *       of delays. The simulator and the node call the constructor, and use {@code BriefProblems} and
 *       {@code Renumbering}.
 *   <li>Optional inputs: a policy declares them with {@code Reads}, and gets them from {@code Observed} and
 *       {@code Deliveries} (with {@code BlockPaths} and {@code ReversedOverlay}). {@code Observations} carries them,
 *       with {@code LinkFacts}, {@code Arrivals}, {@code LandmarkDistances} and {@code RunFacts}. {@code InputTraits} describes each input, and
 *       {@code Discovery} lists what a peer must request from others if it knows only a sample of them.
 *   <li>Optional abilities: an {@code InLinkRule} accepts or refuses incoming links, and a {@code TalkingPolicy}
 *       exchanges its own messages with other peers. {@code Call} and {@code Envelope} carry such a message to the
 *       policy. {@code PolicyOutbox} collects the messages, timers ({@code DelayedLetter}) and statistics
 *       ({@code Recorded}) that a call produces.
 *   <li>Best response, which minimises the sum of a peer's own path costs by local search: {@code BestResponse}, with
 *       {@code SwapOrder} and {@code LinkChoice}. {@code TwoWayLinks} helps policies whose links carry traffic in both
 *       directions.
 *   <li>Simple baselines: {@code KRandom}, {@code KClosest}, {@code KRegular} and {@code FullMesh}.
 *   <li>Markers that change how a built-in policy is run: {@code LandmarkRule},
 *       {@code CompactReader} and {@code SeeksAllPaths}. {@code PolicyHints} lets the simulator or node skip work, and
 *       {@code PolicyHooks} adapts a policy to one simulation.
 * </ul>
 *
 * <h2>Subpackages</h2>
 *
 * <ul>
 *   <li>{@code search} has the local search of best response, and {@code bestresponse} has variants of that policy.
 *       {@code bounded} has a variant for very large overlays.
 *   <li>{@code published} has the policies of other systems and papers, for comparison.
 *   <li>{@code builtin} registers all policies. {@code WiringPolicies} only passes that registry on to users.
 *   <li>{@code runtime} has the code with which the simulator and the node call a policy and enforce its limits.
 *   <li>{@code preference} defines how important each destination is to a peer.
 * </ul>
 *
 * <h2>Threads</h2>
 *
 * <p>Policies are thread-safe. The local search has mutable working memory, so a policy keeps one search object for
 * each thread.
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>The same input always gives the same links. A policy derives all random numbers from the seed in its input.
 *   <li>A policy never modifies its input.
 * </ul>
 *
 * <h2>Extending the interface</h2>
 *
 * <p>Add no method to {@code WiringPolicy} that a declaration in {@code reads} can replace. A new input needs a line in
 * {@code InputTraits}, and a row in {@code PolicyInputsTest}, which compares it with the simulation's event log.
 *
 * <p>If a feature needs a method that only some policies have, add an interface such as {@code LandmarkRule}, and find
 * it with {@code PolicyDecorator.unwrap}. A wrapper implements {@code PolicyDecorator} and overrides only what it
 * changes. Drivers call its {@code decide}, so override that with {@code choose}. If callers must know a wrapper's
 * setting, add a question to {@code PolicyDecorator}.
 */
@NullMarked
package egoist.protocol.policy;

import org.jspecify.annotations.NullMarked;
