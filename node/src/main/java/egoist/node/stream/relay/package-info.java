/**
 * Relays circuits for other members. {@link egoist.node.stream.relay.Relay} copies ciphertext with two threads for each circuit,
 * {@code RelayPermits} limits the number of circuits, and {@code FairRateLimiter} shares the rate limit among entries. A relay knows
 * nothing about the streams in its circuits, so it works with every version of the protocol.
 */
@NullMarked
package egoist.node.stream.relay;

import org.jspecify.annotations.NullMarked;
