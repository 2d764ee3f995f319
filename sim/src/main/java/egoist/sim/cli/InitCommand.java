package egoist.sim.cli;

import egoist.cli.ExitCodes;
import egoist.cli.UserError;
import egoist.config.Nearest;
import egoist.io.Shell;
import egoist.protocol.parameter.RefusalException;
import egoist.sim.program.AllowedFolders;
import egoist.sim.program.PolicyTemplate;
import egoist.sim.run.RunFolder;
import egoist.sim.run.ShippedScenarios;
import egoist.sim.scenario.ScenarioSchema;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code egoist sim init}: writes an example file for the user to edit. The file is either a commented scenario, which
 * describes an experiment, or the source code of an algorithm. The algorithm either chooses a peer's neighbours (a
 * policy), or forwards published messages (a forwarding rule).
 */
@Command(
        name = "init",
        description =
                "Writes a short scenario to start from, a scenario with all settings, or a copy of a shipped scenario."
                        + " If FILE ends in .py or .java, writes a policy template instead and marks its folder as trusted.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  egoist sim init mine.yaml && egoist sim run mine.yaml",
            "  egoist sim init mine.yaml --all",
            "  egoist sim init mine.yaml --from two-thousand",
            "  egoist sim init my-policy.py",
            "  egoist sim init my-rule.py --rule"
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:written", "1:a bug in Egoist", "2:the file already exists or cannot be written"})
final class InitCommand implements Callable<Integer> {
    @Parameters(
            index = "0",
            paramLabel = "FILE",
            defaultValue = "scenario.yaml",
            arity = "0..1",
            description = "the file to write; default ${DEFAULT-VALUE}")
    private Path file = Path.of("scenario.yaml");

    @Option(
            names = "--from",
            paramLabel = "NAME",
            description = "copy this shipped scenario; see 'egoist sim list scenarios'")
    private @Nullable String from;

    @Option(names = "--all", description = "write every setting of a scenario, with its default and its meaning")
    private boolean all;

    @Option(names = "--rule", description = "write a forwarding rule instead of a policy")
    private boolean rule;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        if (all && from != null) {
            throw new UserError("give either --all or --from; 'egoist sim config show " + from
                    + "' prints all settings of that scenario");
        }
        try {
            Path folder = file.toAbsolutePath().getParent();
            if (PolicyTemplate.isPolicy(file) && folder != null) {
                return policy(folder);
            }
            if (rule) {
                throw new UserError(
                        "a forwarding rule is a .py or .java file, such as my-rule.py; " + file + " is neither");
            }
            Path schema = ShippedScenarios.here().folder().resolve("scenario.schema.json");
            String relative = folder == null
                    ? schema.toString()
                    : folder.relativize(schema.toAbsolutePath()).toString();
            String text = from == null ? template(relative) : shipped(from, relative);
            Files.writeString(file, text, StandardCharsets.UTF_8, StandardOpenOption.CREATE_NEW);
        } catch (FileAlreadyExistsException e) {
            throw new UserError(file + " already exists; it was not changed", e);
        } catch (IOException e) {
            throw new UserError("cannot write " + file + ": " + RunFolder.reason(e), e);
        }
        spec.commandLine().getOut().println("wrote " + file + "; run it with: egoist sim run " + Shell.word(file));
        return ExitCodes.OK;
    }

    private String template(String schema) {
        return all ? ScenarioSchema.template(name(), schema) : ScenarioSchema.shortTemplate(name(), schema);
    }

    /**
     * Writes a policy template, and adds its folder to the folders from which scenarios may start programs, since the
     * user is the policy's author.
     */
    private int policy(Path folder) throws IOException {
        if (from != null || all) {
            throw new UserError((all ? "--all" : "--from") + " is for scenarios; " + file + " is a program");
        }
        try {
            Files.writeString(
                    file,
                    rule ? PolicyTemplate.ruleText(file) : PolicyTemplate.text(file),
                    StandardCharsets.UTF_8,
                    StandardOpenOption.CREATE_NEW);
        } catch (RefusalException e) {
            throw new UserError(String.valueOf(e.getMessage()), e);
        }
        Path allowed = AllowedFolders.ofUser().allow(folder);
        PrintWriter out = spec.commandLine().getOut();
        out.println("wrote " + file + "; scenarios may start the programs in " + allowed);
        out.println(
                rule
                        ? "test it: egoist sim check --rule " + Shell.word(file)
                                + "; name it in a scenario with 'forwarding: " + file + "'"
                        : "compare it: egoist sim run quickstart --set "
                                + Shell.word("policies=best-response," + file));
        return ExitCodes.OK;
    }

    /** Returns the text of a shipped scenario, with its {@code $schema} line pointing to {@code schema}. */
    private static String shipped(String name, String schema) throws IOException {
        ShippedScenarios shipped = ShippedScenarios.here();
        Path file = shipped.named(name)
                .orElseThrow(() -> new UserError("there is no scenario '" + name + "'"
                        + Nearest.of(name, shipped.names())
                                .map(near -> "; did you mean '" + near + "'?")
                                .orElse("; there are " + String.join(", ", shipped.names()))));
        return Files.readString(file, StandardCharsets.UTF_8)
                .replaceFirst("\\$schema=\\S+", Matcher.quoteReplacement("$schema=" + schema));
    }

    private String name() {
        Path last = file.getFileName();
        return last == null ? "scenario" : last.toString().replaceFirst("\\.ya?ml$", "");
    }
}
