/**
 * Computes every peer's shortest distances to a few reference peers, called <em>landmarks</em>, where the whole overlay
 * is in memory. The policy {@code bounded-best-response} and the input {@code landmarks} of users' policies both get
 * their distances here.
 *
 * <p>Start reading at {@link LandmarkVectors}. It reads the links from a {@link LinkTable}, packs its distances with
 * {@link Lanes}, and shares its work among {@link Workers}.
 */
@NullMarked
package egoist.protocol.landmark;

import org.jspecify.annotations.NullMarked;
