/**
 * Makes the random numbers of a simulation reproducible. Start reading at {@link SeedStreams}, which
 * derives a separate, independent random generator for each named purpose from the scenario's seed. {@code SeedStreams}
 * is immutable, but each generator that it returns must be used by only one thread.
 */
@NullMarked
package egoist.sim.random;

import org.jspecify.annotations.NullMarked;
