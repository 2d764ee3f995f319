/** Explanations that the commands print with results. Not part of the API. */
@NullMarked
package egoist.sim.report.internal;

import org.jspecify.annotations.NullMarked;
