/**
 * The part of the network layer that only a node with a partial view has. Such a node talks to strangers all the time,
 * but neither pings every member nor hears from it.
 *
 * <p>Read {@link ViewTransport} first: it carries the peer's shuffles and surveys, in the
 * format of {@code ViewDatagram}. {@code UdpWatch} notices that UDP is blocked, {@code DemandPings} measures round
 * trips on request, and {@code RecordOffers} and {@code RecordComparison} keep the members' records up to date.
 */
@NullMarked
package egoist.node.transport.partial;

import org.jspecify.annotations.NullMarked;
