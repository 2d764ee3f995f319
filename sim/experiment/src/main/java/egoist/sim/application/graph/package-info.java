/**
 * Computes graph metrics of the overlay at the end of a simulation. Start reading at {@link GraphMeasures}, which
 * reports the overlay's structure. {@link Eclipse} reports how much of the overlay one group of peers controls, as in
 * an eclipse attack.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>{@code Undirected} is the overlay as a graph that ignores the direction of links.
 *   <li>{@code Algorithms} has two implementations: {@code ExactAlgorithms} runs JGraphT on small overlays, and {@code
 *       SampledAlgorithms} takes linear time on large ones. {@code Sampling} chooses between them.
 *   <li>Algorithms that JGraphT lacks: {@code PathCounts} counts the paths from one peer, {@code Betweenness} works
 *       from a sample of the peers, and {@code AlgebraicConnectivity} computes the second smallest eigenvalue of the
 *       Laplacian.
 *   <li>{@code CountHistogram} counts numbers of links or hops.
 * </ul>
 *
 * <p>The vertices of the graphs are the peers' ids. Peers that are offline have no links, and are left out of all
 * results. The classes are not thread-safe.
 */
@NullMarked
package egoist.sim.application.graph;

import org.jspecify.annotations.NullMarked;
