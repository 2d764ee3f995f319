package egoist.sim.engine;

import egoist.protocol.annotation.Internal;

/**
 * Samples a simulation at regular intervals. An observer must only read, so that it does not affect the run.
 *
 * @hidden
 */
@Internal
@FunctionalInterface
public interface Observer {
    /** Called after all events before {@code nowMicros} have been processed. */
    void sample(long nowMicros, Simulator simulator);
}
