/**
 * The basic services that all parts of a node's network transport share: the time
 * ({@link egoist.node.transport.internal.TransportClock}), timeouts ({@link egoist.node.transport.internal.Deadlines})
 * and rate limits ({@link egoist.node.transport.internal.TokenBucket}). Start reading at {@link egoist.node.transport},
 * which assembles the parts.
 *
 * <p>That package's public types {@code WallClock}, {@code Reporter} and {@code Delivery} implement or extend the
 * interfaces here. The parts use only these interfaces, so they do not depend on the package that assembles them.
 */
@NullMarked
package egoist.node.transport.internal;

import org.jspecify.annotations.NullMarked;
