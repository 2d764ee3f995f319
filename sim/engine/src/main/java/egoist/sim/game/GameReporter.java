package egoist.sim.game;

/**
 * Sends progress reports ({@link GameProgress}) to a listener ({@link GameWatch}) while a simulation runs in mode
 * {@code game}. In that mode ({@link WiringGame}), the peers choose their links one after another, in repeated rounds.
 * This record holds the values that are the same in every report, such as the planned number of rounds and the number
 * of peers. Callers therefore pass only the current round and how far that round has got.
 *
 * @param even see {@link GameProgress#even}
 */
record GameReporter(GameWatch watch, int epochs, int players, boolean mayRest, boolean even) {
    /** A turn of an {@link #even} game takes less time than its report, so only one in this many is reported. */
    private static final int TURNS_PER_REPORT = 64;

    /** Reports a single turn, unless that would slow the game down. */
    void afterTurn(int epoch, int turns) {
        if (!even || turns % TURNS_PER_REPORT == 0 || turns == players) {
            turned(epoch, turns);
        }
    }

    void turned(int epoch, int turns) {
        watch.turned(new GameProgress(epoch, epochs, mayRest, turns, players, 0, 1, even, 0, 0));
    }

    /** Reports the progress of the measurement with which a large game ends. */
    void measured(int epoch, int done, int sources) {
        watch.turned(new GameProgress(epoch, epochs, mayRest, players, players, 0, 1, even, done, sources));
    }
}
