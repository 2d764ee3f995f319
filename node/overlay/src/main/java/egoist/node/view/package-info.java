/**
 * The state of a running node as plain data, without sockets or threads of its own. Start reading at {@link NodeView},
 * through which programs, the HTTP API and the metrics read a node.
 *
 * <ul>
 *   <li>The node itself: {@code NodeStatus}, {@code NodeProblem}, {@code LocalHealth}, {@code Traffic} and
 *       {@code Access}.
 *   <li>The overlay: {@code Member}, {@code LostMember}, {@code Link}, {@code Announced} and {@code Measurements}.
 *   <li>Forwarded application traffic: {@code Carried} for TCP, {@code CarriedFlows} for UDP, and {@code MeasuredRoute}
 *       and {@code RouteTestResult} for the quality of its routes.
 *   <li>Events: a {@link NodeListener} receives each {@code NodeEvent} and {@code StreamAccess}.
 * </ul>
 *
 * <p>Nodes are identified by their overlay-wide (global) ids, as hexadecimal strings.
 */
@NullMarked
package egoist.node.view;

import org.jspecify.annotations.NullMarked;
