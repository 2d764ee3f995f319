/**
 * The bytes that live peers with partial views exchange. All hosts of a run have one build, so the format has no version
 * and is outside the promise of compatibility. Not part of the API.
 *
 * <p>{@code DatagramSeal} authenticates a {@code Datagram}, and {@code ReplayWindow} accepts it once. {@code BodyCodec}
 * encodes what it carries. Nothing here does I/O.
 */
@NullMarked
package egoist.sim.live.wire.internal;

import org.jspecify.annotations.NullMarked;
