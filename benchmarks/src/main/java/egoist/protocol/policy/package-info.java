/** Benchmarks of the steps of the swap engine. */
@NullMarked
package egoist.protocol.policy;

import org.jspecify.annotations.NullMarked;
