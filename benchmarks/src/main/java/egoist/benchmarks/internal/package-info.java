/** Parts of the benchmarks that are public only because JMH requires it. */
@NullMarked
package egoist.benchmarks.internal;

import org.jspecify.annotations.NullMarked;
