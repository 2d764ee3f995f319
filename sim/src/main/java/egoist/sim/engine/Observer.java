package egoist.sim.engine;

/** Samples a simulation at regular intervals. An observer must only read, so that it does not affect the run. */
@FunctionalInterface
public interface Observer {
    /** Called after all events before {@code nowMicros} have been processed. */
    void sample(long nowMicros, Simulator simulator);
}
