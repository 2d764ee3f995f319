/**
 * The protocol that forwards UDP datagrams from a local port to a service of another member. It is written as state
 * machines without sockets, threads or a clock. Start reading at {@link Flows}. {@code node/docs/design/udp.md}
 * explains the design.
 *
 * <p>A <em>flow</em> is the traffic between one client address and one service. The client's node is called the
 * <em>entry</em>, and the service's node the <em>exit</em>. The flows between an entry and an exit share an
 * <em>association</em>, which holds their keys and their route. Its <em>carrier</em> is a TCP stream for control
 * messages, and for datagrams that cannot travel over UDP.
 *
 * <ul>
 *   <li>{@code Flows} is the facade, and holds the lock. It reaches the rest of the node through {@code FlowNetwork}.
 *   <li>At the entry: {@code EntryFlows} assigns clients to flows. {@code EntryAssociation} keeps the connection and
 *       the keys for one exit, and {@code FlowRoutes} measures and chooses the route to that exit. {@code LossMeter}
 *       and {@code LossProbing} measure the loss of routes.
 *   <li>At the exit: {@code ExitFlows} and {@code ExitAssociation}. At a relay between the two: {@code DatagramRelay}.
 *   <li>Wire format: a {@code Message} travels either in a TCP stream ({@code Carrier}), or in an encrypted datagram
 *       ({@code DtlsHandshake}, {@code DtlsSession} and {@code ReplayWindow}).
 *   <li>The command {@code egoist node test}: {@code RouteTester} runs a test, and {@code TestLimits} decides whether
 *       the tested member takes part.
 * </ul>
 *
 * <p>A flow belongs to its association and not to a route. Each route that the operator has pinned has an association
 * of its own. A carrier is a stream to service 0.
 *
 * <p>One lock guards all state of the package. Nothing blocks under it, because a datagram that cannot be sent is
 * dropped. This lock may be held while the {@code CoreLock} of the TCP streams is taken, but not the other way round.
 *
 * <p>A datagram stays on one thread in each node, because handing it over would cost more than the work itself. The
 * thread {@code flows} reads from applications, encrypts and sends. The thread {@code probes} reads the node's port,
 * and decrypts or relays.
 *
 * <p>Until a route has answered, its pings are as long as the longest datagram. A route that drops long packets or
 * their fragments therefore counts as dead. Java 17 cannot forbid fragmentation, so data that exceed the MTU of the
 * outgoing interface stay in the TCP stream.
 */
@NullMarked
package egoist.node.stream.udp;

import org.jspecify.annotations.NullMarked;
