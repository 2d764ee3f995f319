/** What the simulator shares with the other drivers of peers, such as live runs. Not part of the API. */
@NullMarked
package egoist.sim.engine.internal;

import org.jspecify.annotations.NullMarked;
