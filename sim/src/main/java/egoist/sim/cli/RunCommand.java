package egoist.sim.cli;

import egoist.cli.ExitCodes;
import egoist.cli.Terminal;
import egoist.cli.UserError;
import egoist.io.Shell;
import egoist.program.ScriptProgram;
import egoist.protocol.parameter.Durations;
import egoist.protocol.parameter.RefusalException;
import egoist.sim.experiment.Grid;
import egoist.sim.experiment.estimate.HistorySize;
import egoist.sim.program.KeptProgram;
import egoist.sim.program.OwnPrograms;
import egoist.sim.realtime.Host;
import egoist.sim.report.Summary;
import egoist.sim.report.compare.Assertions;
import egoist.sim.report.results.FolderNames;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.run.DryRun;
import egoist.sim.run.Engine;
import egoist.sim.run.Interruption;
import egoist.sim.run.Manifest;
import egoist.sim.run.RunFolder;
import egoist.sim.run.RunJob;
import egoist.sim.run.Stopwatch;
import egoist.sim.run.SweepRun;
import egoist.sim.run.live.LivePlan;
import egoist.sim.scenario.Mode;
import egoist.sim.scenario.Sweep;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code egoist sim run}: runs the experiment that a scenario file describes, prints a summary table and writes a
 * result folder.
 */
@Command(
        name = "run",
        description =
                "Runs a scenario and compares its policies on the same networks. A simulation is one policy with one k, n,"
                        + " metric and seed; simulations that an earlier run finished in the same folder are reused.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  # Run a shipped scenario, with other values of k.",
            "  egoist sim run quickstart --set k=2,4",
            "  # Use your own delays.",
            "  egoist sim run planetlab --set network.latency.file=rtt.csv.gz",
            "  # See how long a study will take.",
            "  egoist sim run quickstart --dry-run",
            "  # Run some simulations, and print their table as Markdown.",
            "  egoist sim run quickstart --only policy=best-response,k=5 --format markdown",
            "  # Divide the simulations among machines, by hand or with Spark.",
            "  egoist sim run quickstart --shard 3/16 --out part-3",
            "  egoist sim run quickstart --engine spark --master spark://host:7077",
            "  # Spread live peers over several hosts.",
            "  egoist sim run sockets --hosts hosts.txt --place 0 --key-file run.key"
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:done",
            "1:a bug in Egoist",
            "2:the scenario or its data cannot be used, or the results cannot be written",
            "3:an assertion of the scenario failed",
            "4:some simulations or measures failed; the other results are written",
            "130:interrupted; finished results are written"
        })
final class RunCommand implements Callable<Integer> {
    @Mixin
    private ScenarioArguments arguments = new ScenarioArguments();

    @Mixin
    private SimulationArguments choice = new SimulationArguments();

    @Mixin
    private EngineArguments engines = new EngineArguments();

    @Mixin
    private SparkArguments sparks = new SparkArguments();

    @Mixin
    private HostArguments hosts = new HostArguments();

    @Mixin
    private ProgramArguments programs = new ProgramArguments();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "folder for the results, created if needed; default results/NAME, where NAME is the"
                    + " scenario's name")
    private @Nullable Path out;

    @Option(
            names = "--dry-run",
            description =
                    "list the simulations, the time and memory they need, and how many real nodes fit, without running or writing anything")
    private boolean dryRun;

    @Option(names = "--force", description = "run finished simulations again")
    private boolean force;

    @Option(
            names = "--fail-fast",
            description = "stop at the first simulation that fails, instead of running the others")
    private boolean failFast;

    @Option(
            names = "--checkpoint-every",
            paramLabel = "TIME",
            defaultValue = "5m",
            description = "real time between checkpoints of a running simulation; after a crash, the same command"
                    + " resumes from the last one; 0s for never; default ${DEFAULT-VALUE}")
    private String checkpointEvery = "5m";

    @Option(
            names = {"-q", "--quiet"},
            description = "print only results, their notes and errors, no progress or closing summary")
    private boolean quiet;

    @Mixin
    private FormatArgument output = new FormatArgument();

    @Mixin
    private DetailsArgument details = new DetailsArgument();

    @Spec
    private CommandSpec spec;

    private final @Nullable Engine given;
    private final long heapBytes;
    private boolean terse;

    /**
     * Creates the command.
     *
     * @param given the engine to use, or null for the one that the options select
     */
    RunCommand(@Nullable Engine given) {
        this(given, Runtime.getRuntime().maxMemory());
    }

    /**
     * Creates the command with a given heap limit.
     *
     * @param heapBytes the maximum heap size; runs that need more are rejected
     */
    RunCommand(@Nullable Engine given, long heapBytes) {
        this.given = given;
        this.heapBytes = heapBytes;
    }

    /** Limits the default output to the warnings and the short ranking, as {@code what-if} prints them. */
    RunCommand terse() {
        terse = true;
        return this;
    }

    @Override
    public Integer call() {
        SparkLaunch spark = given == null ? sparks.spark(engines.given()) : null;
        List<Host> listed = hosts.hosts();
        if (spark != null && !listed.isEmpty()) {
            throw new UserError("--hosts spreads live simulations, which cannot run on Spark; remove --engine");
        } else if (spark != null) {
            return spark.run(spec.root().commandLine().getParseResult().originalArgs());
        }
        Engine engine = given == null ? engines.engine() : given;
        OwnPrograms own = dryRun ? programs.programs().leavingOthers() : programs.programs();
        Sweep sweep = arguments.readSweep(own, spec.commandLine().getErr());
        if (sweep == null) {
            return ExitCodes.USAGE;
        }
        own.notes().forEach(line -> Terminal.say(spec.commandLine().getErr(), "note: " + line));
        if (dryRun || sweep.comparison().isEmpty()) {
            ScriptProgram.warnings(own.opened().stream().map(KeptProgram::facts))
                    .forEach(line -> Terminal.say(spec.commandLine().getErr(), "warning: " + line));
        }
        Path directory = out == null
                ? FolderNames.defaultFolder(Path.of("results"), sweep.base().name())
                : out;
        try {
            RunJob job = RunJob.of(sweep, choice.spec(arguments, sweep), directory, own);
            if (listed.isEmpty()) {
                return prepare(job, engine);
            }
            RunOnHosts onHosts = new RunOnHosts(hosts, listed, arguments, engine.atOnce(), force, this::prepare);
            return onHosts.run(job, dryRun, spec.commandLine(), quiet);
        } catch (IOException | UncheckedIOException e) {
            throw new UserError(
                    "cannot write results to " + directory + ": " + RunFolder.reason(e)
                            + "; finished simulations are kept, and the same command resumes the run",
                    e);
        }
    }

    /** Runs the simulations of the scenario, or only lists them if {@code --dry-run} is given. */
    private int prepare(RunJob job, Engine engine) throws IOException {
        if (!engine.isLocal()
                && job.simulations().stream()
                        .anyMatch(simulation -> job.grid().scenario(simulation).mode() == Mode.LIVE)) {
            throw new UserError(
                    "mode live needs this machine's clock and sockets to itself, so it cannot run on Spark; run the other"
                            + " modes there with --only " + Shell.word("mode != live")
                            + ", then repeat the command without --engine and --only");
        }
        DryRun before = DryRun.of(
                job.grid(),
                job.simulations(),
                job.keys(),
                job.directory(),
                force,
                engine,
                given == null ? heapBytes : given.heapBytes());
        HistorySize.warning(job.grid(), before.left())
                .ifPresent(line -> Terminal.say(spec.commandLine().getErr(), "warning: " + line));
        spec.commandLine().getErr().flush();
        if (dryRun) {
            int columns = Terminal.columns(spec.commandLine().getOut());
            spec.commandLine()
                    .getOut()
                    .print(Terminal.fitted(before.text(job.directory()), columns, "simulations  ".length()));
            before.advice(job.asked(), job.grid(), columns)
                    .ifPresent(spec.commandLine().getOut()::println);
            spec.commandLine().getOut().flush();
            return ExitCodes.OK;
        }
        before.check();
        RunMessages messages = new RunMessages(spec.commandLine().getErr(), quiet, terse && details.isBrief());
        boolean earlier = Files.exists(job.directory().resolve(Manifest.FILE));
        String kept = RunFolder.keptByAnotherBuild(job.directory(), job.keys());
        try (RunFolder folder = RunFolder.open(job.directory(), job.asked(), job.sweep(), job.keys())) {
            folder.lockWarning().ifPresent(line -> messages.always("warning: " + line + "\n"));
            if (force) {
                job.forget(folder.store());
            }
            folder.keep(job.programs().opened());
            job.programs().keepOutputIn(job.directory());
            engine.carry(job.programs().opened());
            folder.ranOn(engine.place());
            boolean resumes = job.simulations().stream()
                    .map(job.keys()::key)
                    .map(folder.store()::checkpoint)
                    .anyMatch(Files::exists);
            messages.introduce(job, folder.known(job.simulations()), earlier && !resumes, engine.place());
            messages.announce(before);
            engine.prepare(job, folder.store(), messages::info);
            if (!kept.isEmpty()) {
                messages.info(kept);
            }
            return run(job, folder, engine, messages);
        }
    }

    private double checkpointSeconds() {
        try {
            return Durations.micros(checkpointEvery) / 1e6;
        } catch (RefusalException e) {
            throw new UserError("--checkpoint-every: " + e.getMessage(), e);
        }
    }

    private int run(RunJob job, RunFolder folder, Engine engine, RunMessages messages) throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        SweepRun run = new SweepRun(
                job.asked(),
                job.grid(),
                job.keys(),
                folder,
                engine,
                spec.commandLine().getErr(),
                quiet,
                failFast,
                checkpointSeconds());
        Interruption interruption = Interruption.stops(engine);
        try {
            Stopwatch watch = new Stopwatch();
            run.run(interruption);
            boolean interrupted = interruption.happened();
            List<Summary.Row> rows = run.rows();
            folder.finish(run.reference(), rows, watch.seconds(), interrupted);
            // The summary of the run comes first, so that a terminal ends with the ranking.
            messages.speed(job.sweep(), run, details.isBrief());
            messages.close(job.sweep(), folder, run, watch.seconds(), failFast, interrupted);
            String verdict = details.print(
                    folder, run.reference(), job.asked().policyNotes(job.sweep()), output.format(), out, messages);
            messages.printNotes(folder, details.isBrief());
            boolean holds = messages.check(Assertions.check(job.sweep().base(), new ResultFolder(job.directory())));
            messages.report(folder);
            out.print(verdict);
            out.flush();
            int outcome = interrupted ? ExitCodes.INTERRUPTED : outcome(job.grid(), folder, run.complete(), messages);
            return outcome == ExitCodes.OK && !holds ? SimExitCodes.FAILED : outcome;
        } finally {
            interruption.allowExit();
        }
    }

    private int outcome(Grid grid, RunFolder folder, boolean all, RunMessages messages) {
        messages.failedMeasures(folder.failedMeasures());
        if (folder.failures().isEmpty()) {
            if (!all) {
                throw new IllegalStateException("simulations were neither run nor failed");
            }
            if (!folder.failedMeasures().isEmpty()) {
                messages.info(
                        "the logs of events that measures read are kept, so the same command repeats only the measures");
                return SimExitCodes.PARTIAL;
            }
            return folder.lacksAskedMeasure() ? ExitCodes.USAGE : ExitCodes.OK;
        }
        String command = arguments.command() + programs.options();
        // --hosts is refused without a live simulation.
        boolean bug = messages.failures(
                folder, simulation -> command + (LivePlan.isLive(grid, simulation) ? hosts.options() : ""));
        return folder.finished() > 0 ? SimExitCodes.PARTIAL : bug ? ExitCodes.ERROR : ExitCodes.USAGE;
    }
}
