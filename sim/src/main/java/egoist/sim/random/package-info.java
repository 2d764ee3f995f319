/**
 * Reproducible randomness. {@link egoist.sim.random.SeedStreams} derives named, independent random streams from the
 * scenario seed. It is immutable; each generator that it returns must be used by one thread only.
 */
@NullMarked
package egoist.sim.random;

import org.jspecify.annotations.NullMarked;
