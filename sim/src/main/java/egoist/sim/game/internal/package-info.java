/** How a game computes its decisions, which the estimates of time and memory must know too. */
@NullMarked
package egoist.sim.game.internal;

import org.jspecify.annotations.NullMarked;
