package egoist.sim.cli;

import egoist.cli.ExitCodes;
import egoist.cli.Terminal;
import egoist.cli.UserError;
import egoist.protocol.parameter.Percentages;
import egoist.sim.report.compare.BriefNotes;
import egoist.sim.report.compare.ComparisonResult;
import egoist.sim.report.compare.Difference;
import egoist.sim.report.compare.ExtraColumns;
import egoist.sim.report.compare.FolderComparisons;
import egoist.sim.report.compare.RankingTable;
import egoist.sim.report.results.FolderModes;
import egoist.sim.report.results.InvalidResultsException;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.text.ChangeLists;
import egoist.sim.report.text.ComparisonTable;
import egoist.sim.report.text.ResultTable;
import egoist.sim.report.whatif.AdviceText;
import egoist.sim.report.whatif.NoVerdict;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.ResultColumn;
import egoist.sim.run.RunFolder;
import egoist.sim.run.RunSnapshot;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/**
 * {@code egoist sim compare}: tests whether results differ with statistical significance. It compares either two
 * experiments, or the policies or the values of a varied setting within one experiment.
 */
@Command(
        name = "compare",
        description =
                "Compares run B with run A, or the policies or the values of another axis of one run. What the options leave open"
                        + " comes from the key 'compare' of the run's scenario. Uses t-tests paired by seed with Holm's correction.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  egoist sim compare results/study",
            "  egoist sim compare results/study --by stretch:p95",
            "  egoist sim compare results/before results/after",
            "  egoist sim compare results/rivals --against best-response",
            "  egoist sim compare results/rivals --against best-response --fail-on better",
            "  egoist sim compare results/rules --against messages.forwarding=gossip --by messages-p90-ms",
            "  egoist sim compare results/modes --against protocol --tolerance 3%%",
            "  egoist sim compare results/adoption --group adopters --against others --figure path-cost",
            "  egoist sim compare results/a results/b --figure links --tolerance 1%%"
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:nothing got worse, or better with --fail-on better",
            "1:a bug in Egoist",
            "2:a folder contains no usable run, the results differ but nothing could be tested, or the verdict depends on"
                    + " whether a tolerance like 5 means 5%% or 500%%",
            "3:something got worse, or better with --fail-on better"
        })
final class CompareCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "DIR_A", description = "folder of the baseline run")
    private Path before = Path.of("");

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "DIR_B",
            description = "folder of the run to judge; omit it to compare within one run")
    private @Nullable Path after;

    @Mixin
    private ComparisonArguments asked = new ComparisonArguments();

    @Option(
            names = "--ranking",
            description =
                    "print a row for each compared value, with its mean and verdict, instead of a row for each difference")
    private boolean ranking;

    @Option(
            names = "--level",
            converter = FractionConverter.class,
            paramLabel = "P",
            defaultValue = "0.05",
            description = "significance level: a difference counts only if its corrected p-value is below this; default"
                    + " ${DEFAULT-VALUE}")
    private double level;

    @Option(
            names = "--tolerance",
            converter = Tolerance.Converter.class,
            paramLabel = "SHARE",
            defaultValue = "0",
            description = "a difference counts only if it exceeds this share of A's mean, like 1%% or 0.01; default"
                    + " ${DEFAULT-VALUE}")
    private Tolerance tolerance = Tolerance.NONE;

    @Option(
            names = "--fail-on",
            paramLabel = "OUTCOME",
            defaultValue = "worse",
            description = "the outcome that gives exit code 3: ${COMPLETION-CANDIDATES}; default ${DEFAULT-VALUE}. With"
                    + " --against YOURS, better tests whether another policy with k links beats yours")
    private Outcome failOn = Outcome.WORSE;

    @Mixin
    private FormatArgument output = new FormatArgument();

    @Option(names = "--details", description = "also print the legend and all notes")
    private boolean details;

    @Spec
    private CommandSpec spec;

    /** Reads a number or a percentage. */
    static final class FractionConverter implements ITypeConverter<Double> {
        @Override
        public Double convert(String text) {
            try {
                return Percentages.matches(text) ? Percentages.fraction(text) : Double.parseDouble(text);
            } catch (NumberFormatException e) {
                throw new TypeConversionException("'" + text + "' is not a share like 5% or 0.05");
            }
        }
    }

    @Override
    public Integer call() {
        if (!(level > 0 && level < 1)) {
            throw new UserError("--level must be between 0 and 1, like 5% or 0.05, not " + level);
        }
        try (RunSnapshot snapshot = new RunSnapshot()) {
            PrintWriter err = spec.commandLine().getErr();
            ResultFolder first = snapshot.of(before, err);
            boolean differences = asksForDifferences(first);
            return compare(first, after == null ? null : snapshot.of(after, err), differences);
        } catch (IOException e) {
            throw new UserError("cannot collect the simulations of an unfinished run: " + RunFolder.reason(e), e);
        } catch (InvalidResultsException e) {
            throw new UserError(String.valueOf(e.getMessage()), e);
        }
    }

    private int compare(ResultFolder first, @Nullable ResultFolder second, boolean differences) {
        ComparisonResult result = result(first, second, differences, tolerance.share());
        if (differences
                && result.settings().stream()
                        .allMatch(setting -> setting.entries().size() < 2)) {
            throw new UserError(
                    "the runs have no policy, k, n, metric and seed in common with a value of " + result.outcome());
        }
        if (tolerance.isAmbiguous()) {
            checkOtherReading(result, result(first, second, differences, tolerance.asPerCent()));
        }
        // The recommendation for a real overlay belongs to the stored comparison, without a tolerance.
        boolean stored = second == null && !asked.given() && !ranking && tolerance.share() == 0;
        Optional<AdviceText> advice = stored ? AdviceText.of(first) : Optional.empty();
        ChangeLists changes = stored ? new ChangeLists(first) : ChangeLists.NONE;
        if (advice.isPresent()) {
            printWithVerdict(result, advice.get(), changes);
        } else {
            print(result, differences);
            printChanges(changes);
        }
        NoVerdict.of(first).filter(why -> stored).ifPresent(this::say);
        if (!isGate()) {
            return ExitCodes.OK;
        }
        if (fails(result)) {
            if (second == null && !hasFailOn()) {
                say(
                        "note: the exit code is 3, because a value is worse than the one named by --against, or cannot win");
            }
            return SimExitCodes.FAILED;
        }
        checkTested(result);
        if (second != null
                && !asked.given()
                && FolderComparisons.storedComparison(second).isEmpty()
                && FolderComparisons.hint(first).isPresent()) {
            say("note: only " + result.outcome() + " was compared; name another measure with --by");
        }
        return ExitCodes.OK;
    }

    /** Without a reference, the tests are against the best, so a worse row is no failure. */
    private boolean isGate() {
        return after != null || asked.against != null || hasFailOn();
    }

    private boolean hasFailOn() {
        return spec.commandLine().getParseResult().hasMatchedOption("--fail-on");
    }

    private boolean fails(ComparisonResult result) {
        return !result.comparison().against().isEmpty()
                && (failOn == Outcome.WORSE ? result.hasWorse() : result.hasBetter());
    }

    /**
     * Scripts may give a tolerance without a percent sign, so it is refused only if the verdict depends on its meaning.
     */
    private void checkOtherReading(ComparisonResult asShare, ComparisonResult asPerCent) {
        Function<ComparisonResult, Object> verdict = result -> isGate()
                ? fails(result)
                : result.entries().map(ComparisonResult.Entry::verdict).toList();
        if (!verdict.apply(asShare).equals(verdict.apply(asPerCent))) {
            throw new UserError(
                    "--tolerance is ambiguous, and the verdict depends on it; write " + tolerance.readings());
        }
        say("warning: --tolerance is ambiguous; write " + tolerance.readings());
    }

    /** Refuses to pass results that differ, unless at least one row was tested. */
    private void checkTested(ComparisonResult result) {
        List<Difference> rows = result.entries()
                .map(ComparisonResult.Entry::change)
                .filter(Objects::nonNull)
                .toList();
        if (result.comparison().against().isEmpty() || rows.isEmpty()) {
            throw new UserError(
                    "nothing was tested: that needs a reference (--against, or run A) and another value that both have "
                            + result.outcome() + " in every seed, not cut off by a deadline or the end of the run");
        }
        List<Difference> untested =
                rows.stream().filter(row -> Double.isNaN(row.pValue())).toList();
        List<Difference> differing =
                untested.stream().filter(row -> row.difference().mean() != 0).toList();
        if (differing.isEmpty()) {
            return;
        }
        String reason = switch (differing.get(0).verdict()) {
            case OTHER_NETWORK -> "the runs have different networks; give both the same 'seed' and 'network'";
            case CANNOT_DIFFER -> "the compared setting has no effect";
            default -> "one seed allows no test; raise 'seeds'";
        };
        if (untested.size() == rows.size()) {
            throw new UserError("the results differ, but nothing was tested: " + reason);
        }
        say("warning: " + differing.size() + " of " + rows.size() + " rows differ, but were not tested: " + reason);
    }

    private void say(String text) {
        PrintWriter err = spec.commandLine().getErr();
        Terminal.say(err, text);
        err.flush();
    }

    private ComparisonResult result(
            ResultFolder first, @Nullable ResultFolder second, boolean differences, double tolerated) {
        if (second == null) {
            return result(first, differences, tolerated);
        }
        return asked.result(
                FolderComparisons.storedComparison(first).isPresent()
                                || FolderComparisons.storedComparison(second).isEmpty()
                        ? first
                        : second,
                sharedDefault(first, second),
                comparison -> FolderComparisons.between(first, second, comparison, level, tolerated),
                true);
    }

    /**
     * Runs with different default comparisons are compared by cost, so that their order does not decide which result is
     * used.
     */
    private static ComparisonSettings sharedDefault(ResultFolder first, ResultFolder second) {
        ComparisonSettings comparison = FolderComparisons.defaultComparison(first);
        return comparison.equals(FolderComparisons.defaultComparison(second)) ? comparison : ComparisonSettings.DEFAULT;
    }

    private ComparisonResult result(ResultFolder run, boolean differences, double tolerated) {
        if (!asked.given() && FolderComparisons.storedComparison(run).isEmpty()) {
            return FolderComparisons.byDefault(run, level, tolerated)
                    .orElseThrow(() -> new UserError("in " + before
                            + (run.summary().isEmpty()
                                    ? ", no simulation has finished; repeat the command that made it"
                                    : ", there is no value of cost; name a measure with --by")));
        }
        return asked.result(
                run,
                FolderComparisons.defaultComparison(run),
                comparison -> differences && !ranking
                        ? FolderComparisons.ofDifferences(run, comparison, level, tolerated)
                        : FolderComparisons.of(run, comparison, level, tolerated),
                differences);
    }

    /**
     * Returns whether to print a table of differences instead of a ranking. That is so for two runs, and if
     * {@code --against} names only a policy, mode or group.
     */
    private boolean asksForDifferences(ResultFolder run) {
        String against = asked.against;
        boolean hasComparison = asked.among != null
                || asked.where != null
                || FolderComparisons.storedComparison(run).isPresent();
        if (after != null && (against != null || asked.among != null)) {
            throw new UserError("give two folders, or one folder and --against POLICY or --among AXIS");
        }
        if (against == null || asked.among != null || asked.where != null) {
            return after != null;
        }
        List<String> axes = ComparisonArguments.axesWith(run, against);
        if (axes.equals(List.of(ComparisonSettings.GROUP)) && run.groups().contains(against)) {
            if (asked.group == null && !hasComparison) {
                throw new UserError("'" + against + "' is a group; add --group to name the group to compare with it");
            }
            return asked.group != null;
        }
        return axes.contains(ComparisonSettings.POLICY)
                || FolderModes.swept(run).contains(against);
    }

    private void print(ComparisonResult result, boolean differences) {
        ResultTable.Format format = output.format();
        boolean forPeople = format == ResultTable.Format.TABLE || format == ResultTable.Format.MARKDOWN;
        RankingTable table = new RankingTable(result);
        PrintWriter out = spec.commandLine().getOut();
        if (forPeople && (ranking || !differences)) {
            out.print(table.print(format == ResultTable.Format.MARKDOWN, true, details, Terminal.columns(out)));
        } else if (ranking && format == ResultTable.Format.CSV) {
            out.print(table.data().csv());
        } else {
            out.print(ComparisonTable.of(
                    result, names(result.comparison()), format, !differences, details, Terminal.columns(out)));
        }
        PrintWriter err = spec.commandLine().getErr();
        if (result.tolerance() > 0) {
            Terminal.say(
                    forPeople ? out : err,
                    (format == ResultTable.Format.MARKDOWN ? "\n" : "") + "tolerance: differences of up to "
                            + Percentages.text(result.tolerance()) + " do not count");
        }
        out.flush();
        err.print(forPeople ? "" : table.notes(details, Terminal.columns(err)));
        int alone = result.changes().onlyA().size() + result.changes().onlyB().size();
        if (after != null && alone > 0 && (ranking || format == ResultTable.Format.CSV)) {
            Terminal.say(
                    err, "note: " + alone + " rows were not tested, because only one of the runs has their values");
        }
        if (differences
                && result.entries()
                        .anyMatch(entry -> !entry.treatment().widerIsBetter()
                                && entry.candidate().mean(ExtraColumns.NO_PATH) > 0)) {
            Terminal.say(
                    err,
                    "note: the cost includes a penalty for pairs without a path; --by path-cost and --by unreachable-share compare the two parts separately");
        }
        if (differences && result.comparison().by().equals(ResultColumn.BITS.name())) {
            Terminal.say(
                    err,
                    "note: every policy runs inside Egoist's protocol, so its traffic includes link state and pings that other systems do not send");
        }
        err.flush();
    }

    /** Prints the ranking and the recommendation for a real overlay. */
    private void printWithVerdict(ComparisonResult result, AdviceText advice, ChangeLists changes) {
        PrintWriter out = spec.commandLine().getOut();
        int columns = RankingTable.orUsual(Terminal.columns(out));
        ResultTable.Format format = output.format();
        if (format == ResultTable.Format.JSON) {
            Map<String, Object> fields = new TreeMap<>(changes.json());
            fields.put(AdviceText.FIELD, advice.json());
            out.print(ComparisonTable.json(result, fields));
        } else if (format == ResultTable.Format.TABLE && !details) {
            out.print(new RankingTable(result).brief(true, columns)
                    + BriefNotes.ofNeverHidden(result.limits(), columns)
                    + changes.text(columns) + "\n" + advice.closing(columns));
        } else {
            print(result, false);
            printChanges(changes);
            if (format != ResultTable.Format.CSV) {
                out.print(format == ResultTable.Format.MARKDOWN ? advice.markdown() : "\n" + advice.closing(columns));
            }
        }
        out.flush();
    }

    private void printChanges(ChangeLists changes) {
        PrintWriter out = spec.commandLine().getOut();
        out.print(
                switch (output.format()) {
                    case TABLE -> changes.text(Terminal.columns(out));
                    case MARKDOWN -> changes.markdown();
                    case CSV, JSON -> "";
                });
        out.flush();
    }

    private ComparisonTable.Names names(ComparisonSettings comparison) {
        if (after == null) {
            return new ComparisonTable.Names(
                    comparison.against(),
                    comparison.among().equals(ComparisonSettings.GROUP) ? comparison.group() : "other");
        }
        ComparisonTable.Names names = ComparisonTable.Names.of(before, after);
        return new ComparisonTable.Names(
                names.a(),
                names.b(),
                Stream.of(before, after).map(ResultFolder::new).anyMatch(FolderModes::isRecording));
    }

    /** The outcome of a comparison that makes the command exit with a failure. */
    enum Outcome {
        WORSE,
        BETTER;

        /** Returns this option value as it is written on the command line. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
