package egoist.sim.cli;

import egoist.cli.UserError;
import egoist.sim.data.DataFile;
import egoist.sim.data.format.OtherTable;
import egoist.sim.data.format.PlacesFormat;
import egoist.sim.deploy.NodeMeasurements;
import egoist.sim.input.DataException;
import egoist.sim.run.RunFolder;
import egoist.sim.run.ShippedScenarios;
import egoist.sim.scenario.file.MemberFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * {@code egoist sim what-if}: measures the delays of a real overlay, and simulates other neighbour selection policies
 * on them. It then recommends either keeping the current policy or deploying a better one.
 */
@Command(
        name = "what-if",
        description =
                "Measures the running overlay, and simulates other policies on its delays. The verdict is either to"
                        + " keep what runs, or the command that deploys a better policy, with its gain. For other software's links, it"
                        + " lists the best new ones. For delays without links, it recommends a policy for a new overlay.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  egoist sim what-if",
            "  egoist sim what-if --set k=6,8",
            "  egoist sim what-if --api 127.0.0.1:61224 --details",
            "  egoist sim what-if delays.csv"
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:done, whatever the verdict is",
            "1:a bug in Egoist",
            "2:no node answers, the files cannot be used, or the results cannot be written",
            "4:some simulations failed, so there is no verdict",
            "130:interrupted"
        })
final class WhatIfCommand implements Callable<Integer> {
    private static final List<String> NODE_OPTIONS = List.of("--api", "--config");

    /** An overlay with partial views is simulated with its own peer, and with policies that can run on that. */
    private static final List<String> WITH_PARTIAL_VIEWS = List.of(
            "--set=mode=protocol",
            "--set=protocol.view=partial",
            "--set=policies=bounded-best-response,close-random,bitcoin",
            "--set=duration=20m",
            "--set=warmup=15m",
            "--set=sample=1m");

    @Parameters(
            arity = "0..1",
            paramLabel = "FILE",
            description =
                    "delays or places, with any present links in NAME.links.csv beside them, or the folder of a recording;"
                            + " default: the running node")
    private @Nullable Path source;

    @Option(
            names = "--api",
            paramLabel = "HOST:PORT",
            description = "address of the node's HTTP API; default: as for 'egoist node status'")
    @Nullable
    String api;

    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description = "configuration file of the node; default $EGOIST_CONFIG, or else node.yaml")
    @Nullable
    String config;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "how long to wait for an answer of the node; default ${DEFAULT-VALUE}")
    String timeout = "30";

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "override a key of the scenario what-if, like k=6,8; may be given several times")
    List<String> overrides = new ArrayList<>();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "folder for the results, default results/what-if; the measurements go to DIR.measured")
    private Path out = Path.of("results", "what-if");

    @Option(
            names = {"-q", "--quiet"},
            description = "print only the table, the verdict, warnings and errors")
    boolean quiet;

    @Mixin
    FormatArgument output = new FormatArgument();

    @Mixin
    DetailsArgument details = new DetailsArgument();

    @Mixin
    EngineArguments engines = new EngineArguments();

    @Mixin
    ProgramArguments programs = new ProgramArguments();

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws InterruptedException {
        List<String> ofNode = new ArrayList<>();
        List<String> ofRun = new ArrayList<>();
        for (OptionSpec option : spec.commandLine().getParseResult().matchedOptionsSet()) {
            String name = option.longestName();
            if (!name.equals("--out") && !name.equals("--timeout")) {
                option.originalStringValues()
                        .forEach(value -> (NODE_OPTIONS.contains(name) ? ofNode : ofRun).add(name + "=" + value));
            }
        }
        Path delays = delays(ofNode);
        String file = JsonNodeFactory.instance.stringNode(delays.toString()).toString();
        if (Files.isRegularFile(delays) && listsPlaces(delays)) {
            ofRun.add(0, "--set=network.latency.format=" + PlacesFormat.ID);
        }
        if (hasPartialViews(delays)) {
            ofRun.addAll(0, WITH_PARTIAL_VIEWS);
        }
        if (source == null || Files.isDirectory(source)) {
            // Egoist has written these delays itself. Within one data centre, they are too low to be taken for ms.
            ofRun.add(0, "--set=network.latency.unit=ms");
        }
        ofRun.addAll(
                0,
                List.of(
                        ShippedScenarios.here().folder().resolve("what-if.yaml").toString(),
                        "--out=" + out,
                        "--set=network.latency.file=" + file));
        RunCommand run = new RunCommand(null).terse();
        new CommandLine(run)
                .setOut(spec.commandLine().getOut())
                .setErr(spec.commandLine().getErr())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .parseArgs(ofRun.toArray(String[]::new));
        return run.call();
    }

    private static boolean hasPartialViews(Path delays) {
        try {
            return MemberFile.read(DataFile.beside(delays, "members"))
                    .filter(MemberFile::partialViews)
                    .isPresent();
        } catch (DataException e) {
            return false; // the run reports it
        }
    }

    private static boolean listsPlaces(Path file) {
        try {
            return OtherTable.of(DataFile.of(file)) == OtherTable.PLACES;
        } catch (DataException e) {
            return false; // the run reports it
        }
    }

    /** Returns the file of delays, after measuring them unless the user has named some. */
    private Path delays(List<String> ofNode) throws InterruptedException {
        Path given = source;
        if (given != null && !ofNode.isEmpty()) {
            throw new UserError("give either " + given + " or the node to ask, not both");
        }
        if (given != null) {
            Path file = Files.isDirectory(given) ? given.resolve(NodeMeasurements.DELAYS) : given;
            if (!Files.exists(file)) {
                throw new UserError("there is no " + file + "; name a file of delays or the folder of a recording, or"
                        + " nothing to ask the running node");
            }
            return file;
        }
        Path folder = Path.of(out.toAbsolutePath().normalize() + ".measured");
        ofNode.add(0, "--timeout=" + timeout);
        try {
            NodeMeasurements.fetch(ShippedScenarios.here().home(), ofNode, folder);
        } catch (IOException e) {
            throw new UserError("cannot write the measurements to " + folder + ": " + RunFolder.reason(e), e);
        }
        return folder.resolve(NodeMeasurements.DELAYS);
    }
}
