/**
 * Parses and checks the assertions that a scenario makes about its results, such as
 * {@code cost.best-response < 0.8 * cost.k-random}. Start reading at {@link Assertion}, an immutable
 * object that {@code AssertionParser} creates from one line of the scenario's {@code assert} block.
 *
 * <p>An assertion also fails if it applies to no result, or if a value that it names is missing.
 */
@NullMarked
package egoist.sim.assertion;

import org.jspecify.annotations.NullMarked;
