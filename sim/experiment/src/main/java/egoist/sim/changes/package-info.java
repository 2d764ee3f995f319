/**
 * Finds the few links that an existing network should add or move, for the policy {@code best-changes}. Start reading
 * at {@link ChangeSearch}.
 *
 * <ul>
 *   <li>The search: {@code ChangeSearch} makes one change after another. {@code PairPaths} tells it what a link would
 *       gain, with the help of a {@code TargetTree}, and {@code AllowedLinks} which links may be opened.
 *   <li>The planner: {@code BestChanges} holds its settings, and {@code ChangePlan} runs the search before a
 *       simulation. The peers' policy is {@code AwaitingPlan} until then, and {@code PlannedLinks} afterwards.
 *       {@code LinkedDelays} estimates the delays that existing links lack.
 *   <li>The result: a {@code LinkChange} is a row of {@code changes.csv}, for this policy and any other with a start.
 * </ul>
 */
@NullMarked
package egoist.sim.changes;

import org.jspecify.annotations.NullMarked;
