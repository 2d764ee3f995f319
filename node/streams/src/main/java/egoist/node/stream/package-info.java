/**
 * Carries the TCP connections and UDP datagrams of applications from a port of one member to a service of another
 * member, directly or through relays. Start reading at {@link Streams}, which creates the parts, applies the operator's
 * settings and runs the timers. {@code node/docs/design/streams.md} explains the design.
 *
 * <p>A carried TCP connection is called a <em>stream</em>. The client's node is the <em>entry</em>, and the service's
 * node is the <em>exit</em>. A <em>circuit</em> is an encrypted connection between entry and exit.
 *
 * <p>The protocols themselves are in {@link egoist.node.stream.tcp} and {@link egoist.node.stream.udp}, and do no I/O.
 * The settings, whose entries are called <em>rules</em>, are in {@link egoist.node.stream.rule}, and routes are
 * compared in {@link egoist.node.stream.route}. This package connects the protocols to sockets and threads:
 *
 * <ul>
 *   <li>At the entry: {@code Forwards} accepts local clients, and {@code OutboundStreams} carries their connections.
 *       {@code Proxy} serves SOCKS 5 clients, whose requests {@code SocksRequest} reads.
 *   <li>At a relay between entry and exit: {@code Relay} copies the ciphertext of circuits. {@code RelayPermits} limits
 *       their number, and {@code FairRateLimiter} divides the bandwidth limit among the nodes that opened them.
 *   <li>At the exit: {@code InboundCircuits} accepts circuits and connects to local services. {@code ExitRecords}
 *       writes the access log and PROXY protocol headers.
 *   <li>Adapters for the TCP protocol: {@code SocketCircuit} for a TLS socket that {@code CircuitHandshake} has set up,
 *       {@code SocketApplication} for an application's socket, and {@code NodeOverlay} for the node.
 *   <li>UDP: {@code UdpForwards} connects the protocol to {@code UdpSockets} and {@code Carriers}.
 *   <li>{@code MemberNames} and {@code NameMemory} resolve the names of members. {@code StreamRegistry} and
 *       {@code StreamSnapshots} keep statistics.
 * </ul>
 *
 * <p>Each circuit has a reader thread, which never writes to the network, and each stream has a thread that reads from
 * its application. {@code WriterPool} writes on behalf of the readers and the timers. All these threads call the TCP
 * protocol under one {@code CoreLock}, which is never held during I/O. A relayed circuit has two threads, one for each
 * direction.
 *
 * <p>Data never pass between threads. A reader must not write to the network, because the readers of the two ends would
 * deadlock once the buffers of both directions are full. {@code BatchingOutputStream} holds back the writes of TLS
 * itself.
 *
 * <p>Locks are taken in this order:
 *
 * <ul>
 *   <li>First that of {@link Streams}, and then that of {@link Forwards}.
 *   <li>Then the {@link CoreLock}, of which a node has one. Closing sockets, starting threads and reporting events are
 *       deferred until it is released.
 *   <li>Last, the locks under which no other is taken: those of {@code RouteRanking}, {@code RouteChoice},
 *       {@code SeenNumbers} and {@link StreamRegistry}, and of lookups in the directory of members.
 * </ul>
 *
 * <p>The lock {@code SocketApplication.writing} and the locks of {@code BatchingOutputStream}, {@link MemberNames} and
 * the relay's rate limiter are never held together with the {@link CoreLock}.
 *
 * <h2>Checking a change</h2>
 *
 * <p>{@code PlainTcpDifferentialTest} runs random applications, faults and trials against a model of TCP, in virtual
 * time. {@code BystanderTest} checks on real processes that clients and services which pause, hang, leave or flood harm
 * no other stream, and that every admitted stream ends whole. After a change to trials, also run {@code
 * node/src/test/grid/grid.py}.
 */
@NullMarked
package egoist.node.stream;

import org.jspecify.annotations.NullMarked;
