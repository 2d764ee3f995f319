/**
 * {@link egoist.protocol.random.SplitMix64}, a random generator whose results depend only on its seed, on every
 * machine and Java version. An instance must be used by one thread at a time.
 */
@NullMarked
package egoist.protocol.random;

import org.jspecify.annotations.NullMarked;
