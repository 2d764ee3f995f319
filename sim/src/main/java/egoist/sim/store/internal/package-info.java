/** Runs the user's measures on the history of a stored cell, and keeps their results beside it. */
@NullMarked
package egoist.sim.store.internal;

import org.jspecify.annotations.NullMarked;
