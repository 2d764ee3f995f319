/** Implementation of {@code verify} and {@code merge}, which work on the folders of earlier runs, and of {@code debug}. Not part of the API. */
@NullMarked
package egoist.sim.run.internal;

import org.jspecify.annotations.NullMarked;
