/**
 * Named, typed and documented settings for policies, models and metrics. Start at
 * {@link egoist.protocol.parameter.Registry}, which lists implementations by name. {@code Parameter} declares a
 * setting, {@code Parameters} holds validated values, and {@code Durations} parses times.
 *
 * <p>One declaration drives validation, the JSON Schema, {@code egoist sim list} and the factory, so they cannot
 * disagree. A registry must not be modified once it is shared between threads; the other classes are immutable.
 */
@NullMarked
package egoist.protocol.parameter;

import org.jspecify.annotations.NullMarked;
