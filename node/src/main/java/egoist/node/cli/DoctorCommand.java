package egoist.node.cli;

import egoist.cli.Columns;
import egoist.cli.ExitCodes;
import egoist.cli.Seconds;
import egoist.cli.UserError;
import egoist.node.client.LocalNode;
import egoist.node.client.RunningNode;
import egoist.node.config.NodeConfig;
import egoist.node.doctor.Examination;
import egoist.node.fleet.DeployedConfig;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Implements {@code egoist node doctor}, which looks for problems that would keep a node from working on this machine,
 * such as a busy port or an expired certificate. {@link Examination} runs the checks, and this class prints their
 * results as a table or as JSON.
 */
@Command(
        name = "doctor",
        description = "Finds problems that would prevent a node with this configuration from working on this machine.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {"  egoist node doctor -c node.yaml", "  egoist node doctor --listen 0.0.0.0:61223 --format json"})
@SuppressWarnings("NullAway.Init") // picocli injects the fields
final class DoctorCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin(name = ConfigOptions.MIXIN)
    private ConfigOptions options;

    @Mixin
    private FormatOption format;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            converter = Seconds.AsInt.class,
            defaultValue = "5",
            description = "Seconds to wait for a response of the running node (default: ${DEFAULT-VALUE}).")
    private int timeoutSeconds;

    @Override
    public Integer call() {
        return examine(DeployedConfig.stored(config()));
    }

    /** Prints the findings, and returns the exit code. */
    private int examine(NodeConfig config) {
        List<Examination.Finding> findings = new ArrayList<>();
        Stream.concat(IgnoredSettings.file(options).stream(), IgnoredSettings.of(config).stream())
                .forEach(text -> findings.add(new Examination.Finding(Examination.Verdict.NOTE, "settings", text)));
        findings.addAll(new Examination(config, ClientOptions.timeout(timeoutSeconds)).findings());
        PrintWriter out = spec.commandLine().getOut();
        if (format.isJson()) {
            out.println(json(findings));
        } else {
            Columns columns = new Columns("result", "what", "finding");
            findings.forEach(finding -> columns.row(finding.verdict().label(), finding.what(), finding.text()));
            columns.print(out, 2);
        }
        out.flush();
        boolean failed = findings.stream().anyMatch(finding -> finding.verdict() == Examination.Verdict.FAILED);
        return failed ? ExitCodes.ERROR : ExitCodes.OK;
    }

    /** Returns the configuration. If it is invalid, first reports what can be checked nevertheless. */
    private NodeConfig config() {
        try {
            return options.config();
        } catch (UserError e) {
            Path file = options.source();
            NodeConfig lackingSecrets =
                    options.reader().readWithoutSecrets(file, options.given()).value();
            if (lackingSecrets != null) {
                examine(lackingSecrets);
                throw e;
            }
            IgnoredSettings.warnOfFile(options, spec.commandLine().getErr());
            NodeConfig essential = file == null
                    ? null
                    : LocalNode.essential(file, options.reader()).value();
            if (essential != null) {
                RunningNode.problems(essential)
                        .forEach(text -> spec.commandLine().getErr().println("the running node reports: " + text));
            }
            throw e;
        }
    }

    private static ObjectNode json(List<Examination.Finding> findings) {
        ObjectNode document = JsonNodeFactory.instance.objectNode().put("version", 1);
        ArrayNode array = document.putArray("findings");
        findings.forEach(finding -> array.addObject()
                .put("what", finding.what())
                .put("result", finding.verdict().label())
                .put("text", finding.text()));
        return document;
    }
}
