/**
 * Tests whether two runs, or the policies of one run, differ significantly. {@link egoist.sim.report.compare.Comparison} and
 * {@code Standing} are values and adapters of the analysis in the subpackage, and {@code ComparisonTable} formats the former.
 */
@NullMarked
package egoist.sim.report.compare;

import org.jspecify.annotations.NullMarked;
