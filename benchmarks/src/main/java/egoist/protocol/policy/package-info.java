/**
 * Benchmarks of the single steps of the local search with which the policy {@code best-response} chooses a peer's
 * links. Start reading at {@code EngineStepsBenchmark}. The other benchmarks are in the package
 * {@code egoist.benchmarks}.
 */
@NullMarked
package egoist.protocol.policy;

import org.jspecify.annotations.NullMarked;
