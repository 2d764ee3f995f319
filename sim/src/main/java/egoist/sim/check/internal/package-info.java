/** What assertions need to know from the analysis of results. Not part of the API. */
@NullMarked
package egoist.sim.check.internal;

import org.jspecify.annotations.NullMarked;
