/**
 * The scenario block {@code messages:}: when peers publish, and how their deliveries are measured. Nothing here depends
 * on the simulator's engine, so all modes publish the same messages and report the same measures.
 */
@NullMarked
package egoist.sim.messages.internal;

import org.jspecify.annotations.NullMarked;
