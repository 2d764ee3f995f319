/**
 * Generates churn: the times at which peers join and leave the overlay during a simulation. The times are drawn from
 * probability distributions, or replayed from a measured trace. Start reading at {@link ChurnModel}.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>A {@code ChurnModel} produces a list of {@link ChurnEvent}s, and {@link ChurnRate} computes the rate of such a
 *       list. {@code OnOffChurn} draws each peer's periods online and offline from distributions. The package
 *       {@code egoist.sim.churn.model} lists the models by name, and reads traces.
 *   <li>{@code NodeChurn} is a model whose events depend on the host on which each peer is placed. {@code NameMatch}
 *       matches the nodes of a trace to those hosts. {@code FasterChurn} speeds up another model.
 * </ul>
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>Events are sorted by time and then by peer. Each peer's joins and departures alternate.
 *   <li>Events depend only on the model's settings, the number of peers, the length of the simulation and the random
 *       seed. All policies that are compared with one seed therefore face the same churn.
 * </ul>
 *
 * <h2>Threads</h2>
 *
 * <p>Models are immutable and can be shared between threads.
 */
@NullMarked
package egoist.sim.churn;

import org.jspecify.annotations.NullMarked;
