/**
 * The entries of a batch with their encoding, and the counters: what forwarding, the store and the rest of
 * {@code topic.internal} share.
 */
@NullMarked
package egoist.node.topic.internal.message;

import org.jspecify.annotations.NullMarked;
