/**
 * What a user's own measure is written against: a {@link egoist.sim.history.Measure} reads the
 * {@link egoist.sim.history.History} of one cell after that cell has run.
 */
@NullMarked
package egoist.sim.history;

import org.jspecify.annotations.NullMarked;
