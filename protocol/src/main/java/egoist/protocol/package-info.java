/**
 * The overlay peer: a single-threaded state machine without I/O. Start at {@link egoist.protocol.Peer} (its inputs and
 * event handlers) and {@link egoist.protocol.Environment} (its outputs). A <em>driver</em>, either the simulator or a
 * node, supplies time, randomness and the network. {@code protocol/docs/glossary.md} defines the terms,
 * {@code src/test/resources/conversations} holds example exchanges, and
 * {@code src/test/resources/original-client.tsv} compares the peer with the original client.
 *
 * <h2>What a peer does</h2>
 *
 * <ol>
 *   <li>Join: {@code Joining} asks the roster or any member for the member list. {@code LinkProber} measures those
 *       members, and after the boot delay {@code Rewirer} links to some of them.
 *   <li>Catch up: {@code LinkState} requests the whole link-state database from the first partner.
 *   <li>Measure: {@code LinkProber} pings each member once per period. The metric converts each reply to a cost, which
 *       is smoothed.
 *   <li>Announce: {@code OwnLinks} announces the open links when they change, and {@code LinkState} floods
 *       announcements, forwarding each one once.
 *   <li>Rewire: in each epoch, {@code Rewirer} passes a snapshot from {@code View} to the driver, which runs the
 *       policy and calls {@link egoist.protocol.Peer#adopt}. {@code Partners} opens the new links and then closes the
 *       old ones.
 *   <li>Detect failures: after two lost pings, partners ping the member too. If none reaches it, {@code Membership}
 *       considers it dead, for this peer only. Links to it are replaced at once or in the next epoch.
 *   <li>Expire: an origin that has not announced for the {@code expiry} time becomes a tombstone in the database, and
 *       is removed later.
 * </ol>
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>For drivers: {@code StateMachine}, {@code Peer}, {@code Bootstrap} (the roster), {@code Environment},
 *       {@code Timer}, {@code PeerStatus}, {@code ForeseenPings}.
 *   <li>Configuration: {@code PeerConfig}, {@code ProtocolKeys}, {@code PeerRecipe}, {@code RingOrder},
 *       {@code LinkBias}.
 *   <li>Shared by the components: {@code PeerContext}, {@code PeerNews}, {@code Inbox}, {@code Counters},
 *       {@code TimedIds}.
 *   <li>Membership: {@code Joining}, {@code Membership}, {@code Restarts}, {@code Departure}, {@code LocalHealth}.
 *   <li>Measurement: {@code LinkProber}, {@code PingSchedule}, {@code PingNoise}, {@code LossMonitor}, {@code OwnLoad},
 *       {@code OwnCoordinate}.
 *   <li>Link state: {@code LinkState}, {@code OwnLinks}, {@code Summaries}.
 *   <li>Links and rewiring: {@code Links}, {@code Partners}, {@code LinkRequests}, {@code Rewirer}, {@code View}, {@code OwnFacts}, {@code Orphans},
 *       {@code Replacement}, {@code SmallGains}, {@code DecisionThrottle}, {@code PolicyCalls}, {@code LinkMover}, {@code Refusals}.
 *   <li>Keeping the overlay connected: {@code SplitWatch}, {@code ConnectingLinks}, {@code RescueLinks}.
 *   <li>Checking other peers' claims: {@code FarEndReports}, {@code LinkCheck}, {@code PathProber}, {@code PathTrial},
 *       {@code SuspectLinks}.
 * </ul>
 *
 * <h2>Threads</h2>
 *
 * <p>A peer has no locks, and the driver must call it from one thread at a time. A wiring problem is a copy, so the
 * policy may run on another thread.
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>The same inputs, times and random numbers produce the same outputs.
 *   <li>At most one request for a wiring, and at most one instance of each timer, is pending.
 *   <li>Any message may be lost, duplicated or reordered.
 *   <li>Verdicts about dead peers and suspect paths are local and never sent to others.
 * </ul>
 */
@NullMarked
package egoist.protocol;

import org.jspecify.annotations.NullMarked;
