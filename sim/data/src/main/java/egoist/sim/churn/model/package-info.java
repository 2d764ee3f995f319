/**
 * Implements the churn models that a scenario can select. Their interface, and the invariants that they must keep, are
 * in {@code egoist.sim.churn}. Start reading at {@link ChurnModels}, which lists the models by name.
 *
 * <ul>
 *   <li>{@code TraceChurn} replays the measured periods in a {@code SessionTrace}.
 *   <li>{@code TraceFile} reads a {@code SessionTrace} with one of the {@code *Format} classes, which
 *       {@code TraceColumns} chooses by the headings and the {@code TraceSettings}. {@code TimeColumn} parses the
 *       times, {@code StateWords} interprets words such as "join", and {@code TraceRows} converts the rows to online
 *       periods.
 * </ul>
 */
@NullMarked
package egoist.sim.churn.model;

import org.jspecify.annotations.NullMarked;
