package egoist.sim.cli;

import egoist.cli.CompletionCommand;
import egoist.cli.ExitCodes;
import egoist.cli.ExplainCommand;
import egoist.cli.ManCommand;
import egoist.cli.Program;
import egoist.cli.Version;
import egoist.protocol.annotation.Internal;
import egoist.sim.run.Engine;
import egoist.sim.scenario.ScenarioCodes;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.IFactory;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The entry point of {@code egoist sim} and the parent of its subcommands. */
@Command(
        name = "egoist sim",
        description = "Compares wiring policies in a simulated network.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            RunCommand.class,
            ValidateCommand.class,
            DataCommand.class,
            InitCommand.class,
            ReportCommand.class,
            PlotCommand.class,
            CompareCommand.class,
            TraceCommand.class,
            ListCommand.class,
            SchemaCommand.class,
            ConfigCommand.class,
            ExplainCommand.class,
            RecordCommand.class,
            MeasureCommand.class,
            ReplayCommand.class,
            MergeCommand.class,
            VerifyCommand.class,
            CheckCommand.class,
            DebugCommand.class,
            AllowCommand.class,
            CompletionCommand.class,
            ManCommand.class,
            HelpCommand.class
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  egoist sim run scenarios/quickstart.yaml",
            "  egoist sim run scenarios/quickstart.yaml --set peers=30 --set k=2,4 -j 1",
            "  egoist sim list policies"
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:done",
            "1:a bug in Egoist",
            "2:the command line, the scenario or its data cannot be used",
            "3:a check failed",
            "4:some cells failed; the results of the others are written",
            "130:interrupted; finished results are written"
        })
public final class SimCli implements Runnable {
    private static final String INTRODUCTION = """
        egoist sim compares wiring policies on the same simulated networks, with paired statistics.

          egoist sim run FILE        runs a scenario; prints a table, writes results and a report
          egoist sim list policies   lists the policies; also metrics, models, scenarios
          egoist sim init FILE       writes a commented scenario to start from

        Try:   egoist sim run scenarios/quickstart.yaml --set peers=30 --set k=2,4
        Help:  egoist sim --help, egoist sim run --help\
        """;

    @Spec
    private CommandSpec spec;

    /** Runs the command and exits with its code. */
    public static void main(String[] args) {
        // No command opens a window, but to draw a picture Java would connect to the X server that DISPLAY names.
        System.setProperty("java.awt.headless", "true");
        System.exit(Program.exitCode(commandLineFor(null, args).execute(args), ExitCodes.USAGE));
    }

    /** Creates the command line parser with all subcommands. */
    public static CommandLine commandLine() {
        return commandLine(null);
    }

    /**
     * Creates the command line parser with a given engine.
     *
     * @param engine runs the cells of {@code run}; null for the engine that the options select
     * @hidden
     */
    @Internal
    public static CommandLine commandLine(@Nullable Engine engine) {
        return commandLineFor(engine);
    }

    /** Creates a parser that need only understand the given arguments, or the whole parser if there are none. */
    static CommandLine commandLineFor(@Nullable Engine engine, String... arguments) {
        IFactory usual = CommandLine.defaultFactory();
        IFactory factory = new IFactory() {
            @Override
            public <K> K create(Class<K> type) throws Exception {
                if (type == ExplainCommand.class) {
                    return type.cast(new ExplainCommand(ScenarioCodes.all()));
                }
                return type == RunCommand.class ? type.cast(new RunCommand(engine)) : usual.create(type);
            }
        };
        CommandLine commandLine = Program.forArguments(
                new SimCli(),
                factory,
                "egoist " + Version.text() + " (commit " + Version.commit() + ", Java "
                        + Runtime.version().feature() + ")",
                arguments);
        Optional.ofNullable(commandLine.getSubcommands().get("help"))
                .map(help -> help.getCommandSpec().usageMessage())
                .ifPresent(usage -> usage.exitCodeListHeading("%nExit codes:%n")
                        .exitCodeList(Map.of("0", "printed"))
                        .footerHeading("%nExample:%n")
                        .footer("  egoist sim help run"));
        return commandLine;
    }

    @Override
    public void run() {
        spec.commandLine().getOut().println(INTRODUCTION);
        spec.commandLine().getOut().flush();
    }
}
