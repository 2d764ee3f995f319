package egoist.sim.game;

import egoist.protocol.annotation.Internal;

/**
 * The progress of a game.
 *
 * @param epochs the number of finished epochs
 * @param planned the maximum number of epochs
 * @param mayRest whether the game ends early if an epoch changes nothing
 * @param turns the turns taken in the current epoch
 * @param players the number of turns per epoch
 * @param before the number of games of the same cell that are already finished
 * @param games the total number of games of the cell
 * @hidden
 */
@Internal
public record GameProgress(int epochs, int planned, boolean mayRest, int turns, int players, int before, int games) {
    /** The number of epochs within which most games converge. */
    public static final int EPOCHS_TO_REST = 10;

    /** The number of further epochs assumed for a game that runs longer than expected. */
    private static final int MORE_EPOCHS = 2;

    /**
     * The duration of the first epoch as a multiple of that of a later epoch. The first epoch takes longer because
     * every peer finds many better links.
     */
    private static final double FIRST_EPOCH = 5;

    /** Creates the progress of a run that consists of a single game. */
    GameProgress(int epochs, int planned, boolean mayRest, int turns, int players) {
        this(epochs, planned, mayRest, turns, players, 0, 1);
    }

    /** Returns a copy that also says how many games the run has and how many of them are finished. */
    public GameProgress among(int gamesBefore, int gamesInAll) {
        return new GameProgress(epochs, planned, mayRest, turns, players, gamesBefore, gamesInAll);
    }

    /** Returns the finished share of the expected work, from 0 to 1. */
    public double share() {
        double done = epochs + (double) turns / players;
        double probable = mayRest ? Math.min(planned, Math.max(EPOCHS_TO_REST, done + MORE_EPOCHS)) : planned;
        return (before + Math.min(1, work(done) / work(probable))) / games;
    }

    private static double work(double epochs) {
        return epochs < 1 ? epochs * FIRST_EPOCH : epochs - 1 + FIRST_EPOCH;
    }

    /** Returns a short text like {@code epoch 3/40, turn 1200/5000}. */
    public String brief() {
        return "epoch " + (epochs + 1) + "/" + planned + ", turn " + turns + "/" + players;
    }

    /** Returns a text like {@code epoch 3 of 40, turn 1200 of 5000}. */
    @Override
    public String toString() {
        return "epoch " + (epochs + 1) + " of " + planned + ", turn " + turns + " of " + players;
    }
}
