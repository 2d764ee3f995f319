package egoist.sim.run;

import egoist.cli.StatusLine;
import egoist.io.DurationText;
import egoist.sim.experiment.Simulation;
import egoist.sim.experiment.SimulationResult;
import egoist.sim.game.GameProgress;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Shows the progress of an experiment on standard error. A terminal gets a progress bar with the remaining time, while
 * a file or pipe gets lines at growing intervals. Both have one share of the whole run, which never falls.
 * Quiet mode shows no progress. A long experiment also prints each policy's results so far
 * ({@link ProvisionalValues}). Thread-safe.
 */
final class Progress implements AutoCloseable {
    private static final double BAR_SECONDS = 0.5;
    private static final int BAR_WIDTH = 10;

    /** The time of the first line. The interval to the next is as long as the run so far, up to a limit. */
    private static final double FIRST_LINE_SECONDS = 15;

    private static final double MAX_LINE_SECONDS = 300;

    /** Estimates are too high before this time, because the code is still being compiled. */
    private static final double WARM_SECONDS = 30;

    /** About the time that the summaries and the report of a small study take after its last simulation. */
    private static final double WRITING_SECONDS = 2;

    /** A shorter run shows no provisional values. */
    private static final double PROVISIONAL_SECONDS = 60;

    private final StatusLine status;
    private final int total;
    private final boolean quiet;
    private final DoubleSupplier clock;
    private final TimeLeft timeLeft;
    private final ProvisionalValues values;
    private double nextSeconds;
    private double nextLineSeconds = FIRST_LINE_SECONDS;
    private List<String> shownValues = List.of();
    private int done;
    private int percent;

    /** Gives advice on shortening the run, given the seconds left; null once the run's length has been announced. */
    private @Nullable DoubleFunction<Optional<String>> advice;

    /**
     * Creates the display with no simulation done.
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

    /** Prints the run's length and advice on shortening it once, as soon as the run is expected to be long. */
    synchronized void adviseIfLong(double expectedSeconds, DoubleFunction<Optional<String>> shortcuts) {
        advice = quiet ? null : shortcuts;
        advise(expectedSeconds);
    }

    private void advise(double secondsLeft) {
        DoubleFunction<Optional<String>> shortcuts = advice;
        if (shortcuts != null && secondsLeft > Shortcuts.LONG_SECONDS) {
            advice = null;
            say("this run will take about " + DurationText.rough(secondsLeft) + ", by a rough first estimate");
            shortcuts.apply(secondsLeft).ifPresent(status::printAbove);
        }
    }

    /** Sets the number of finished simulations. */
    synchronized void done(int simulations) {
        done = simulations;
        report();
    }

    /** Records the result of a simulation. */
    synchronized void finished(SimulationResult run) {
        values.finished(run);
    }

    /** Records the current cost of a running simulation, in the metric's unit. */
    synchronized void measured(Simulation simulation, double cost) {
        values.measured(simulation, cost);
    }

    /** Records the run time of a simulation that ran on another machine. */
    void ranElsewhere(Simulation simulation, double seconds) {
        timeLeft.ran(simulation, seconds);
    }

    /** Records that a simulation has started on this machine. */
    synchronized void began(Simulation simulation) {
        timeLeft.began(simulation, clock.getAsDouble());
        report();
    }

    /** Records that a running simulation has jumped to its checkpoint. */
    void resumed(Simulation simulation) {
        timeLeft.resumed(simulation);
    }

    /** Records that a simulation has finished, stopped or failed. */
    synchronized void ended(Simulation simulation) {
        timeLeft.ended(simulation, clock.getAsDouble());
        values.ended(simulation);
    }

    /** Records the progress of one of a simulation's {@code runs} passes, of which {@code before} have finished. */
    synchronized void simulated(Simulation simulation, long nowMicros, int before, int runs) {
        if (!quiet) {
            timeLeft.simulated(simulation, nowMicros, before, runs, clock.getAsDouble());
            report();
        }
    }

    /** Records the progress of the messages that are simulated after the peers of mode game have chosen their links. */
    synchronized void spread(Simulation simulation, long nowMicros, long durationMicros) {
        if (!quiet) {
            timeLeft.spread(simulation, (double) nowMicros / durationMicros, clock.getAsDouble());
            report();
        }
    }

    /** Records how long a simulation on real nodes has run. */
    synchronized void ranLive(Simulation simulation, long nowMicros, long durationMicros) {
        if (!quiet) {
            timeLeft.at(simulation, (double) nowMicros / durationMicros);
            report();
        }
    }

    /** Records the progress of a simulation in mode game. */
    synchronized void played(Simulation simulation, GameProgress progress) {
        if (!quiet) {
            timeLeft.played(simulation, progress, clock.getAsDouble());
            report();
        }
    }

    /** Prints a message on a separate line, except in quiet mode. */
    synchronized void say(String line) {
        if (!quiet) {
            status.sayAbove(line);
        }
    }

    /** Prints a warning on a separate line, even in quiet mode. */
    synchronized void warn(String sentence) {
        status.sayAbove("warning: " + sentence);
    }

    /** Updates the display if that is due. */
    synchronized void report() {
        double now = clock.getAsDouble();
        if (quiet || now < nextSeconds || done >= total) {
            return;
        }
        double left = timeLeft.expected(now) + WRITING_SECONDS;
        // The share is an estimate, and a simulation that has just ended counts neither as running nor as finished.
        percent = Math.min(99, Math.max(percent, (int) (100 * (done + timeLeft.parts()) / total)));
        advise(now < WARM_SECONDS ? 0 : left);
        if (now >= nextLineSeconds) {
            nextLineSeconds = now + Math.min(now, MAX_LINE_SECONDS);
            printLines(now, left);
        }
        if (status.isTerminal()) {
            status.show((status.isNarrow() ? "" : bar() + " ") + percent + " % done" + details(left));
        }
        nextSeconds = status.isTerminal() ? now + BAR_SECONDS : nextLineSeconds;
    }

    private void printLines(double now, double left) {
        if (!status.isTerminal()) {
            say(percent + " % done after " + DurationText.brief(now) + details(left));
        }
        List<String> lines = values.lines();
        if (now >= WARM_SECONDS && now + left > PROVISIONAL_SECONDS && !lines.equals(shownValues)) {
            lines.forEach(this::say);
            shownValues = lines;
        }
    }

    private String details(double left) {
        return ", about " + DurationText.rough(left) + " left; " + done + " of " + total
                + (total == 1 ? " simulation" : " simulations");
    }

    private String bar() {
        int filled = BAR_WIDTH * percent / 100;
        return "[" + "=".repeat(filled) + " ".repeat(BAR_WIDTH - filled) + "]";
    }

    @Override
    public synchronized void close() {
        nextSeconds = Double.POSITIVE_INFINITY;
        status.show("");
    }
}
