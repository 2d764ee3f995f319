package egoist.cli;

import egoist.protocol.annotation.Internal;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Prints each example of a help text on one line, so that it can be copied. By default, picocli breaks lines at dots and
 * colons.
 *
 * @hidden
 */
@Internal
public final class WholeExamples {
    private WholeExamples() {}

    /** Makes a command and all its subcommands print the examples in their help without line breaks. */
    public static void in(CommandLine commandLine) {
        Map<String, IHelpSectionRenderer> sections = new HashMap<>(commandLine.getHelpSectionMap());
        sections.put(UsageMessageSpec.SECTION_KEY_FOOTER, WholeExamples::footer);
        commandLine.setHelpSectionMap(sections);
    }

    private static String footer(Help help) {
        return Stream.of(help.commandSpec().usageMessage().footer())
                .map(line -> help.colorScheme().text(String.format(line)) + System.lineSeparator())
                .collect(Collectors.joining());
    }
}
