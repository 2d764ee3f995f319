package egoist.sim.network;

/**
 * A marker interface for simulated networks that are guaranteed to have a delay for every pair of peers. Measured
 * networks may lack some pairs. With this guarantee, callers know that any two peers can be linked, without having to
 * check each pair.
 */
public interface CompletePlacement {}
