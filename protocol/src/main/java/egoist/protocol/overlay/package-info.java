/**
 * Data structures and graph algorithms for the overlay network: the graph of all links, shortest paths in that graph,
 * and the link-state database from which a peer builds the graph. Start reading at {@link Overlay}, the graph, and at
 * {@link Wiring}, the set of one peer's outgoing links.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Graphs: {@code Overlay} (with {@code LinkRanges}), {@code Wiring}, {@code SortedLinks}, and
 *       {@code OverlayGraphView}, which presents an overlay as a JGraphT graph. An {@code OverlayEvent} describes one
 *       change of an overlay.
 *   <li>Shortest paths: the interface {@code ShortestPaths}, with {@code PrimitiveDijkstra}, {@code BoundedPaths} and
 *       {@code JGraphTDijkstra}. For paths from many peers at once, {@code MultiSourcePaths} (with {@code PathBatch})
 *       is faster. {@code OverlayHistory} does the same while the links change.
 *   <li>Other algorithms: {@code PathSums}, {@code StrongConnectivity}, {@code MaximumFlow} and {@code RandomSample}.
 *   <li>The link-state database, which holds each peer's latest announcement of its links: {@code LinkStateDatabase},
 *       {@code AnnouncementStore}, {@code AnnouncementArray} and {@code AnnouncementColumns}.
 *   <li>Checks of the links that peers announce: {@code LinkDisputes} and {@code LinkAudit}.
 *   <li>Compact sets of peer ids: {@code IdSet}, {@code NearlyAllIds} and {@code SortedIds}.
 * </ul>
 *
 * <h2>Threads</h2>
 *
 * <p>{@code Wiring} is immutable. The other classes with state are not thread-safe.
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>Peers are identified by small non-negative integers, which are used as array indexes.
 *   <li>The database replaces a peer's announcement only with a newer one, or with a tombstone. Announcements are
 *       ordered by their {@code epoch}, which increases when the peer restarts, and then by their sequence number.
 * </ul>
 */
@NullMarked
package egoist.protocol.overlay;

import org.jspecify.annotations.NullMarked;
