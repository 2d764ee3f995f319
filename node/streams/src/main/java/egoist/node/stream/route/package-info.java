/**
 * Decides whether application traffic to another member goes directly or through relays, by round-trip time, packet
 * loss and throughput. Start reading at {@link Route}, and then at {@link RouteRanking}, which stores the measurements
 * and compares the routes.
 *
 * <ul>
 *   <li>{@code RouteChoice} decides which relay is measured, and when its shorter round-trip time is confirmed.
 *   <li>{@code ThroughputTrials} finds the fastest route for bulk transfers by trying routes in turn. Each attempt is a
 *       {@code Trial}, and {@code TrialBudget} limits the delay that the attempts cause.
 *   <li>{@code LinkGraph} searches for routes that follow the overlay's links.
 * </ul>
 *
 * <p>A <em>stream</em> is a forwarded TCP connection, and a <em>flow</em> is one client's forwarded UDP datagrams. The
 * <em>exit</em> is their destination, the node of the service. The classes do no I/O, and get the time from their
 * callers. {@code RouteRanking} and {@code RouteChoice} are thread-safe.
 *
 * <p>For a transfer to stay on the route of a trial, a relay must gain 15 % and the direct route 5 %, and more if the
 * throughput is erratic. Each narrow win raises that margin, so that transfers settle between equally lossy routes.
 */
@NullMarked
package egoist.node.stream.route;

import org.jspecify.annotations.NullMarked;
