/**
 * Describes the application messages that peers publish during a simulation, and measures their delivery. Start reading
 * at {@link MessageLoad}, which holds the scenario's {@code messages} block.
 * {@link MessageSchedule} derives who publishes when, and
 * {@link DeliveryLog} measures the deliveries.
 *
 * <p>Nothing here depends on the discrete-event simulator, so all modes publish the same messages and report the same
 * measurements.
 */
@NullMarked
package egoist.sim.messages;

import org.jspecify.annotations.NullMarked;
