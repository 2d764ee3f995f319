/** Runs single steps of the swap engine for benchmarks. The steps are visible only in the engine's package. */
@NullMarked
package egoist.protocol.policy.search.internal;

import org.jspecify.annotations.NullMarked;
