package egoist.sim.cli;

import egoist.cli.CommandGroup;
import egoist.config.Nearest;
import java.io.File;
import java.util.Map;
import java.util.Stack;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/**
 * {@code egoist sim config}: the parent of the subcommand {@code show}, which prints the effective settings of a
 * scenario. The word {@code show} may be left out.
 */
@Command(
        name = "config",
        description = "Shows the effective settings of a scenario.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "[show] FILE",
        subcommands = ConfigShowCommand.class,
        preprocessor = ConfigCommand.ImpliedShow.class,
        footerHeading = "%nExample:%n",
        footer = "  egoist sim config scenarios/quickstart.yaml --origin",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:shown", "1:a bug in Egoist", "2:the scenario cannot be used"})
final class ConfigCommand extends CommandGroup {
    /** Inserts {@code show} before a first argument that this command does not know. */
    static final class ImpliedShow implements IParameterPreprocessor {
        @Override
        @SuppressWarnings("JdkObsolete") // picocli's interface has a Stack
        public boolean preprocess(
                Stack<String> arguments, CommandSpec command, ArgSpec unused, Map<String, Object> info) {
            if (!arguments.isEmpty() && !isMeantFor(command, arguments.peek())) {
                arguments.push("show");
            }
            return false;
        }

        /** A mistyped subcommand counts too, so that it gets a suggestion. */
        private static boolean isMeantFor(CommandSpec command, String word) {
            return command.subcommands().containsKey(word)
                    || command.optionsMap().containsKey(word)
                    || (Nearest.of(word, command.subcommands().keySet()).isPresent() && !new File(word).isFile());
        }
    }
}
