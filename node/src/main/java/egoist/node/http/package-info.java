/**
 * The HTTP API for operators: health checks, metrics, versioned JSON, an event stream and the live map, on one port
 * (by default on loopback). Start at {@link egoist.node.http.StatusServer}.
 *
 * <ul>
 *   <li>Requests: {@code Router} checks {@code HostNames} and the {@link egoist.node.http.Token}, then dispatches.
 *       {@code SlowClientLimits} and {@code AcceptPause} harden the JDK's server.
 *   <li>Content: {@code Documents}, {@code StreamDocuments} and {@code MeasurementsPage} build JSON; the
 *       {@code Metrics} classes serve Prometheus; {@code EventStreams} and {@code MapPage} serve events and the map.
 *   <li>Messages: {@code TopicRoutes} passes requests to {@code Publications} and {@code TopicStreams};
 *       {@code HeldSubscriptions} lets a subscriber continue on a new connection.
 * </ul>
 *
 * <p>Four worker threads handle requests, one thread polls the node every second, and each publisher, subscriber and client
 * of the event stream has its own thread. They access the node only through {@link egoist.node.view.NodeView} and
 * {@link egoist.node.http.Orders}.
 */
@NullMarked
package egoist.node.http;

import org.jspecify.annotations.NullMarked;
