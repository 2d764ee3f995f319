/**
 * The overlay as a graph, and the link-state database from which a peer builds it. Start at
 * {@link egoist.protocol.overlay.Overlay}.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Graphs: {@code Overlay}, {@code Wiring} (one peer's links), {@code SortedLinks}, {@code OverlayGraphView} (for
 *       JGraphT).
 *   <li>Algorithms: {@code ShortestPaths} with {@code PrimitiveDijkstra}, {@code BoundedPaths} and
 *       {@code JGraphTDijkstra}; {@code PathSums}; {@code StrongConnectivity}; {@code RandomSample}. For many sources,
 *       {@code internal.MultiSourcePaths} is faster.
 *   <li>Link state: {@code LinkStateDatabase}, {@code AnnouncementStore}, {@code AnnouncementArray},
 *       {@code AnnouncementColumns}.
 *   <li>Checks of announced links: {@code LinkDisputes}, {@code LinkAudit}.
 *   <li>Compact id sets: {@code IdSet}, {@code NearlyAllIds}.
 *   <li>Deprecated names: {@code Hearing}, {@code Lots}.
 * </ul>
 *
 * <h2>Threads</h2>
 *
 * <p>{@code Wiring} is immutable. The other classes with state are not thread-safe.
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>Peers are identified by small non-negative integers that index arrays.
 *   <li>The database replaces an announcement only with one that has a higher (epoch, sequence), or with a tombstone.
 * </ul>
 */
@NullMarked
package egoist.protocol.overlay;

import org.jspecify.annotations.NullMarked;
