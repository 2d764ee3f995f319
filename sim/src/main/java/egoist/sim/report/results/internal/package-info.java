/** Implementation shared by the writer and the readers of a results folder. Not part of the API. */
@NullMarked
package egoist.sim.report.results.internal;

import org.jspecify.annotations.NullMarked;
