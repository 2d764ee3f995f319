/** What other packages derive from a scenario. */
@NullMarked
package egoist.sim.scenario.internal;

import org.jspecify.annotations.NullMarked;
