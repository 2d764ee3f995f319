/**
 * A real overlay node, which runs the same {@link egoist.protocol.Peer} as the simulator over TLS connections and UDP
 * probes. Start at {@link egoist.node.Node}, which is created from {@link egoist.node.NodeSettings}.
 *
 * <ul>
 *   <li>Settings: {@code NodeSettings}, {@code NodeLimits}, {@code LinkRules}, {@code Endpoint}, and {@code Underlay}
 *       for emulation.
 *   <li>Wiring of the parts: {@code OwnMachine} holds the peer, {@code ToDriver} passes it the transport's inputs, and
 *       {@code Survey} and {@code PeerDistances} query other members.
 *   <li>Observation: {@code SnapshotKeeper} and its {@code NodeSnapshot}, {@code Readiness}, {@code Announcer} and {@code NodeCounters}.
 *   <li>Persistent state: {@code Lifetime}, {@code JournalFile} and the package {@code state.internal}.
 *   <li>Threads: {@link egoist.node.NodeThreads} and {@code TaskThreads}.
 * </ul>
 *
 * <p>Only the thread of {@link egoist.node.driver.PeerDriver} calls the peer; all other threads read immutable
 * snapshots. The peer identifies nodes by <em>local ids</em>, small integers with 0 for this node, while the wire
 * format and the API use <em>global ids</em> derived from public keys. {@code benchmarks/docs/node-speed.md} has measurements of live
 * overlays.
 */
@NullMarked
package egoist.node;

import org.jspecify.annotations.NullMarked;
