/**
 * Identifies and selects parts of a parameter sweep, in which a scenario is repeated with several values of some
 * settings. Start reading at {@link Point}, which is one combination of those values. A
 * {@link Condition}, such as {@code loss < 0.1 and k > 2}, selects some combinations or single
 * simulations, and {@code ConditionParser} parses it. Points and conditions are immutable.
 */
@NullMarked
package egoist.sim.sweep;

import org.jspecify.annotations.NullMarked;
