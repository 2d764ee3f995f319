package egoist.sim.game;

/**
 * A listener for the progress of a simulation in mode {@code game} ({@link WiringGame}), for example to update a
 * progress bar. It is called on the simulation's own thread each time a peer has had its turn to choose links. An
 * implementation must therefore return quickly, and must not change anything that affects the results.
 */
@FunctionalInterface
public interface GameWatch {
    /** A watch that ignores all progress. */
    GameWatch NONE = progress -> {};

    /** Called after each turn, and after each source of the measurement that ends a large game. */
    void turned(GameProgress progress);
}
