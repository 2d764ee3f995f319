package egoist.sim.run;

import egoist.protocol.annotation.Internal;
import egoist.sim.engine.Simulator;
import egoist.sim.experiment.Cell;
import egoist.sim.game.GameProgress;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import me.tongfei.progressbar.ConsoleProgressBarConsumer;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;
import org.jspecify.annotations.Nullable;

/**
 * Shows the progress of a run on standard error: a bar with the remaining time on a terminal, otherwise a line every
 * ten seconds, and nothing in quiet mode. Includes the speed of running simulations and the epoch and turn of running
 * games. Thread-safe.
 *
 * @hidden
 */
@Internal
public final class Progress implements AutoCloseable {
    private static final double LINE_SECONDS = 10;
    private static final double BAR_SECONDS = 0.5;
    private static final double ADVICE_SECONDS = 30;
    /**
     * The number of steps by which the progress bar advances for each cell (one policy run in one setting with one
     * seed).
     */
    private static final int PARTS = 1000;

    private final PrintWriter err;
    private final int total;
    private final boolean quiet;
    private final @Nullable ProgressBar bar;
    private final Stopwatch watch = new Stopwatch();
    private final Underway underway = new Underway();
    private final TimeLeft timeLeft;
    private volatile double nextSeconds;
    private int done;
    private long shown;

    /** How to shorten the run; empty once that has been said. */
    private Supplier<Optional<String>> advice = Optional::empty;

    /**
     * Creates the display with no cell done.
     *
     * @param timeLeft estimates the remaining time
     * @param columns the terminal width, or 0 without a terminal. The bar's own detection would take over the handling
     *     of Ctrl-C.
     */
    Progress(PrintWriter err, int total, TimeLeft timeLeft, boolean quiet, int columns) {
        this.err = err;
        this.total = total;
        this.timeLeft = timeLeft;
        this.quiet = quiet;
        this.bar = quiet || columns < 1
                ? null
                : new ProgressBarBuilder()
                        .setTaskName("")
                        .setInitialMax((long) total * PARTS)
                        .setUnit("", PARTS)
                        .setStyle(ProgressBarStyle.ASCII)
                        .setUpdateIntervalMillis(200)
                        .setEtaFunction(state -> remaining())
                        .setConsumer(new ConsoleProgressBarConsumer(System.err, columns - 1))
                        .build();
        this.nextSeconds = bar == null ? LINE_SECONDS : 0;
    }

    /** Prints advice once, as soon as the run is expected to be long. */
    synchronized void adviseIfLong(double modelledSeconds, Supplier<Optional<String>> shortcuts) {
        advice = shortcuts;
        advise(modelledSeconds);
    }

    private void advise(double secondsLeft) {
        if (secondsLeft > Shortcuts.LONG_SECONDS) {
            advice.get().ifPresent(text -> say("estimated time: " + Stopwatch.text(secondsLeft) + "; " + text));
            advice = Optional::empty;
        }
    }

    /** Sets the number of finished cells. */
    synchronized void done(int cells) {
        done = cells;
        step();
        report();
    }

    /** Records the run time of a cell that ran on another machine. */
    void ranElsewhere(Cell cell, double seconds) {
        timeLeft.ran(cell, seconds);
    }

    /** Records that a cell has started on this machine. */
    void began(Cell cell) {
        timeLeft.began(cell, watch.seconds());
    }

    /** Records that a cell has finished, stopped or failed. */
    synchronized void ended(Cell cell) {
        timeLeft.ended(cell, watch.seconds());
        underway.ended(cell.index());
    }

    /** Records the progress of a cell's simulation. */
    synchronized void simulated(Cell cell, Simulator simulator, long durationMicros) {
        if (!quiet) {
            timeLeft.at(cell, (double) simulator.nowMicros() / durationMicros);
            underway.advanced(cell.index(), simulator, durationMicros, watch.seconds());
            report();
        }
    }

    /** Records the share of its duration that a cell on real nodes has run. */
    synchronized void ranLive(Cell cell, double share) {
        if (!quiet) {
            timeLeft.at(cell, share);
            underway.ranLive(cell.index(), cell.peers(), share);
            report();
        }
    }

    /**
     * Returns whether a report of a game's progress to {@link #played} would print anything now. This method takes no
     * lock.
     */
    boolean due() {
        return !quiet && watch.seconds() >= nextSeconds;
    }

    /** Records the progress of a cell's game. */
    synchronized void played(Cell cell, GameProgress progress) {
        if (!quiet) {
            if (progress.even()) {
                timeLeft.afterPreparation(cell, progress.share(), watch.seconds());
            } else {
                timeLeft.at(cell, progress.share());
            }
            underway.played(cell.index(), progress);
            report();
        }
    }

    /** Prints a message on a separate line, except in quiet mode. */
    synchronized void say(String line) {
        if (!quiet) {
            err.println(line);
            err.flush();
        }
    }

    private void report() {
        double now = watch.seconds();
        if (quiet || now < nextSeconds || done >= total) {
            return;
        }
        nextSeconds = now + (bar == null ? LINE_SECONDS : BAR_SECONDS);
        // The first seconds are slow, because the code is still being compiled.
        advise(now < ADVICE_SECONDS ? 0 : left(now));
        if (bar != null) {
            step();
            bar.setExtraMessage(underway.brief(now));
            return;
        }
        String cells = underway.text(now);
        double left = left(now);
        err.println(String.format(
                Locale.ROOT,
                "%d of %d cells%s%s",
                done,
                total,
                cells.isEmpty() ? "" : "; " + cells,
                Double.isNaN(left) ? "" : ", about " + Stopwatch.text(left) + " left"));
        err.flush();
    }

    /**
     * Advances the progress bar. The bar never moves back, although a cell is briefly counted neither as running nor
     * as finished between its end and the delivery of its result.
     */
    private void step() {
        if (bar != null) {
            shown = Math.max(shown, Math.round((done + timeLeft.parts()) * PARTS));
            bar.stepTo(Math.min(shown, (long) total * PARTS));
        }
    }

    /**
     * Estimates the remaining seconds of the run. If the run times of individual cells are not known, the estimate is
     * extrapolated from the number of finished cells.
     */
    private double left(double now) {
        double seconds = timeLeft.seconds(now);
        return Double.isNaN(seconds) && done > 0 ? now / done * (total - done) : seconds;
    }

    /** Returns the remaining time. Called by the progress bar's thread. */
    private synchronized Optional<Duration> remaining() {
        double seconds = left(watch.seconds());
        return Double.isNaN(seconds) ? Optional.empty() : Optional.of(Duration.ofSeconds(Math.round(seconds)));
    }

    @Override
    public void close() {
        if (bar != null) {
            bar.close();
        }
    }
}
