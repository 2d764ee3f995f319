/**
 * The state of a running node as plain data, without sockets or threads of its own. The command line, the HTTP API and
 * the metrics read a node through {@link egoist.node.view.NodeView}.
 *
 * <ul>
 *   <li>Snapshots: {@code NodeStatus}, {@code Member}, {@code Link}, {@code Announced}, {@code Traffic},
 *       {@code Carried} and the other records.
 *   <li>The overlay graph: {@link egoist.node.view.OverlayPicture}, cached by {@code LastPicture}; {@code PathCosts},
 *       {@code Ways} and {@code RoundTrip} derive figures from it.
 *   <li>Events: {@link egoist.node.view.NodeListener} receives each {@code NodeEvent}; {@code OverlayWatch} writes
 *       them to the {@code Feed}, and {@code FlightEvents} to the Flight Recorder.
 *   <li>Histories built by polling: {@code PathHistory} and {@code DatabaseAges}.
 * </ul>
 *
 * <p>Nodes are identified by their global ids, as hexadecimal strings.
 */
@NullMarked
package egoist.node.view;

import org.jspecify.annotations.NullMarked;
