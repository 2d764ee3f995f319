package egoist.sim.cli;

import egoist.cli.Terminal;
import egoist.cli.Version;
import egoist.config.InvalidProgramException;
import egoist.io.DurationText;
import egoist.io.FullHeap;
import egoist.io.Shell;
import egoist.protocol.parameter.RefusalException;
import egoist.sim.assertion.Assertion;
import egoist.sim.data.FileSummary;
import egoist.sim.deploy.NodeDifferences;
import egoist.sim.experiment.Simulation;
import egoist.sim.report.compare.RankingTable;
import egoist.sim.report.figure.Figures;
import egoist.sim.report.html.HtmlReport;
import egoist.sim.report.text.CommaNotes;
import egoist.sim.report.text.GroupNotes;
import egoist.sim.result.Note;
import egoist.sim.run.DryRun;
import egoist.sim.run.RepeatedSeriesNotes;
import egoist.sim.run.RunFolder;
import egoist.sim.run.RunJob;
import egoist.sim.run.RunOutline;
import egoist.sim.run.SlowSettingNotes;
import egoist.sim.run.SweepRun;
import egoist.sim.run.live.LiveNotes;
import egoist.sim.run.live.LivePlan;
import egoist.sim.scenario.Mode;
import egoist.sim.scenario.PeerNotes;
import egoist.sim.scenario.Scenario;
import egoist.sim.scenario.SpeedUp;
import egoist.sim.scenario.Sweep;
import egoist.sim.scenario.Unused;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prints the messages that accompany an experiment on standard error: the number of simulations, warnings, the outcome
 * of each assertion, and the errors of failed simulations.
 */
final class RunMessages {
    private final PrintWriter err;
    private final boolean quiet;
    private final boolean terse;
    private final Set<String> shown = new HashSet<>();
    private boolean liveSideBySide;

    /**
     * Creates the printer.
     *
     * @param quiet whether to print only errors and assertions
     */
    RunMessages(PrintWriter err, boolean quiet) {
        this(err, quiet, false);
    }

    /** @param terse whether to leave out the lines that only describe the run */
    RunMessages(PrintWriter err, boolean quiet, boolean terse) {
        this.err = err;
        this.quiet = quiet;
        this.terse = terse;
    }

    static String simulations(long count) {
        return count + (count == 1 ? " simulation" : " simulations");
    }

    /** Prints a line unless {@code --quiet} was given. */
    void info(String line) {
        if (!quiet) {
            Terminal.say(err, line);
            err.flush();
        }
    }

    /** Records notes that are printed with the ranking, so that {@link #note} does not repeat them. */
    void shown(List<String> notes) {
        shown.addAll(notes);
    }

    /** Prints a note on the results, unless it has been shown or {@code --quiet} was given. */
    void note(String note) {
        if (!shown.contains(note)) {
            info("note: " + note);
        }
    }

    /** Prints caveats about the ranking, even with {@code --quiet}. */
    void caveats(List<String> notes) {
        always(RankingTable.notes(notes, false, Terminal.columns(err)));
    }

    /** Prints the path of the report, which a run has if any simulation has finished. */
    void report(RunFolder folder) {
        if (!quiet && !terse && folder.finished() > 0) {
            always("report: " + folder.directory().resolve(HtmlReport.FILE) + "\n");
        }
    }

    /** Prints lines even with {@code --quiet}. */
    void always(String lines) {
        err.print(lines);
        err.flush();
    }

    /**
     * Prints the opening lines of a run.
     *
     * @param known the number of simulations that are already finished
     * @param earlier whether the folder contains results of an earlier run, and no checkpoint to resume from
     * @param place where the simulations run, such as {@code on 4 threads}
     */
    void introduce(RunJob job, int known, boolean earlier, String place) {
        Sweep sweep = job.sweep();
        Path directory = job.directory();
        int simulations = job.simulations().size();
        Scenario scenario = sweep.base();
        if (terse) {
            sweep.data()
                    .forEach(file -> file.understood()
                            .warnings()
                            .forEach(warning ->
                                    Terminal.say(err, "warning: " + file.file().getFileName() + ": " + warning)));
            notes(sweep).forEach(this::info);
            return;
        }
        info(scenario.name() + ": " + RunOutline.of(job.grid(), job.simulations()));
        if (known > 0) {
            info(
                    simulations == 1
                            ? "the simulation is already finished in " + directory + "; --force runs it again"
                            : known + " of " + simulations + " simulations are already finished in " + directory
                                    + "; --force runs them again");
        } else if (earlier) {
            info("replacing the results of an earlier run in " + directory);
        }
        info("egoist " + Version.text() + " (commit " + Version.commit() + "), seed " + scenario.seed() + ", "
                + simulations(simulations) + " " + place);
        data(sweep).forEach(this::info);
        notes(sweep).forEach(this::info);
    }

    /** Prints the notes on the live simulations that are about to run. */
    void announce(DryRun plan) {
        plan.notes().forEach(this::note);
        LivePlan live = plan.live();
        liveSideBySide = live != null && live.atOnce() > 1;
    }

    /** Returns where nodes would differ from a study that asks for their defaults, and so is meant to predict them. */
    private static List<String> nodeDifferences(Sweep sweep) {
        return sweep.scenarios().values().stream()
                .flatMap(scenario -> NodeDifferences.notes(scenario).stream())
                .distinct()
                .toList();
    }

    /** Returns notes on settings that have no effect, or an effect that the user may not expect. */
    static List<String> notes(Sweep sweep) {
        return Stream.of(
                        CommaNotes.of(sweep.base()),
                        Unused.notes(sweep),
                        nodeDifferences(sweep),
                        SpeedUp.notes(sweep),
                        ofEachMode(sweep)
                                .flatMap(each -> RepeatedSeriesNotes.notes(each).stream())
                                .distinct()
                                .toList(),
                        PeerNotes.of(sweep),
                        sweep.comparisonNotes(),
                        GroupNotes.of(sweep))
                .flatMap(List::stream)
                .map(note -> "note: " + note)
                .toList();
    }

    /** Returns notes on slow policies. A run omits them, because it offers faster choices with their times. */
    static List<String> speedNotes(Sweep sweep) {
        return ofEachMode(sweep)
                .flatMap(each -> SlowSettingNotes.notes(each).stream())
                .distinct()
                .map(note -> "note: " + note)
                .toList();
    }

    /** Returns the scenario without its axes, or with several modes the first scenario of each. */
    private static Stream<Scenario> ofEachMode(Sweep sweep) {
        Map<Mode, Scenario> first = new LinkedHashMap<>();
        first.put(sweep.base().mode(), sweep.base());
        sweep.scenarios().values().forEach(scenario -> first.putIfAbsent(scenario.mode(), scenario));
        return first.values().stream().filter(scenario -> sweep.has(scenario.mode()));
    }

    /** Returns lines that describe how each data file was read, with its warnings. */
    static List<String> data(Sweep sweep) {
        List<String> lines = new ArrayList<>();
        for (FileSummary file : sweep.data()) {
            lines.add(file.line());
            file.understood().warnings().forEach(warning -> lines.add("  warning: " + warning));
        }
        return lines;
    }

    /**
     * Prints the notes on the results. A warning is printed even with {@code --quiet}.
     *
     * @param brief whether to print only the warnings
     */
    void printNotes(RunFolder folder, boolean brief) {
        for (Note note : folder.typedNotes()) {
            if (note.kind().isWarning()) {
                Terminal.say(err, "warning: " + (liveSideBySide ? LiveNotes.sideBySide(note) : note.text()));
                err.flush();
            } else if (!brief) {
                note(note.text());
            }
        }
    }

    /** Prints the simulator's speed, if the user has asked for details or has run the benchmark of that speed. */
    void speed(Sweep sweep, SweepRun run, boolean brief) {
        if ((!brief || sweep.base().floods()) && !run.speed().text().isEmpty()) {
            info(run.speed().text());
        }
    }

    /** Prints the closing summary of a run. */
    void close(Sweep sweep, RunFolder folder, SweepRun run, double seconds, boolean failFast, boolean interrupted) {
        if (terse && run.complete()) {
            info("report: " + folder.directory().resolve(HtmlReport.FILE));
            return;
        }
        int failed = folder.failures().size();
        int total = run.simulations().size();
        String counts = simulations(total) + ": " + folder.finished() + " ok, " + failed + " failed, "
                + (total - folder.finished() - failed) + " skipped";
        String plain = ofEachMode(sweep).map(SlowSettingNotes::plain).collect(Collectors.joining());
        info(counts + " in " + DurationText.brief(seconds) + (plain.isEmpty() ? "" : ", " + plain) + "; results in "
                + folder.directory());
        if (failFast && failed > 0) {
            info("stopped at the first failure (--fail-fast); finished simulations are kept");
        }
        if (interrupted) {
            Terminal.say(
                    err, "egoist sim: interrupted; finished results are written, and the same command resumes the run");
            err.flush();
        }
    }

    /** Prints the outcome of each assertion, even with {@code --quiet}, and returns whether all passed. */
    boolean check(List<Assertion.Outcome> outcomes) {
        boolean all = true;
        for (Assertion.Outcome outcome : outcomes) {
            Terminal.say(err, outcome.toString());
            all &= outcome.holds();
        }
        err.flush();
        return all;
    }

    /** Prints each different error of the user's measures once, with the first simulation that had it. */
    void failedMeasures(List<RunFolder.Failure> failures) {
        Figures.groups(failures, failure -> String.valueOf(failure.cause().getMessage()))
                .forEach((message, simulations) -> always("egoist sim: a measure failed in "
                        + simulations.get(0).simulation()
                        + (simulations.size() > 1 ? " and " + (simulations.size() - 1) + " more simulations" : "")
                        + ": " + message + "\n"));
    }

    /**
     * Prints the failed simulations. A refusal gets one message; any other failure is a bug and gets a stack trace.
     *
     * @param command gives the command that runs a simulation, without the options that select the simulation and its
     *     folder
     * @return whether there was a bug
     */
    boolean failures(RunFolder folder, Function<Simulation, String> command) {
        boolean bug = false;
        Map<String, Integer> again = new LinkedHashMap<>();
        for (RunFolder.Failure failure : folder.failures()) {
            // A user's program tends to fail in the same way in every simulation of a scenario, so print each error
            // message only once.
            if ((failure.cause() instanceof InvalidProgramException || FullHeap.caused(failure.cause()))
                    && again.merge(String.valueOf(failure.cause().getMessage()), 1, Integer::sum) > 1) {
                continue;
            }
            boolean refusal = RefusalException.isRefusal(failure.cause());
            bug |= !refusal;
            err.println("egoist sim: " + failure.simulation() + " failed: "
                    + failure.cause().getMessage());
            if (!refusal) {
                failure.cause().printStackTrace(err);
            }
            err.println("  alone: " + command.apply(failure.simulation()) + " --only "
                    + Shell.word(failure.simulation().condition()) + " --out "
                    + Shell.word(folder.directory() + ".alone"));
        }
        again.forEach((message, times) -> {
            if (times > 1) {
                err.println("egoist sim: " + (times - 1) + " more failed in the same way: "
                        + message.lines().findFirst().orElse(""));
            }
        });
        if (folder.finished() > 0 && folder.failures().stream().anyMatch(each -> FullHeap.caused(each.cause()))) {
            err.println("egoist sim: finished simulations are kept, and the same command resumes the run");
        }
        err.flush();
        return bug;
    }
}
