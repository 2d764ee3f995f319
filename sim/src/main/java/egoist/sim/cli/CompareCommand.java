package egoist.sim.cli;

import egoist.cli.ExitCodes;
import egoist.cli.UserError;
import egoist.sim.report.compare.Comparison;
import egoist.sim.report.compare.ComparisonTable;
import egoist.sim.report.results.InvalidResultsException;
import egoist.sim.report.results.MeasuredFigure;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.results.internal.FolderModes;
import egoist.sim.result.ResultColumn;
import egoist.sim.result.internal.GroupColumns;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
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

/** {@code egoist sim compare}: tests whether results differ significantly between two runs or two policies. */
@Command(
        name = "compare",
        description = "Compares run B with run A, or the policies of one run with one of them. Reports better, worse or"
                + " no difference, using t-tests paired by seed with Holm's correction.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  egoist sim compare results/before results/after",
            "  egoist sim compare results/rivals --against best-response",
            "  egoist sim compare results/rivals --against best-response --fail-on better",
            "  egoist sim compare results/modes --against protocol --tolerance 0.03",
            "  egoist sim compare results/adoption --group adopters --against others --figure path-cost",
            "  egoist sim compare results/a results/b --figure links --tolerance 0.01"
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:nothing got worse, or better with --fail-on better",
            "1:a bug in Egoist",
            "2:a folder contains no usable run, or the runs have nothing in common",
            "3:something got worse, or better with --fail-on better"
        })
final class CompareCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "DIR_A", description = "folder of the baseline run")
    private Path before = Path.of("");

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "DIR_B",
            description = "folder of the run to judge; omit it with --against")
    private @Nullable Path after;

    @Option(
            names = "--against",
            paramLabel = "POLICY",
            description =
                    "compare the other policies of DIR_A with this policy, or its other modes with this mode; with --group it may instead"
                            + " name another group, to compare with under each policy")
    private @Nullable String against;

    @Option(
            names = "--group",
            paramLabel = "GROUP",
            description = "compare only the peers of this group, by a figure of groups.csv")
    private @Nullable String group;

    @Option(
            names = "--figure",
            paramLabel = "FIGURE",
            defaultValue = "cost",
            completionCandidates = Figures.class,
            converter = Figures.class,
            description = "what to compare: ${COMPLETION-CANDIDATES}; default ${DEFAULT-VALUE}")
    private ResultColumn quantity = ResultColumn.COST;

    @Option(
            names = "--measure",
            paramLabel = "MEASURE",
            description = "compare a measure from measures.csv instead; its subject follows a colon, like"
                    + " propagation-p90-ms:without-size")
    private @Nullable String measure;

    @Option(
            names = "--more-is-better",
            description = "higher values of --measure are better; by default lower values are")
    private boolean moreIsBetter;

    @Option(
            names = "--level",
            paramLabel = "P",
            defaultValue = "0.05",
            description = "significance level: a difference counts only if its corrected p-value is below this; default"
                    + " ${DEFAULT-VALUE}")
    private double level;

    @Option(
            names = "--tolerance",
            paramLabel = "SHARE",
            defaultValue = "0",
            description = "a difference counts only if it exceeds this share of A's mean: 0.01 is one per cent; default"
                    + " ${DEFAULT-VALUE}")
    private double tolerance;

    @Option(
            names = "--fail-on",
            paramLabel = "OUTCOME",
            defaultValue = "worse",
            description = "the outcome that gives exit code 3: ${COMPLETION-CANDIDATES}; default ${DEFAULT-VALUE}. With"
                    + " --against YOURS, better tests whether another policy with k links beats yours")
    private Outcome failOn = Outcome.WORSE;

    @Mixin
    private FormatArgument output = new FormatArgument();

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        if (!(level > 0 && level < 1)) {
            throw new UserError("--level must be between 0 and 1, not " + level);
        }
        if (!(tolerance >= 0)) {
            throw new UserError("--tolerance must be 0 or more, not " + tolerance);
        }
        if (measure != null) {
            quantity = MeasuredFigure.named(measure, moreIsBetter);
        }
        resolveGroupFigure();
        try {
            Comparison comparison = compared();
            if (comparison.rows().isEmpty()) {
                throw new UserError(
                        "the runs have no policy, k, n, metric and seed in common with a value of " + quantity);
            }
            spec.commandLine().getOut().print(ComparisonTable.of(comparison, names(), output.format()));
            spec.commandLine().getOut().flush();
            printNotes();
            boolean failed = failOn == Outcome.WORSE ? comparison.regressed() : comparison.outdone();
            return failed ? SimExitCodes.FAILED : ExitCodes.OK;
        } catch (InvalidResultsException e) {
            throw new UserError(String.valueOf(e.getMessage()), e);
        }
    }

    /** Makes {@code quantity} a column of {@code groups.csv} if a group is compared, and rejects one otherwise. */
    private void resolveGroupFigure() {
        if (group != null) {
            quantity = GroupColumns.called(quantity.name())
                    .orElseThrow(() -> new UserError(
                            "a group has no figure " + quantity.name() + "; there are " + GroupColumns.names()));
        } else if (measure == null && !ResultColumn.ALL.contains(quantity)) {
            throw new UserError("only a group has the figure " + quantity.name() + "; add --group, or see --measure");
        }
    }

    /**
     * Prints a note if the compared quantity includes something that its name does not show, such as the penalty that
     * a cost includes for pairs of peers without a path.
     */
    private void printNotes() {
        PrintWriter err = spec.commandLine().getErr();
        if (after != null) {
            Comparison.notes(new ResultFolder(before), new ResultFolder(after))
                    .forEach(note -> err.println("note: " + note));
        }
        if (quantity.equals(ResultColumn.COST) && (hasPenalty(before) || (after != null && hasPenalty(after)))) {
            err.println("note: the cost includes a penalty for pairs without a path; --figure path-cost and --figure"
                    + " unreachable-share compare the two parts separately");
        }
        if (quantity.equals(ResultColumn.BITS)) {
            err.println("note: every policy runs inside Egoist's protocol, so its traffic includes link state and pings"
                    + " that other systems do not send");
        }
        err.flush();
    }

    private static boolean hasPenalty(Path folder) {
        return ResultFolder.open(folder).runs().stream()
                .filter(run -> !run.treatment().widerIsBetter())
                .anyMatch(run -> run.value(ResultColumn.PENALTY_SHARE) > 0 || run.value(ResultColumn.UNREACHABLE) > 0);
    }

    private ComparisonTable.Names names() {
        if (after == null) {
            return new ComparisonTable.Names(String.valueOf(against), againstGroup() ? String.valueOf(group) : "other");
        }
        ComparisonTable.Names names = ComparisonTable.Names.of(before, after);
        return new ComparisonTable.Names(
                names.a(),
                names.b(),
                Stream.of(before, after).map(ResultFolder::new).anyMatch(FolderModes::isRecording));
    }

    /** Returns whether {@code --against} names a mode of the run. A policy of the same name takes precedence. */
    private boolean againstMode() {
        ResultFolder run = ResultFolder.open(before);
        return FolderModes.swept(run).contains(String.valueOf(against))
                && run.runs().stream().noneMatch(row -> row.treatment().policy().equals(against));
    }

    /** Returns whether {@code --against} names a group. A policy of the same name takes precedence. */
    private boolean againstGroup() {
        ResultFolder run = ResultFolder.open(before);
        return run.groups().contains(String.valueOf(against))
                && run.runs().stream().noneMatch(row -> row.treatment().policy().equals(against));
    }

    private Comparison compared() {
        ResultFolder first = open(before);
        Path second = after;
        String policy = against;
        if (policy != null && second == null) {
            if (againstGroup()) {
                if (group == null) {
                    throw new UserError(
                            "'" + policy + "' is a group; add --group to name the group to compare with it");
                }
                return Comparison.ofGroups(first.ofGroup(policy), first, quantity, level, tolerance);
            }
            if (againstMode()) {
                return Comparison.ofModes(first, policy, quantity, level, tolerance);
            }
            try {
                return Comparison.within(first, policy, quantity, level, tolerance);
            } catch (IllegalArgumentException e) {
                throw new UserError(String.valueOf(e.getMessage()), e);
            }
        }
        if (second == null || policy != null) {
            throw new UserError("give two folders, or one folder and --against POLICY");
        }
        return Comparison.of(first, open(second), quantity, level, tolerance);
    }

    private ResultFolder open(Path folder) {
        ResultFolder run = ResultFolder.open(folder);
        if (group != null) {
            return run.ofGroup(group);
        }
        return measure == null ? run : MeasuredFigure.open(run, quantity);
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

    /** Lists and parses the values of {@code --figure}. */
    static final class Figures implements Iterable<String>, ITypeConverter<ResultColumn> {
        private final List<ResultColumn> all = Stream.concat(ResultColumn.ALL.stream(), GroupColumns.ALL.stream())
                .filter(ResultColumn::isCompared)
                .distinct()
                .toList();

        @Override
        public Iterator<String> iterator() {
            return all.stream().map(ResultColumn::name).iterator();
        }

        @Override
        public ResultColumn convert(String name) {
            return all.stream()
                    .filter(figure -> figure.isCalled(name))
                    .findFirst()
                    .orElseThrow(() -> new TypeConversionException("there is no figure " + name));
        }
    }
}
