/**
 * Recommends whether a real overlay should keep its neighbour selection policy or deploy another, from the results of
 * {@code egoist sim what-if}. Start reading at {@link Advice}, which makes the decision. {@link AdviceRows} reads its
 * input from a result folder, and {@link AdviceText} presents the recommendation. {@link AdviceReasons} explains why
 * other policies are not recommended, and {@link NoVerdict} explains why there is no recommendation.
 */
@NullMarked
package egoist.sim.report.whatif;

import org.jspecify.annotations.NullMarked;
