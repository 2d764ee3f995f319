/**
 * The stream protocol as state machines without sockets, threads or a clock of their own. Not part of the API.
 *
 * <ul>
 *   <li>Data path: {@code StreamEnd} with its {@code SendingHalf} and {@code ReceivingHalf}, and {@code CircuitEnd}. An {@code
 *       Attachment} joins the two ends. {@code SendWindow} and {@code AckSchedule} control the flow, within the budget of {@code
 *       StreamMemory}. {@code PositionExchange} fetches acknowledgements that are stuck behind data, and {@code StreamProgress} finds out why
 *       a stream stands still.
 *   <li>Entry: {@code EntryStreams} owns the {@code EntryStream}s. A stream's {@code RouteSearch} gets routes from {@code
 *       RouteSelector}, their timing from {@code RouteAttempts}, and circuits from {@code CircuitPool}. {@code StreamSteering}
 *       moves open streams to better routes, from what {@code TransferGauge} and {@code StreamActivity} observe.
 *   <li>Paths over the links: {@code LinkRoutes} finds them, a {@code Detour} ends when a shorter kind of route works, and
 *       {@code RouteChecks} finds out whether a member has any route. All share {@code RouteFailures}.
 *   <li>Exit: {@code ExitStreams} owns the {@code ExitStream}s and limits idle circuits.
 *   <li>Ports to the outside: {@code Overlay}, {@code Application} and {@code CircuitEnd.Io}.
 * </ul>
 *
 * <p>No class here is thread-safe, and no method blocks. The caller holds one lock for the whole package.
 *
 * <p>Invariants: an application gets each position once and in order; it sees a normal end only after all of the other
 * application's data; and no timer but the wait for a route ends a stream whose applications are both still there.
 */
@NullMarked
package egoist.node.stream.internal;

import org.jspecify.annotations.NullMarked;
