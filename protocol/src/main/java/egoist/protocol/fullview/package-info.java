/**
 * The peer that real nodes and the simulator run by default. This peer has a <em>full view</em>: it knows
 * all members of the overlay, and learns their links through a link-state protocol. Start reading at {@link Peer},
 * which has the peer's inputs and event handlers. The program that runs the peer, called its <em>driver</em>, receives
 * the outputs through {@link egoist.protocol.Environment}.
 *
 * <p>In the module {@code protocol}, {@code src/test/resources/conversations} has example transcripts of a peer's
 * inputs and outputs, and {@code src/test/resources/original-client.tsv} compares this code with the original EGOIST
 * client.
 *
 * <h2>What a peer does</h2>
 *
 * <ol>
 *   <li>Join: {@code Joining} asks the bootstrap server or any member for the list of members. {@code LinkProber} pings
 *       those members, and after the time {@code boot-delay}, {@code Rewirer} opens links to some of them.
 *   <li>Learn the topology: {@code LinkState} requests the whole link-state database from the peer's first neighbour.
 *   <li>Measure: {@code LinkProber} pings each member once per period. The metric, such as delay, converts each reply
 *       to a link cost, which is smoothed with a moving average.
 *   <li>Announce: {@code OwnLinks} announces the peer's links when they change. {@code LinkState} floods the
 *       announcements of all peers, and forwards each announcement once.
 *   <li>Choose links: once per period, called an <em>epoch</em>, {@code Rewirer} passes a snapshot of the overlay from
 *       {@code View} to the driver. The driver runs the neighbour selection policy on the snapshot, and passes the
 *       chosen links to {@link Peer#adopt}. {@code LinkMover} opens the new links and then closes the old ones.
 *   <li>Detect failures: when a member misses two pings in a row, the peer asks some neighbours to ping that member. If
 *       no neighbour reaches it, {@code Membership} considers the member dead, without informing other peers. A link to
 *       a dead member is replaced at once or in the next epoch, depending on the setting {@code repair}.
 *   <li>Expire: if a member has sent no announcement for the time {@code expiry}, its entry in the database becomes a
 *       tombstone, which is removed later.
 * </ol>
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Shared by a peer's components: {@code PeerContext}, {@code PeerNews}, {@code Inbox} and {@code TimedIds}.
 *   <li>Membership: {@code Joining}, {@code Membership}, {@code DistantWatch}, {@code LinkPaths}, {@code Restarts} and
 *       {@code Departure}.
 *   <li>Measurement: {@code LinkProber}, {@code PingSchedule}, {@code PingNoise}, {@code SteadyCosts},
 *       {@code LossMonitor}, {@code OwnLoad} and {@code OwnCoordinate}.
 *   <li>Link state: {@code LinkState}, {@code OwnLinks} and {@code Summaries}.
 *   <li>Choosing links: {@code Rewirer}, {@code View}, {@code OwnFacts}, {@code Orphans}, {@code Replacement},
 *       {@code SmallGains}, {@code DecisionThrottle}, {@code Refusals}, and {@code PolicyCalls} with {@code PlainCalls}
 *       and {@code TalkingCalls}.
 *   <li>Opening and closing links: {@code Links}, {@code LinkMover}, {@code LinkHandshakes} and {@code LinkRequests}.
 *   <li>Keeping the overlay connected: {@code SplitWatch}, {@code ConnectingLinks} and {@code RescueLinks}.
 *   <li>Checking the links that other peers announce: {@code FarEndReports}, {@code LinkCheck}, {@code PathProber},
 *       {@code PathTrial} and {@code SuspectLinks}.
 * </ul>
 *
 * <h2>Threads</h2>
 *
 * <p>A peer has no locks, so the driver must call it from one thread at a time. The snapshot that the policy gets is a
 * copy, so the policy may run on another thread.
 *
 * <h2>Invariants</h2>
 *
 * <p>Besides the invariants of {@link egoist.protocol}, one more holds here: a peer never tells other peers that it
 * considers a member dead, or that its own path tests found a link slower than announced.
 *
 * <p>{@code AbsenceTest} checks that an overlay which can be connected becomes connected, on random sequences of events
 * among 2 to 30 peers. {@code -Degoist.history.seed=N} repeats one. {@code HistoriesTest} uses real nodes.
 */
@NullMarked
package egoist.protocol.fullview;

import org.jspecify.annotations.NullMarked;
