/**
 * A deterministic discrete-event simulator that runs the real protocol code of the peers, message by message, on a
 * virtual clock. It is used for scenarios with {@code mode: protocol}. Start reading at {@link Simulator}, which
 * contains the event loop.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Inputs: {@code Setting} and {@code SimulatorOptions}, from which {@code GroupConfigs} derives each peer's
 *       configuration.
 *   <li>Event loop: {@code Simulator} takes events from {@code EventQueue}, which is built on {@code BucketRing}.
 *       {@code Events} encodes them, and {@code IdWidth} sets the size of the peer ids in them.
 *   <li>Peers: {@code Population} holds them, and {@code SimEnvironment} connects each to the simulator.
 *       {@code InitialJoins} and {@code ChurnDriver} start and stop them, and {@code MisbehaviourFilter} makes some of
 *       them cheat. {@code DecisionExecutor} and {@code DecisionTickets} run the policy that chooses their links.
 *   <li>Protocol messages: a {@code Delivery} sends and delivers them, and {@code SimulatedNetwork} delays or drops
 *       them. If each peer knows all others, the implementation is {@code MessageDelivery}, which stores the messages
 *       in {@code InFlight} and {@code Flood}. If each peer knows only a sample, it is {@code DirectDelivery}, which
 *       {@code Prefetcher} speeds up.
 *   <li>Published application messages: {@code MessageTransport}, {@code MessageDissemination},
 *       {@code DisseminatingPeer} and {@code TopologyCache}. {@code SimulatedLinks} serves the simpler model without
 *       repair.
 *   <li>The <em>fast path</em>, which avoids simulating messages whose effect is predictable: {@code FastPathFlooding},
 *       {@code FloodBatch}, {@code Fanouts}, {@code LinkStateTable} and {@code DeferredAnnouncements} for link-state
 *       announcements; {@code FastPathPings} and {@code RegularPairs} for pings; {@code ChurnSchedule} and
 *       {@code SkippedMessages} for both.
 *   <li>Outputs: {@code Observer}, {@code Invariant}, {@code TraceHash}, {@code LinkReports} and {@code CarryingLinks}.
 *       Simulated applications read the overlay through {@code Carriage} and {@code LiveOverlay}.
 *   <li>Checkpoints: {@code Snapshot} and {@code SimulatorState}.
 *   <li>For mode {@code live}, which runs the peers on real sockets: {@code SettingConditions} gives such a run the
 *       same join times and faults as a simulation, and {@code ObservedPeers} lets the same code measure both.
 *   <li>A benchmark for comparing simulators: {@code FloodWorkload}.
 * </ul>
 *
 * <h2>Threads</h2>
 *
 * <p>One thread runs a simulation, and the classes are not thread-safe. Optional worker threads only compute the peers'
 * choices of links, from inputs that no other thread modifies.
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>Time is in integer microseconds. Events are totally ordered: by time, then pings and pongs before other events,
 *       then by insertion.
 *   <li>The {@code Setting}, which includes the random seed, determines the whole simulation. Threads, observers,
 *       checkpoints and the fast path do not change its fingerprint ({@link TraceHash}).
 * </ul>
 *
 * <h2>The fast path</h2>
 *
 * <p>With {@code engine: plain}, every message is queued and passed to its receiver. Most of that work has no effect: a
 * peer needs only the first copy of an announcement, and most pings confirm a delay that it already knows. The default,
 * {@code engine: quick}, avoids this work in four ways:
 *
 * <ol>
 *   <li>Copies that cannot arrive first, and messages whose receiver will be offline, are only counted.
 *   <li>A peer that would only store and forward an announcement is not called. The engine does both for it ({@link
 *       FastPathFlooding}).
 *   <li>On a network without loss or varying delays, arrivals are processed in batches ({@link FloodBatch}).
 *   <li>Between two peers that consider each other alive and await nothing from each other, a ping only yields a delay
 *       sample, which {@link FastPathPings} computes without sending it.
 * </ol>
 *
 * <p>Both engines produce the same peer states, traffic totals, CSV files and trace hash, which omits pings, pongs and
 * duplicate announcements. That rests on one invariant. An input is deferred only if it would not make the peer send a
 * message, start a decision or set a timer before its next input, apart from the forwarding and the pongs that the
 * engine does for it. All deferred inputs are delivered, in order, before the peer gets another input or is inspected.
 *
 * <h2>What the fast path knows in advance</h2>
 *
 * <p>A message can be skipped only if the engine knows, at the time of sending, whether and when the message will
 * arrive. Three properties make that possible:
 *
 * <ul>
 *   <li>The delay or loss of a message is a pure function of seed, sender, receiver and time.
 *   <li>Faults are fixed in advance. No message is skipped if one is active during its transit.
 *   <li>Joins and departures are fixed in advance, except before a peer's first join and while it drains.
 * </ul>
 *
 * <p>Otherwise the message is queued as with {@code engine: plain}, which is always correct.
 *
 * <p>The numbers of events and of pending messages are lower on the fast path. The messages that it skips are counted
 * by the millisecond ({@code SkippedMessages}), so counts are exact only at whole milliseconds.
 *
 * <h2>Keeping the fast path correct</h2>
 *
 * <p>No code can check that a deferred input would not have made the peer act. The fast path's conditions duplicate the
 * peer's logic, and must change with it:
 *
 * <ul>
 *   <li>If you make a peer react to announcements in a new way, alert the peers that might react in {@code
 *       FastPathFlooding.begin}, or leave the flood non-deferrable.
 *   <li>If you make a peer wait for a message from a member, call {@code Environment.irregular} first, and extend the
 *       condition that guards the call of {@code Environment.regular} in {@code LinkProber.onAnswer}.
 *   <li>If you give pings a new effect, exclude that configuration in {@code ForeseenPings.possible}.
 *   <li>If you add a key of {@code protocol}, add it to the variations in {@code TwoEngines}.
 * </ul>
 *
 * <p>{@code TwoEnginesTest} compares the engines on random scenarios. After a change, also run its long version, in
 * which {@code -Degoist.engines.seed=17} repeats one seed:
 *
 * <pre>
 * ./mvnw -Pexperiments -pl sim/engine -am verify -Dtest=TwoEnginesTest
 * </pre>
 */
@NullMarked
package egoist.sim.engine;

import org.jspecify.annotations.NullMarked;
