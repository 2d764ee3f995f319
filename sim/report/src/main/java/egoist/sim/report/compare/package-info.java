/**
 * Ranks simulation results: it finds which policy or parameter value is best, by how much, and whether the difference
 * is significant. Start reading at {@link FolderComparisons}, which runs the analysis on result folders, and {@link
 * ComparisonResult}, which holds the ranking.
 *
 * <p>A {@link Candidate} is one of the compared alternatives. The candidates that agree in all parameters except the
 * compared one ({@link ComparedAxis}) form a <em>setting</em>, and each setting is ranked separately. A candidate has a
 * <em>shortfall</em> if it delivers fewer messages, or connects fewer pairs of peers, than another.
 *
 * <ol>
 *   <li>{@link Candidates} selects the candidates from an {@code ObservationTable}. For each, {@link OutcomeValues}
 *       reads the compared result, and what that result omits.
 *   <li>{@link Judge} decides whether one candidate is better than another. {@link Ranking} uses that test to rank each
 *       setting, {@link Changes} to compare with a reference, and {@link Assertions} to check a scenario's assertions.
 *   <li>{@link Lead} finds the best candidate's {@link Margin} over each other candidate, and any {@link Caveat} on its
 *       lead.
 *   <li>{@link RankingNotes} merges the notes from {@link ShownCaveats} and {@link ValueNotes}, and selects those that
 *       matter.
 *   <li>{@link RankingText}, {@link RankingColumns}, {@link RankingTable}, {@link TradeOff} and {@link ReachCurves}
 *       only present the ranking. {@link BestSettings} names the best choices, and {@link RankedValues} hands the
 *       values to the charts.
 * </ol>
 *
 * <p>Two result folders are paired by seed only if {@link RunNetworks} shows that they come from the same simulated
 * networks. Otherwise {@link Welch} compares the means with an unpaired t-test.
 */
@NullMarked
package egoist.sim.report.compare;

import org.jspecify.annotations.NullMarked;
