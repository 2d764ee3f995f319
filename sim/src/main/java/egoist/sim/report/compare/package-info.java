/**
 * Tests whether two runs, or the policies of one run, differ significantly. Start at
 * {@link egoist.sim.report.compare.Comparison}, which {@code ComparisonTable} formats. {@code Standing} ranks the
 * policies of each setting.
 *
 * <p>Values are paired by seed only if {@code RunWorlds} shows that both sides ran on the same network instances;
 * otherwise {@code Welch} compares the means. All p-values are adjusted by Holm's method. The classes share no mutable
 * state.
 */
@NullMarked
package egoist.sim.report.compare;

import org.jspecify.annotations.NullMarked;
