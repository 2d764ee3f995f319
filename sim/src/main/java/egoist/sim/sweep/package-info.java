/**
 * Identifies and selects parts of a parameter sweep. A {@link egoist.sim.sweep.Point} has one value for each swept
 * setting. A {@link egoist.sim.sweep.Condition}, read by {@code ConditionParser}, selects points and cells. Both are
 * immutable.
 */
@NullMarked
package egoist.sim.sweep;

import org.jspecify.annotations.NullMarked;
