package egoist.node.cli;

import egoist.cli.ExitCodes;
import egoist.cli.Terminal;
import egoist.cli.UserError;
import egoist.config.Checked;
import egoist.config.ConfigCodes;
import egoist.config.Problem;
import egoist.node.Endpoint;
import egoist.node.config.NodeConfig;
import egoist.node.doctor.AccessTable;
import egoist.node.doctor.AddressNotes;
import egoist.node.doctor.DegreeNotes;
import egoist.node.doctor.SecurityNotes;
import egoist.node.doctor.StartChecks;
import egoist.node.doctor.StreamNotes;
import egoist.node.fleet.DeployedConfig;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Implements {@code egoist node config check}, which validates a node's configuration and key files without starting
 * the node. For a valid configuration, it prints the addresses that the node would advertise, a table of who may reach
 * which service, and warnings about risky settings.
 */
@Command(
        name = "check",
        description = "Validates the configuration without starting a node, and prints who may reach what.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {"  egoist node config check -c node.yaml", "  EGOIST_K=8 egoist node config check"})
@SuppressWarnings("NullAway.Init") // picocli injects the fields
final class ConfigCheckCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin(name = ConfigOptions.MIXIN)
    private ConfigOptions options;

    @Mixin
    private FormatOption format;

    @Override
    public Integer call() {
        if (format.isJson()) {
            return json();
        }
        IgnoredSettings.warnOfFile(options, spec.commandLine().getErr());
        NodeConfig config = DeployedConfig.stored(options.config());
        check(config);
        List<Endpoint> reached = AddressNotes.announced(config);
        PrintWriter out = spec.commandLine().getOut();
        out.println("ok: node " + config.name() + " of overlay " + config.overlay() + ", "
                + config.recipe().policy() + " on " + config.recipe().metric() + ", k "
                + config.recipe().degree());
        out.println("announces: " + AddressNotes.text(reached));
        new AccessTable(config.streams(), config.topics()).print(out);
        notes(config, reached).forEach(note -> Terminal.say(out, "note: " + note));
        return ExitCodes.OK;
    }

    private static void check(NodeConfig config) {
        StartChecks.pass(config);
        StartChecks.passDates(config);
        StartChecks.passDataDirectory(config);
    }

    private List<String> notes(NodeConfig config, List<Endpoint> reached) {
        return Stream.of(
                        options.warnings(),
                        IgnoredSettings.of(config),
                        AddressNotes.of(config, reached),
                        DegreeNotes.of(config.recipe()),
                        SecurityNotes.of(config),
                        StreamNotes.of(config))
                .flatMap(List::stream)
                .toList();
    }

    /**
     * Prints the result as JSON. Configuration errors are part of the document and are not written to standard error.
     */
    private int json() {
        Checked<NodeConfig> read = options.read();
        ObjectNode document = JsonNodeFactory.instance.objectNode().put("version", 1);
        NodeConfig config = read.value() == null ? null : DeployedConfig.stored(read.value());
        String refusal = config == null ? "" : refusal(config);
        boolean ok = config != null && refusal.isEmpty();
        document.put("ok", ok);
        ArrayNode problems = document.putArray("problems");
        for (Problem problem : read.problems()) {
            problems.addObject()
                    .put("code", problem.code().id())
                    .put("key", problem.path())
                    .put("at", problem.origin().text())
                    .put("message", problem.message());
        }
        if (!refusal.isEmpty()) {
            problems.addObject()
                    .put("code", ConfigCodes.NOT_TOGETHER.id())
                    .put("key", "security")
                    .put("at", "")
                    .put("message", refusal);
        }
        IgnoredSettings.file(options)
                .forEach(note -> document.withArrayProperty("notes").add(note));
        if (config != null) {
            List<Endpoint> reached = AddressNotes.announced(config);
            ArrayNode announces = document.putArray("announces");
            reached.forEach(endpoint -> announces.add(endpoint.toString()));
            new AccessTable(config.streams(), config.topics()).addTo(document.putArray("access"));
            notes(config, reached).forEach(document.withArrayProperty("notes")::add);
        }
        spec.commandLine().getOut().println(document);
        return ok ? ExitCodes.OK : ExitCodes.USAGE;
    }

    private static String refusal(NodeConfig config) {
        try {
            check(config);
            return "";
        } catch (UserError e) {
            return String.valueOf(e.getMessage());
        }
    }
}
