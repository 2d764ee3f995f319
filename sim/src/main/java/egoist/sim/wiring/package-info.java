/**
 * Reads overlays from a file, for comparison with those that policies build. The only class is
 * {@link egoist.sim.wiring.FixedWirings}, the policy {@code wirings}.
 */
@NullMarked
package egoist.sim.wiring;

import org.jspecify.annotations.NullMarked;
