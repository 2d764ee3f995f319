/**
 * A deterministic discrete-event simulator that runs the real peer code, message by message, on a virtual clock. Start
 * at {@link egoist.sim.engine.Simulator}.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Inputs: {@code Setting}, {@code SimulatorOptions}, {@code Underlay}.
 *   <li>Event loop: {@code Simulator}, {@code EventQueue} (built on {@code BucketRing}), {@code Events}.
 *   <li>Peers: {@code Population} holds them, {@code SimEnvironment} connects each to the simulator, {@code InitialJoins}
 *       and {@code ChurnDriver} start and stop them, {@code MisbehaviourFilter} makes them misbehave, and {@code DecisionExecutor} (with
 *       {@code DecisionTickets}) runs their policy.
 *   <li>Messages: {@code MessageDelivery} sends and delivers them, {@code Network} delays or drops them, {@code InFlight} and
 *       {@code Flood} store them. Among peers with partial views, {@code DirectDelivery} replaces all but {@code Network}.
 *       {@code Delivery} is their common interface, and {@code IdWidth} sets the size of ids in events.
 *       {@code Prefetcher} speeds up large overlays with partial views.
 *   <li>Fast path ({@code engine: quick}, explained in {@code sim/docs/design/fast-path.md}): {@code FastPathFlooding},
 *       {@code FloodBatch}, {@code Fanouts}, {@code LinkStateTable} and {@code DeferredAnnouncements} for announcements;
 *       {@code FastPathPings} and {@code RegularPairs} for pings; {@code ChurnSchedule} and {@code SkippedMessages} for both. The
 *       <em>plain engine</em> is the same simulator without these classes.
 *   <li>Outputs: {@code Observer}, {@code Invariant}, {@code Traffic}, {@code TraceHash}, and
 *       {@code Carriage} with {@code LiveOverlay} for applications.
 *   <li>Checkpoints: {@code Snapshot}, {@code SimulatorState}.
 *   <li>Benchmark: {@code FloodWorkload}.
 * </ul>
 *
 * <h2>Threads</h2>
 *
 * <p>One thread runs a simulation, and the classes are not thread-safe. Optional worker threads only compute policy
 * decisions, on problems that no other thread modifies.
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>Time is in integer microseconds. Events are totally ordered: by time, then pings and pongs first, then by
 *       insertion.
 *   <li>The setting, including its seed, determines the run. Threads, observers, checkpoints and the fast path do not
 *       change its {@link egoist.sim.engine.TraceHash}.
 *   <li>The fast path defers an input only if the peer would not react to it, and delivers it before the peer is next
 *       called or inspected.
 * </ul>
 */
@NullMarked
package egoist.sim.engine;

import org.jspecify.annotations.NullMarked;
