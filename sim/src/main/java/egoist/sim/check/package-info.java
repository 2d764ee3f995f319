/**
 * Parses and checks the assertions that a scenario makes about its results. {@code AssertionParser} reads a line into
 * an {@link egoist.sim.check.Assertion}, which is immutable. An assertion fails if no result matches it or if a value
 * that it names is missing.
 */
@NullMarked
package egoist.sim.check;

import org.jspecify.annotations.NullMarked;
