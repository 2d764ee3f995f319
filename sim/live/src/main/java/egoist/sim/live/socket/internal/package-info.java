/**
 * Runs the peers of a live cell with partial views, each on its own blocking UDP socket. Peers share nothing but the scenario
 * and their datagrams, so a cell may span several hosts. Not part of the API. Start at {@code SocketCell}.
 *
 * <ul>
 *   <li>{@code HostCell} runs the peers of one host, and follows the schedule of joins, departures and publications.
 *   <li>The thread of a {@code PeerSocket} verifies each datagram. An {@code EventLoop} holds it for the scenario's delay.
 *   <li>On that loop, a {@code Station} passes it to its {@code SocketPeer} or {@code SocketSpreader}.
 *   <li>Peers report to the {@code HostLog}, which yields a {@code HostReport} several times a second.
 *   <li>The {@code Collector} of the first host merges all reports into samples, a history and measures.
 * </ul>
 */
@NullMarked
package egoist.sim.live.socket.internal;

import org.jspecify.annotations.NullMarked;
