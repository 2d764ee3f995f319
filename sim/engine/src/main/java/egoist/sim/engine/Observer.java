package egoist.sim.engine;

/**
 * A callback that the {@link Simulator} calls at regular intervals of simulated time, so that the caller can take
 * measurements such as the current path costs. An observer must only read the simulator's state, because measuring must
 * not change the course of the simulation.
 */
@FunctionalInterface
public interface Observer {
    /** Called after all events before {@code nowMicros} have been processed. */
    void sample(long nowMicros, Simulator simulator);
}
