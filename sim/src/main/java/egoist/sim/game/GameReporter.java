package egoist.sim.game;

/**
 * Reports the progress of a simulation to a listener ({@link GameWatch}). It is used in mode {@code game}
 * ({@link WiringGame}), in which peers choose their links in turn, round after round. This record holds the values that
 * stay the same throughout the simulation, such as the planned number of rounds and the number of peers. Callers
 * therefore pass only the current round and turn, and this record builds the complete {@link GameProgress}.
 *
 * @param even see {@link GameProgress#even}
 */
record GameReporter(GameWatch watch, int epochs, int players, boolean mayRest, boolean even) {
    void turned(int epoch, int turns) {
        watch.turned(new GameProgress(epoch, epochs, mayRest, turns, players, 0, 1, even, 0, 0));
    }

    /** Reports the progress of the measurement with which a large game ends. */
    void measured(int epoch, int done, int sources) {
        watch.turned(new GameProgress(epoch, epochs, mayRest, players, players, 0, 1, even, done, sources));
    }
}
