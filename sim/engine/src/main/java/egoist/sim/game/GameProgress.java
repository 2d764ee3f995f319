package egoist.sim.game;

import java.util.function.DoubleUnaryOperator;

/**
 * The progress of a simulation with {@code mode: game} ({@link WiringGame}), for display to the user. Such a simulation
 * consists of rounds (<em>epochs</em>), in which each peer has one turn to choose its links. This record holds the
 * current round and turn, and estimates from them which fraction of the total work is done.
 *
 * @param epochs the number of finished epochs
 * @param planned the maximum number of epochs
 * @param mayRest whether the simulation ends early if an epoch changes nothing
 * @param turns the turns taken in the current epoch
 * @param players the number of turns per epoch
 * @param before the number of games that this simulation has already finished
 * @param games the number of games in this simulation: 2 if misbehaving peers are compared with honest ones, otherwise
 *     1
 * @param even whether all epochs take about the same time, and the final measurement as long as several of them; this
 *     holds in a large game whose decisions take constant time
 * @param measured the number of sampled peers whose paths the final measurement of a large overlay has computed so far
 * @param sources the number of sampled peers in that measurement; 0 until it begins
 */
public record GameProgress(
        int epochs,
        int planned,
        boolean mayRest,
        int turns,
        int players,
        int before,
        int games,
        boolean even,
        int measured,
        int sources) {
    /** The number of epochs within which most games converge. */
    public static final int EPOCHS_TO_REST = 10;

    /** The number of epochs within which most games between near neighbours converge. */
    public static final int EVEN_EPOCHS_TO_REST = 4;

    /** The time from the last turn of an {@link #even} game to its stored result, in epochs; measuring takes half. */
    private static final double CLOSING_EPOCHS = 5;

    /** The number of further epochs assumed for a game that runs longer than expected. */
    private static final int MORE_EPOCHS = 2;

    /**
     * The duration of the first epoch as a multiple of that of a later epoch. The first epoch takes longer because
     * every peer finds many better links.
     */
    private static final double FIRST_EPOCH = 5;

    /** Returns a copy that also says how many games the run has and how many of them are finished. */
    public GameProgress among(int gamesBefore, int gamesInAll) {
        return new GameProgress(
                epochs, planned, mayRest, turns, players, gamesBefore, gamesInAll, even, measured, sources);
    }

    /** Returns the finished share of the expected work, from 0 to 1. */
    public double share() {
        return share(even ? EVEN_EPOCHS_TO_REST : EPOCHS_TO_REST, FIRST_EPOCH, false);
    }

    /**
     * Returns the finished share of the work, given what is known of the policy.
     *
     * @param usual the number of epochs within which it converges
     * @param first the duration of its first epoch, in later epochs
     * @param grows whether peers join in that epoch, so that each turn takes longer than the one before
     */
    double share(int usual, double first, boolean grows) {
        return share(usual, played -> work(played, first), grows);
    }

    /** Returns the same share, given the work of any number of epochs from the start of the game. */
    public double share(int usual, DoubleUnaryOperator work, boolean grows) {
        double part = (double) turns / players;
        double done = grows && epochs == 0 ? part * part : epochs + part;
        double probable =
                sources > 0 ? done : mayRest ? Math.min(planned, Math.max(usual, done + MORE_EPOCHS)) : planned;
        double closed = sources == 0 ? 0 : CLOSING_EPOCHS / 2 * measured / sources;
        double share = even
                ? (done + closed) / (probable + CLOSING_EPOCHS)
                : work.applyAsDouble(done) / work.applyAsDouble(probable);
        return (before + Math.min(1, share)) / games;
    }

    private static double work(double epochs, double first) {
        return epochs < 1 ? epochs * first : epochs - 1 + first;
    }

    /** Returns a text like {@code epoch 3 of 40, turn 1200 of 5000}. */
    @Override
    public String toString() {
        String step = sources == 0 ? "turn " + turns + " of " + players : "source " + measured + " of " + sources;
        return "epoch " + (epochs + 1) + " of " + planned + ", " + step;
    }
}
