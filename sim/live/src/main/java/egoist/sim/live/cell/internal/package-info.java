/** What both kinds of live cells share: the clock, the measure of distortion, and the samples. Not part of the API. */
@NullMarked
package egoist.sim.live.cell.internal;

import org.jspecify.annotations.NullMarked;
