/**
 * The protocol that carries an application's TCP connection from one member to another. It is written as state machines
 * without sockets, threads or a clock of their own. Start reading at {@link StreamEnd}.
 *
 * <p>The carried connection is called a <em>stream</em>. The client's node is the <em>entry</em>, and the service's
 * node is the <em>exit</em>. A <em>circuit</em> is an encrypted connection between entry and exit, either direct or
 * through relays. A stream can move from one circuit to another.
 *
 * <ul>
 *   <li>Data path: a {@code StreamEnd} has a {@code SendingHalf} and a {@code ReceivingHalf}, and an {@code Attachment}
 *       joins it to a {@code CircuitEnd}. {@code SendWindow} and {@code AckSchedule} do the flow control, within the
 *       memory limit of {@code StreamMemory}. {@code PositionExchange} fetches acknowledgements that are stuck behind
 *       data, and {@code StreamProgress} finds out why a stream has stalled.
 *   <li>At the entry: {@code EntryStreams} owns each {@code EntryStream}. A stream's {@code RouteSearch} gets routes
 *       from {@code RouteSelector}, the times at which to try them from {@code RouteAttempts}, and circuits from
 *       {@code CircuitPool}. {@code StreamSteering} moves open streams to better routes, based on the measurements of
 *       {@code TransferGauge} and {@code StreamActivity}.
 *   <li>Routes that follow the overlay's links, for members that cannot be reached otherwise: {@code LinkRoutes} finds
 *       such routes, and a {@code Detour} uses one until the direct route or a single relay works. {@code RouteChecks}
 *       finds out whether there is any route to a member. These classes share {@code RouteFailures}.
 *   <li>At the exit: {@code ExitStreams} owns each {@code ExitStream}, and limits the idle circuits.
 *   <li>Interfaces to the rest of the node: {@code Overlay}, {@code Application} and {@code CircuitEnd.Io}.
 * </ul>
 *
 * <p>No class here is thread-safe, and no method blocks. The caller holds one lock for the whole package. It runs the
 * timers four times a second, and each such run is a <em>tick</em>.
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>An application gets each byte once, and in order.
 *   <li>An application sees a normal end of the stream only after all data of the application at the other end.
 *   <li>While both applications are connected, the only timeout that can end a stream is the wait for a route.
 * </ul>
 */
@NullMarked
package egoist.node.stream.tcp;

import org.jspecify.annotations.NullMarked;
