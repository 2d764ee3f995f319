/**
 * Declares the figures that every replication reports. {@link egoist.sim.result.ResultColumn} lists them, and each is
 * computed from {@link egoist.sim.result.RunSamples}. New figures go at the end of the list, so that the existing
 * columns of result files keep their positions.
 */
@NullMarked
package egoist.sim.result;

import org.jspecify.annotations.NullMarked;
