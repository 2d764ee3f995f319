/**
 * Explanations that the commands print with results: for example, {@code PolicyNotes} points out
 * unequal terms between a scenario's policies. Not part of the API.
 */
@NullMarked
package egoist.sim.report.internal;

import org.jspecify.annotations.NullMarked;
