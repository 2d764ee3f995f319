package egoist.sim.game;

import egoist.sim.measure.Settling;

/**
 * Decides which rounds (<em>epochs</em>) of a {@linkplain GameConfig#large large} game are measured before those that
 * give its result, and from how many peers. Measuring an epoch can take longer than playing it, and only two things read
 * these values.
 *
 * <ul>
 *   <li>A chart shows how the cost falls. For that, the epochs 1, 2, 4, 8 and so on suffice in the first half.
 *   <li>The check whether a run has settled ({@link Settling}) reads the second half. It needs about a dozen evenly
 *       spaced values. Where epochs are skipped, the others get as many more sources, so that the means which it
 *       compares are as precise as with all epochs.
 * </ul>
 *
 * @param secondHalf the index of the first epoch that the check may read
 * @param step the distance between the measured epochs from then on
 * @param last the index of the game's last epoch
 * @param few the number of sources for each epoch
 */
record MeasuringPlan(int secondHalf, int step, int last, int few) {
    private static final int FEW_SOURCES = 8;

    /** Two for each of the blocks that {@link Settling} compares, which is also enough to estimate their noise. */
    private static final int CHECKED_EPOCHS = 12;

    /** @param maySettle whether the game may end once its cost has levelled off, which it then tests after every epoch */
    static MeasuringPlan of(GameConfig config, boolean maySettle) {
        int few = Math.min(FEW_SOURCES, config.sources());
        int last = config.epochs() - 1;
        if (maySettle && config.fewestEpochs() < config.epochs()) {
            return new MeasuringPlan(Settling.secondHalf(config.fewestEpochs() - 1), 1, last, few);
        }
        int secondHalf = Settling.secondHalf(config.epochs());
        // All reported epochs are measured, so several of them would make the spacing uneven.
        int widest = config.measureEpochs() > 1 ? 1 : config.sources() / few;
        int step = Math.min(widest, (config.epochs() - secondHalf) / CHECKED_EPOCHS);
        return new MeasuringPlan(secondHalf, Math.max(1, step), last, few);
    }

    /** Returns the number of sources for an epoch that is not reported, counted from 0; 0 if it is not measured. */
    int sources(int epoch) {
        if (epoch < secondHalf) {
            return Integer.bitCount(epoch + 1) == 1 ? few : 0;
        }
        return (last - epoch) % step == 0 ? few * step : 0;
    }
}
