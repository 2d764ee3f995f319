package egoist.sim.cli;

import egoist.cli.ExitCodes;
import egoist.cli.Terminal;
import egoist.cli.UserError;
import egoist.config.Checked;
import egoist.config.InvalidProgramException;
import egoist.config.Shape;
import egoist.config.Source;
import egoist.config.YamlEditor;
import egoist.io.TextWidth;
import egoist.protocol.forwarding.ForwardingRules;
import egoist.protocol.metric.Metric;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.parameter.Registry;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.StudyPolicies;
import egoist.sim.churn.ChurnModel;
import egoist.sim.network.LatencyModel;
import egoist.sim.policy.PolicyProfile;
import egoist.sim.program.OwnPrograms;
import egoist.sim.report.Paragraphs;
import egoist.sim.report.compare.RankingTable;
import egoist.sim.run.ShippedScenarios;
import egoist.sim.scenario.ScenarioRegistries;
import java.io.File;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code egoist sim list}: prints the available policies, link metrics, models, faults, forwarding rules or example
 * scenarios.
 */
@Command(
        name = "list",
        description = "Lists policies, metrics, models, faults, forwarding rules or scenarios.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  egoist sim list policies",
            "  egoist sim list policies perigee-subset",
            "  egoist sim list models --format json",
            "  egoist sim list policies my-policy.py"
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:listed", "1:a bug in Egoist", "2:there is no such list"})
final class ListCommand implements Callable<Integer> {

    private static final List<String> FIRST_SCENARIOS = Stream.of(
                    "two-thousand", "quickstart", "rivals", "planetlab", "churn", "crash", "adoption", "what-if")
            .map(name -> "scenarios/" + name + ".yaml")
            .toList();

    /** The kinds of item that the command can list. */
    enum Kind {
        policies,
        metrics,
        models,
        faults,
        scenarios,
        rules
    }

    @Parameters(index = "0", arity = "0..1", paramLabel = "WHAT", description = "${COMPLETION-CANDIDATES}")
    private Kind kind = Kind.policies;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FILE",
            description = "a name from the list, or the file of your own policy, metric or model; prints its"
                    + " description, source and parameters")
    private @Nullable Path file;

    @Mixin
    private FormatArgument output = new FormatArgument();

    @Spec
    private CommandSpec spec;

    private record Line(String kind, String name, String description) {}

    @Override
    public Integer call() {
        if (!spec.commandLine().getParseResult().hasMatchedPositional(0)) {
            throw new UserError("name what to list: "
                    + Stream.of(Kind.values()).map(Kind::name).collect(Collectors.joining(", ")));
        }
        List<Line> lines = file == null ? lines() : named(file);
        Listing listing = new Listing(
                kind.name(),
                List.of("kind", "name", "description"),
                lines.stream()
                        .map(line -> List.of(line.kind, line.name, line.description))
                        .toList());
        PrintWriter out = spec.commandLine().getOut();
        int columns = Terminal.columns(out);
        out.print(listing.as(output.format(), file == null ? forNewcomers(lines, columns) : table(lines, columns)));
        out.flush();
        return ExitCodes.OK;
    }

    /** Returns the policies with which the table and the manual's page begin. */
    static List<String> firstPolicies() {
        return Stream.of(PolicyProfile.Trait.RECOMMENDED, PolicyProfile.Trait.LISTED_FIRST)
                .flatMap(trait -> ScenarioRegistries.standard().policies().names().stream()
                        .filter(name -> PolicyProfile.orOwn(name).has(trait)))
                .toList();
    }

    /** Formats a whole list. The policies are too many for a screen, so only the first are described, and briefly. */
    private String forNewcomers(List<Line> lines, int columns) {
        if (kind != Kind.policies) {
            return table(kind == Kind.scenarios ? divided(lines, FIRST_SCENARIOS) : lines, columns);
        }
        int width = RankingTable.orUsual(columns);
        Registry<WiringPolicy> policies = ScenarioRegistries.standard().policies();
        List<Line> first = firstPolicies().stream()
                .map(name -> new Line("", name, policies.get(name).description().split(";", 2)[0]))
                .toList();
        String further = policies.names().stream()
                .filter(name -> !firstPolicies().contains(name))
                .collect(Collectors.joining(", ", "Further policies: ", "\n"));
        return Paragraphs.blocks(
                table(first, width),
                Terminal.fitted(
                        further + "'egoist sim list policies NAME' describes one, with its parameters.\n", width, 2));
    }

    private static List<String> parameters(Registry.Entry<?> entry) {
        return entry.parameters().stream().map(Parameter::name).toList();
    }

    /** Divides a long list into the few entries that a newcomer needs and the others, with a heading as each line's kind. */
    private List<Line> divided(List<Line> lines, List<String> first) {
        return lines.stream()
                .sorted(Comparator.comparingInt(
                        line -> first.contains(line.name) ? first.indexOf(line.name) : first.size()))
                .map(line -> new Line(
                        first.contains(line.name) ? "start with these" : "further " + kind,
                        line.name,
                        line.description))
                .toList();
    }

    /** Formats one entry per line, with a heading for each kind if there are several kinds. */
    private static String table(List<Line> lines, int columns) {
        StringBuilder text = new StringBuilder();
        int width =
                lines.stream().mapToInt(line -> TextWidth.of(line.name)).max().orElse(0);
        boolean several = lines.stream().map(Line::kind).distinct().count() > 1;
        String heading = "";
        for (Line line : lines) {
            if (several && !line.kind.equals(heading)) {
                text.append(heading.isEmpty() ? "" : "\n").append(line.kind).append('\n');
                heading = line.kind;
            }
            String label = (several ? "  " : "") + line.name + TextWidth.padding(line.name, width + 2);
            text.append(Terminal.fitted(label + line.description, columns, Math.min(TextWidth.of(label), columns / 2)))
                    .append('\n');
        }
        return text.toString();
    }

    private List<Line> named(Path name) {
        Set<String> kinds = kind == Kind.scenarios
                ? Set.of()
                : lines().stream().map(Line::kind).collect(Collectors.toSet());
        List<Line> builtIn = ScenarioRegistries.standard().all().stream()
                .filter(registry ->
                        kinds.contains(registry.kind()) && registry.names().contains(name.toString()))
                .flatMap(registry -> described(registry.kind(), registry.get(name.toString())).stream())
                .toList();
        return builtIn.isEmpty() ? own(name) : builtIn;
    }

    private static List<Line> described(String kind, Registry.Entry<?> entry) {
        List<Line> lines = new ArrayList<>(
                List.of(new Line(kind, entry.name(), entry.description() + notLive(kind, entry.name()))));
        if (kind.equals("policy")) {
            PolicyProfile.of(entry.name())
                    .ifPresent(profile -> lines.addAll(List.of(
                            new Line("background", "source", profile.source()),
                            new Line("background", "knows", profile.knows().toString()),
                            new Line("background", "differences", profile.differences()))));
        }
        for (Parameter parameter : entry.parameters()) {
            Object value = parameter.defaultValue();
            String otherwise = value == null ? ", must be given" : value.equals("") ? "" : ", default " + value;
            String text = parameter.description() + " (" + new Shape.Scalar(parameter).expects() + otherwise + ")";
            lines.add(new Line("parameter", parameter.name(), text.strip()));
        }
        return lines;
    }

    private List<Line> own(Path program) {
        List<Class<?>> wanted = switch (kind) {
            case policies -> List.of(WiringPolicy.class);
            case metrics -> List.of(Metric.class);
            case models -> List.of(LatencyModel.class, ChurnModel.class);
            default -> throw new UserError("only policies, metrics and models can be loaded from a file");
        };
        InvalidProgramException fault = new InvalidProgramException("there is no model in " + program);
        for (Class<?> each : wanted) {
            try {
                return described("file", OwnPrograms.all().open(program, each).entry());
            } catch (InvalidProgramException e) {
                fault = e;
            }
        }
        throw new UserError(String.valueOf(fault.getMessage()), fault);
    }

    private List<Line> lines() {
        ScenarioRegistries registries = ScenarioRegistries.standard();
        return switch (kind) {
            case policies -> of(registries.policies());
            case metrics -> of(registries.metrics());
            case rules -> of(ForwardingRules.withPieceRules());
            case faults -> of(registries.faults());
            case models -> {
                List<Line> all = new ArrayList<>();
                for (Registry<?> registry : registries.all()) {
                    if (registry.kind().endsWith("model")) {
                        all.addAll(of(registry));
                    }
                }
                yield all;
            }
            case scenarios -> scenarios();
        };
    }

    private static List<Line> of(Registry<?> registry) {
        List<Line> lines = new ArrayList<>();
        for (Registry.Entry<?> entry : registry.entries()) {
            String parameters = String.join(", ", parameters(entry));
            lines.add(new Line(
                    registry.kind(),
                    entry.name(),
                    entry.description()
                            + (parameters.isEmpty() ? "" : " [" + parameters + "]")
                            + notLive(registry.kind(), entry.name())));
        }
        return lines;
    }

    private static String notLive(String kind, String name) {
        String reason = kind.equals("policy") ? PolicyProfile.orOwn(name).whyNotLive() : "";
        return (kind.equals("policy") && StudyPolicies.NAMES.contains(name) ? "; only in studies" : "")
                + (reason.isEmpty() ? "" : "; not in mode live: " + reason);
    }

    /** Returns a line for each shipped scenario. */
    private static List<Line> scenarios() {
        List<Line> lines = new ArrayList<>();
        ShippedScenarios shipped = ShippedScenarios.here();
        for (Path file : shipped.files()) {
            String path = shipped.folder().relativize(file).toString().replace(File.separatorChar, '/');
            lines.add(new Line("scenario", "scenarios/" + path, description(file)));
        }
        return lines;
    }

    /** Reads nothing but the description, because checking a scenario would download its data sets. */
    private static String description(Path file) {
        Checked<Source> source = Source.read(file);
        if (source.value() == null) {
            return source.problems().get(0).message();
        }
        try {
            return new YamlEditor(source.value().text())
                    .get("description")
                    .orElse("")
                    .strip()
                    .replaceAll("\\s+", " ");
        } catch (RefusalException e) {
            return "not a scenario; 'egoist sim validate' says why";
        }
    }
}
