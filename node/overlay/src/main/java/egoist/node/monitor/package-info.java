/**
 * Derives what operators see of a node from the node's raw state: paths through the overlay, events and warnings. The
 * HTTP API and the metrics show the results. Start reading at {@link OverlaySnapshot}, {@link EventFeed} or
 * {@link Problems}.
 *
 * <ul>
 *   <li>The graph of the overlay: {@code SnapshotCache} caches the {@code OverlaySnapshot}. {@code PathCosts},
 *       {@code AlternativePaths} and {@code RoundTrip} compute path costs, alternative paths and round-trip times from
 *       it.
 *   <li>Changes over time, which are found by polling: {@code PathHistory} and {@code DatabaseAges}.
 *   <li>Events: {@code OverlayWatch} writes them to a bounded buffer ({@code EventFeed}), and {@code FlightEvents}
 *       writes them to the JDK's Flight Recorder.
 *   <li>Warnings: {@code Problems} holds the current ones. {@code RepeatedWarnings}, {@code MixedMetrics},
 *       {@code Namesakes} and {@code RuleWarnings} each find one kind.
 * </ul>
 */
@NullMarked
package egoist.node.monitor;

import org.jspecify.annotations.NullMarked;
