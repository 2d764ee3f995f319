/**
 * Simulates how long data takes to travel between peers whose uplinks and downlinks have limited bandwidth, including
 * queueing and TCP's slow start.
 *
 * <p>Start reading at {@link SendingModel}, which computes when each packet arrives. {@link SendingKeys} has the
 * scenario settings that configure it.
 */
@NullMarked
package egoist.sim.network.transfer;

import org.jspecify.annotations.NullMarked;
