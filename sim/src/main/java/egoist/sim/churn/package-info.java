/**
 * Generates the times at which peers join and depart.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>{@link egoist.sim.churn.ChurnModel} produces a list of {@link egoist.sim.churn.ChurnEvent}s, and
 *       {@link egoist.sim.churn.ChurnModels} lists the models that a scenario can name.
 *       {@link egoist.sim.churn.ChurnRate} measures the result.
 *   <li>{@code OnOffChurn} draws sessions and absences from distributions. {@code TraceChurn} replays a
 *       {@code SessionTrace}.
 *   <li>{@code TraceFile} reads a {@code SessionTrace} with one of the {@code *Format} classes, and {@code TimeColumn}
 *       parses its times.
 * </ul>
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>Events are sorted by time and then by peer. Each peer's joins and departures alternate.
 *   <li>Events depend only on the model's settings, the number of peers, the run's length and the seed, so all
 *       policies of a replication face the same churn.
 * </ul>
 *
 * <h2>Threads</h2>
 *
 * <p>Models are immutable and can be shared between threads.
 */
@NullMarked
package egoist.sim.churn;

import org.jspecify.annotations.NullMarked;
