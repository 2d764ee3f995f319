package egoist.sim.run;

import egoist.protocol.annotation.Internal;
import egoist.sim.engine.Simulator;
import egoist.sim.experiment.Cell;
import egoist.sim.experiment.Replication;
import egoist.sim.game.GameProgress;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/**
 * Shows the progress of a run on standard error: a bar with the remaining time on a terminal, otherwise lines at growing
 * intervals, and nothing in quiet mode. A long run also prints {@link ProvisionalValues}. Thread-safe.
 *
 * @hidden
 */
@Internal
public final class Progress implements AutoCloseable {
    private static final double BAR_SECONDS = 0.5;
    private static final int BAR_WIDTH = 10;

    /** The time of the first line. The interval to the next is as long as the run so far, up to a limit. */
    private static final double FIRST_LINE_SECONDS = 15;

    private static final double MAX_LINE_SECONDS = 300;

    /** Estimates are too high before this time, because the code is still being compiled. */
    private static final double WARM_SECONDS = 30;

    /** A shorter run shows no provisional values. */
    private static final double PROVISIONAL_SECONDS = 60;

    private final StatusLine status;
    private final int total;
    private final boolean quiet;
    private final DoubleSupplier clock;
    private final Underway underway = new Underway();
    private final TimeLeft timeLeft;
    private final ProvisionalValues values;
    private volatile double nextSeconds;
    private double nextLineSeconds = FIRST_LINE_SECONDS;
    private List<String> shownValues = List.of();
    private int done;
    private int filled;

    /** How to shorten the run; empty once that has been said. */
    private Supplier<Optional<String>> advice = Optional::empty;

    /**
     * Creates the display with no cell done.
     *
     * @param clock gives the seconds since the start of the run
     */
    Progress(
            StatusLine status,
            int total,
            TimeLeft timeLeft,
            ProvisionalValues values,
            boolean quiet,
            DoubleSupplier clock) {
        this.status = status;
        this.total = total;
        this.timeLeft = timeLeft;
        this.values = values;
        this.quiet = quiet;
        this.clock = clock;
    }

    /** Prints advice once, as soon as the run is expected to be long. */
    synchronized void adviseIfLong(double modelledSeconds, Supplier<Optional<String>> shortcuts) {
        advice = shortcuts;
        advise(modelledSeconds);
    }

    private void advise(double secondsLeft) {
        if (secondsLeft > Shortcuts.LONG_SECONDS) {
            // The advice names no time, which would soon contradict the one that is kept up to date.
            advice.get().ifPresent(this::say);
            advice = Optional::empty;
        }
    }

    /** Sets the number of finished cells. */
    synchronized void done(int cells) {
        done = cells;
        report();
    }

    /** Records the result of a cell. */
    synchronized void finished(Replication run) {
        values.finished(run);
    }

    /** Records the current cost of a running cell, in the metric's unit. */
    synchronized void measured(Cell cell, double cost) {
        values.measured(cell, cost);
    }

    /** Records the run time of a cell that ran on another machine. */
    void ranElsewhere(Cell cell, double seconds) {
        timeLeft.ran(cell, seconds);
    }

    /** Records that a cell has started on this machine. */
    synchronized void began(Cell cell) {
        timeLeft.began(cell, clock.getAsDouble());
        report();
    }

    /** Records that a cell has finished, stopped or failed. */
    synchronized void ended(Cell cell) {
        timeLeft.ended(cell, clock.getAsDouble());
        underway.ended(cell.index());
        values.ended(cell);
    }

    /** Records the progress of a cell's simulation. */
    synchronized void simulated(Cell cell, Simulator simulator, long durationMicros) {
        if (!quiet) {
            timeLeft.at(cell, (double) simulator.nowMicros() / durationMicros);
            underway.advanced(cell.index(), simulator, durationMicros, clock.getAsDouble());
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
        return !quiet && clock.getAsDouble() >= nextSeconds;
    }

    /** Records the progress of a cell's game. */
    synchronized void played(Cell cell, GameProgress progress) {
        if (!quiet) {
            timeLeft.played(cell, progress, clock.getAsDouble());
            underway.played(cell.index(), progress);
            report();
        }
    }

    /** Prints a message on a separate line, except in quiet mode. */
    synchronized void say(String line) {
        if (!quiet) {
            status.printAbove(line);
        }
    }

    /** Prints a warning on a separate line, even in quiet mode. */
    synchronized void warn(String sentence) {
        status.printAbove("warning: " + sentence);
    }

    private void report() {
        double now = clock.getAsDouble();
        if (quiet || now < nextSeconds || done >= total) {
            return;
        }
        double left = left(now);
        advise(now < WARM_SECONDS ? 0 : left);
        if (now >= nextLineSeconds) {
            nextLineSeconds = now + Math.min(now, MAX_LINE_SECONDS);
            printLines(now, left);
        }
        if (status.isTerminal()) {
            status.show(bar() + " " + done + "/" + total + details(left, underway.brief(now)));
        }
        nextSeconds = status.isTerminal() ? now + BAR_SECONDS : nextLineSeconds;
    }

    private void printLines(double now, double left) {
        if (!status.isTerminal()) {
            say(done + " of " + total + (total == 1 ? " cell after " : " cells after ") + Stopwatch.text(now)
                    + details(left, underway.text(now)));
        }
        List<String> lines = values.lines();
        if (now >= WARM_SECONDS && now + left > PROVISIONAL_SECONDS && !lines.equals(shownValues)) {
            lines.forEach(this::say);
            shownValues = lines;
        }
    }

    private static String details(double left, String cells) {
        String time = left < 120 || left >= 3570 ? Stopwatch.text(left) : Math.round(left / 60) + " min";
        return (Double.isNaN(left) ? "" : ", about " + time + " left") + (cells.isEmpty() ? "" : "; " + cells);
    }

    /** The bar never moves back, although a cell that has just ended counts neither as running nor as finished. */
    private String bar() {
        filled = Math.min(BAR_WIDTH, Math.max(filled, (int) (BAR_WIDTH * (done + timeLeft.parts()) / total)));
        return "[" + "=".repeat(filled) + " ".repeat(BAR_WIDTH - filled) + "]";
    }

    /**
     * Estimates the remaining seconds of the run. If the run times of individual cells are not known, the estimate is
     * extrapolated from the number of finished cells.
     */
    private double left(double now) {
        double seconds = timeLeft.seconds(now);
        return Double.isNaN(seconds) && done > 0 ? now / done * (total - done) : seconds;
    }

    @Override
    public synchronized void close() {
        nextSeconds = Double.POSITIVE_INFINITY;
        status.show("");
    }
}
