/**
 * The one analysis of results. Not part of the API. Start at {@code Answer}.
 *
 * <ol>
 *   <li>{@code Candidates} selects from an {@code ObservationTable} a {@code Candidate} for each compared value, which
 *       {@code OutcomeValues} reads together with what it leaves out.
 *   <li>{@code Judge} gives the verdict on a pair. {@code Ranking} applies it along a {@code ComparedAxis}, {@code Changes}
 *       against a reference, and {@code Assertions} to assertions.
 *   <li>{@code Lead} finds each leader's {@code Margin}s and {@code Doubt}s, which {@code Answer} holds with the ranking.
 *   <li>{@code AnswerNotes} merges the notes of {@code ShownLimits} and {@code ValueNotes}, and selects those that matter.
 *   <li>{@code AnswerText}, {@code AnswerSummary}, {@code AnswerTable}, {@code TradeOff} and {@code ReachCurves} only present an answer.
 *   <li>{@code Advice} is the rule for the verdict on a real overlay. {@code AdviceRows} reads its rows, and {@code AdviceText} presents it.
 *       {@code AdviceReasons} explains the rows that are not recommended, and {@code NoVerdict} a missing verdict.
 * </ol>
 *
 * <p>Seeds are paired only if {@code RunWorlds} shows that they ran on the same networks; otherwise {@code Welch} compares the
 * means.
 */
@NullMarked
package egoist.sim.report.compare.internal;

import org.jspecify.annotations.NullMarked;
